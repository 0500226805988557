package io.upm.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP proxy that {@code HTTPS_PROXY} and {@code NO_PROXY} select for a hub or an object store.
 *
 * @param authorization the value of the header Proxy-Authorization, or null
 */
public record HttpProxy(String host, int port, @Nullable String authorization) {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

  static {
    // By default, Java sends no password to a proxy when it opens a tunnel.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  /** Returns the proxy that the environment's variables select for an HTTPS server. */
  public static Optional<HttpProxy> select(
      URI server, Function<String, Optional<String>> variables) {
    if (!"https".equalsIgnoreCase(server.getScheme())
        || isLoopback(server.getHost())
        || isExempt(server, variables)) {
      return Optional.empty();
    }
    return variables
        .apply("HTTPS_PROXY")
        .or(() -> variables.apply("https_proxy"))
        .map(text -> parse("HTTPS_PROXY", text.strip()));
  }

  /** Whether {@code NO_PROXY} covers a server. */
  public static boolean isExempt(URI server, Function<String, Optional<String>> variables) {
    String exceptions =
        variables.apply("NO_PROXY").or(() -> variables.apply("no_proxy")).orElse("");
    return Stream.of(exceptions.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
        .anyMatch(exception -> matches(exception, server));
  }

  public static boolean isLoopback(String host) {
    return LOOPBACK.matcher(host).matches();
  }

  public ProxySelector selector() {
    return ProxySelector.of(new InetSocketAddress(host, port));
  }

  /** Adds the proxy's login to a request, if it has one. */
  public void authorize(HttpRequest.Builder request) {
    if (authorization != null) {
      request.header("Proxy-Authorization", authorization);
    }
  }

  private static boolean matches(String exception, URI server) {
    String suffix = "." + exception.replaceFirst("^\\*?\\.", "");
    String host = "." + server.getHost();
    return exception.equals("*")
        || host.endsWith(suffix)
        || (host + ":" + (server.getPort() < 0 ? HTTPS_PORT : server.getPort())).endsWith(suffix);
  }

  /**
   * Parses a proxy's URL.
   *
   * @param setting where the URL is from, for the error message
   */
  public static HttpProxy parse(String setting, String text) {
    try {
      URI url = new URI(text.contains("://") ? text : "http://" + text);
      if (url.getHost() == null || !url.getScheme().equalsIgnoreCase("http")) {
        throw invalid(setting);
      }
      int port = url.getPort() < 0 ? HTTP_PORT : url.getPort();
      String user = url.getUserInfo();
      return new HttpProxy(
          url.getHost(),
          InetSocketAddress.createUnresolved(url.getHost(), port).getPort(),
          user == null
              ? null
              : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
    } catch (URISyntaxException | IllegalArgumentException e) {
      throw invalid(setting);
    }
  }

  /** The value may have a password, so it is not quoted. */
  private static CliException invalid(String setting) {
    return new CliException(
        ExitCodes.USAGE, setting + ": must be a URL such as http://proxy.example.com:3128");
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
