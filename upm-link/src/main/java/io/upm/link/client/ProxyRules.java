package io.upm.link.client;

import java.math.BigInteger;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses a proxy by the variables {@code HTTPS_PROXY} and {@code NO_PROXY}, in either case. */
final class ProxyRules {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private ProxyRules() {}

  /**
   * Returns the proxy for the hub's URL.
   *
   * @throws IllegalArgumentException if the variable is not the URL of an HTTP proxy
   */
  static Optional<URI> proxyFor(URI hub, Map<String, String> environment) {
    String proxy = variable(environment, "HTTPS_PROXY");
    boolean direct =
        proxy.isEmpty()
            || !hub.getScheme().equals("https")
            || Stream.of(variable(environment, "NO_PROXY").split("[,\\s]+", -1))
                .anyMatch(entry -> covers(entry.toLowerCase(Locale.ROOT), hub));
    return direct ? Optional.empty() : Optional.of(parse(proxy));
  }

  static void useProxy(HttpClient.Builder client, URI proxy) {
    client.proxy(
        ProxySelector.of(
            InetSocketAddress.createUnresolved(
                proxy.getHost(), proxy.getPort() < 0 ? HTTP_PORT : proxy.getPort())));
    if (proxy.getUserInfo() != null) {
      String[] login = proxy.getUserInfo().split(":", 2);
      char[] password = (login.length == 2 ? login[1] : "").toCharArray();
      client.authenticator(
          new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
              return getRequestorType() == RequestorType.PROXY
                  ? new PasswordAuthentication(login[0], password)
                  : null;
            }
          });
    }
  }

  private static String variable(Map<String, String> environment, String name) {
    return Stream.of(name, name.toLowerCase(Locale.ROOT))
        .map(key -> environment.getOrDefault(key, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** The message doesn't quote the value, which may have a password. */
  private static URI parse(String text) {
    try {
      var proxy = new URI(text.contains("://") ? text : "http://" + text);
      if ("http".equalsIgnoreCase(proxy.getScheme()) && proxy.getHost() != null) {
        return proxy;
      }
    } catch (URISyntaxException malformed) {
      // It gets the same advice as another scheme.
    }
    throw new IllegalArgumentException(
        "HTTPS_PROXY is not the URL of an HTTP proxy. In the chart's link.env, set it to a value"
            + " such as http://proxy.example.com:3128.");
  }

  /** An entry is {@code *}, a CIDR range, or an address or a domain with an optional port. */
  private static boolean covers(String entry, URI hub) {
    String host = hub.getHost().replaceAll("[\\[\\]]", "");
    if (entry.contains("/")) {
      return isInRange(host, entry);
    }
    String port = ":" + (hub.getPort() < 0 ? HTTPS_PORT : hub.getPort());
    String name =
        (entry.endsWith(port) ? entry.substring(0, entry.length() - port.length()) : entry)
            .replaceAll("^\\*?\\.|[\\[\\]]", "");
    return entry.equals("*") || (!name.isEmpty() && ("." + host).endsWith("." + name));
  }

  private static boolean isInRange(String host, String range) {
    try {
      String[] parts = range.split("/", 2);
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      byte[] network = InetAddress.ofLiteral(parts[0]).getAddress();
      int hostBits = address.length * Byte.SIZE - Integer.parseInt(parts[1]);
      return address.length == network.length
          && new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= hostBits;
    } catch (IllegalArgumentException notAnAddress) {
      return false;
    }
  }
}
