package io.upm.cli.hub;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the value of {@code --address}. */
final class HubAddress {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?<scheme>https?://)?(?<host>[a-z0-9._-]+|\\[[0-9a-f:.]+])(?<port>:\\d{1,5})?/*");
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

  private HubAddress() {}

  /**
   * Returns the origin, without a trailing slash. Without a scheme it is HTTPS, because the link is
   * a credential, except on the loopback interface.
   */
  static String parse(String text) {
    Matcher address = ADDRESS.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!address.matches()) {
      throw new CliException(
          ExitCodes.USAGE,
          "--address: must be a URL without a path, such as https://upm.example.com, but is \"%s\""
              .formatted(text));
    }
    String host = address.group("host");
    String scheme = address.group("scheme");
    if (scheme == null) {
      scheme = LOOPBACK.matcher(host).matches() ? "http://" : "https://";
    }
    String port = address.group("port");
    return scheme + host + (port == null ? "" : port);
  }
}
