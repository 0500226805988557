package io.upm.hub.api;

import java.util.Arrays;
import java.util.Optional;

/**
 * The API token or the session cookie of a request.
 *
 * @param isToken whether it is from the header {@code Authorization}, which takes precedence
 */
public record PresentedSecret(boolean isToken, String value) {
  public static final String SESSION_COOKIE = "upm_session";

  /** Another scheme than Bearer is ignored, because a proxy in front of the hub may use it. */
  public static Optional<PresentedSecret> of(ApiCall call) {
    return call.header("authorization")
        .map(header -> header.strip().split("\\s+", 2))
        .filter(parts -> parts[0].equalsIgnoreCase("Bearer"))
        .map(parts -> new PresentedSecret(/* isToken= */ true, parts.length == 2 ? parts[1] : ""))
        .or(() ->
            cookie(call, SESSION_COOKIE)
                .map(value -> new PresentedSecret(/* isToken= */ false, value)));
  }

  public static Optional<String> cookie(ApiCall call, String name) {
    return Arrays.stream(call.header("cookie").orElse("").split(";", -1))
        .map(String::strip)
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> pair.substring(name.length() + 1))
        .findFirst();
  }

  @Override
  public String toString() {
    return isToken ? "an API token" : "a session cookie";
  }
}
