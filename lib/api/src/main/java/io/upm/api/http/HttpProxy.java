package io.upm.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP proxy.
 *
 * @param authorization the value of the header Proxy-Authorization, or null
 */
public record HttpProxy(String host, int port, @Nullable String authorization) {
  private static final int HTTP_PORT = 80;
  private static final int MAX_PORT = 65_535;

  /**
   * Lets Java send a password when it opens a tunnel. Java reads that setting once, so call this
   * before the process creates its first HTTP client.
   */
  public static void allowLoginForTunnels() {
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  /**
   * Parses {@code [http://][USER:PASSWORD@]HOST[:PORT]}.
   *
   * @param setting where the URL is from, for the error message
   * @throws IllegalArgumentException for any other text, which the message doesn't quote because it
   *     may have a password
   */
  public static HttpProxy parse(String setting, String text) {
    try {
      var url = new URI(text.contains("://") ? text : "http://" + text);
      if (url.getHost() != null
          && "http".equalsIgnoreCase(url.getScheme())
          && url.getPort() <= MAX_PORT) {
        String login = url.getUserInfo();
        return new HttpProxy(
            url.getHost(),
            url.getPort() < 0 ? HTTP_PORT : url.getPort(),
            login == null ? null : basicAuthorization(login));
      }
    } catch (URISyntaxException malformed) {
      // It gets the same advice as another scheme.
    }
    throw new IllegalArgumentException(
        setting + ": must be a URL such as http://proxy.example.com:3128");
  }

  private static String basicAuthorization(String login) {
    String pair = login.contains(":") ? login : login + ":";
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
  }

  /** Returns a selector that always chooses this proxy. Each connection resolves its name again. */
  public ProxySelector selector() {
    return ProxySelector.of(InetSocketAddress.createUnresolved(host, port));
  }

  /** Adds the proxy's login to a request's headers. Java doesn't send it through a tunnel. */
  public void authorize(BiConsumer<String, String> addHeader) {
    if (authorization != null) {
      addHeader.accept("Proxy-Authorization", authorization);
    }
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
