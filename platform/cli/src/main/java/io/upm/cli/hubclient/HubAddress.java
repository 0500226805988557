package io.upm.cli.hubclient;

import io.upm.api.http.ProxyRules;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the address of a hub, as people type it. */
public final class HubAddress {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?<scheme>https?://)?(?<host>[a-z0-9._-]+|\\[[0-9a-f:.]+])(?<port>:\\d{1,5})?/*");
  private static final int MAX_PORT = 65_535;

  private HubAddress() {}

  /**
   * Returns the origin, without a trailing slash. Without a scheme it is HTTPS, because it gets a
   * credential, except on the loopback interface.
   *
   * @param option the option, parameter or variable that has the text
   */
  public static String parse(String option, String text) {
    Matcher address = ADDRESS.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!address.matches()) {
      throw notAnOrigin(option, text);
    }
    String host = address.group("host");
    String scheme = address.group("scheme");
    if (scheme == null) {
      scheme = ProxyRules.isLoopback(host) ? "http://" : "https://";
    }
    String port = address.group("port");
    return scheme + host + (port == null ? "" : port);
  }

  /** Returns an origin to which a token may be sent. Each origin has only one spelling. */
  public static URI forTokens(String option, String text) {
    URI origin;
    try {
      origin = new URI(parse(option, text).replaceFirst("^(https:.*):443$|^(http:.*):80$", "$1$2"));
    } catch (URISyntaxException e) {
      throw notAnOrigin(option, text);
    }
    if (origin.getHost() == null || origin.getPort() == 0 || origin.getPort() > MAX_PORT) {
      throw notAnOrigin(option, text);
    }
    if (origin.getScheme().equals("http") && !ProxyRules.isLoopback(origin.getHost())) {
      throw new CliException(
          ExitCodes.USAGE,
          ("%s: %s would send the token unencrypted. Use https://. Plain http:// is allowed only"
                  + " for localhost, such as a forwarded port.")
              .formatted(option, origin));
    }
    return origin;
  }

  private static CliException notAnOrigin(String option, String text) {
    // A pasted URL may have a password, or be a login link.
    String shown = text.replaceFirst("(?<=//)[^/]*:[^/]*@", "***@").replaceFirst("#.+", "#***");
    return new CliException(
        ExitCodes.USAGE,
        "%s: must be a URL without a path, such as https://upm.example.com, but is \"%s\""
            .formatted(option, shown));
  }
}
