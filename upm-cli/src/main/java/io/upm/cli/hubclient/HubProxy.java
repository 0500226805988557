package io.upm.cli.hubclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.UserTerminal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP proxy that {@code HTTPS_PROXY} and {@code NO_PROXY} select for a hub.
 *
 * @param authorization the value of the header Proxy-Authorization, or null
 */
record HubProxy(String host, int port, @Nullable String authorization) {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  static Optional<HubProxy> select(URI hub, UserTerminal terminal) {
    String exceptions =
        terminal.variable("NO_PROXY").or(() -> terminal.variable("no_proxy")).orElse("");
    if (HubAddress.isLoopback(hub.getHost())
        || Stream.of(exceptions.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
            .anyMatch(exception -> matches(exception, hub))) {
      return Optional.empty();
    }
    return terminal
        .variable("HTTPS_PROXY")
        .or(() -> terminal.variable("https_proxy"))
        .map(text -> parse(text.strip()));
  }

  private static boolean matches(String exception, URI hub) {
    String suffix = "." + exception.replaceFirst("^\\*?\\.", "");
    String host = "." + hub.getHost();
    return exception.equals("*")
        || host.endsWith(suffix)
        || (host + ":" + (hub.getPort() < 0 ? HTTPS_PORT : hub.getPort())).endsWith(suffix);
  }

  private static HubProxy parse(String text) {
    try {
      URI url = new URI(text.contains("://") ? text : "http://" + text);
      if (url.getHost() == null || !url.getScheme().equalsIgnoreCase("http")) {
        throw invalid();
      }
      int port = url.getPort() < 0 ? HTTP_PORT : url.getPort();
      String user = url.getUserInfo();
      return new HubProxy(
          url.getHost(),
          InetSocketAddress.createUnresolved(url.getHost(), port).getPort(),
          user == null
              ? null
              : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
    } catch (URISyntaxException | IllegalArgumentException e) {
      throw invalid();
    }
  }

  /** The value may have a password, so it is not quoted. */
  private static CliException invalid() {
    return new CliException(
        ExitCodes.USAGE, "HTTPS_PROXY: must be a URL such as http://proxy.example.com:3128");
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
