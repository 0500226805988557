package io.upm.api.http;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Selects proxies by the variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, in
 * upper or lower case. Loopback addresses are reached directly. No name is resolved.
 *
 * <p>A client of one server calls {@link #proxyFor}. A client of several uses this object as its
 * selector, and calls {@link #authorize} for each request.
 */
public final class ProxyRules extends ProxySelector {
  private static final List<String> PROXY_VARIABLES = List.of("HTTPS_PROXY", "HTTP_PROXY");
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  static {
    HttpProxy.allowLoginForTunnels();
  }

  private final Function<String, Optional<String>> variables;

  public ProxyRules(Function<String, Optional<String>> variables) {
    this.variables = variables;
  }

  public static ProxyRules from(Map<String, String> environment) {
    return new ProxyRules(name -> Optional.ofNullable(environment.get(name)));
  }

  /**
   * Checks both proxies, for a server that should fail when it starts.
   *
   * @throws IllegalArgumentException if one is not the URL of an HTTP proxy
   */
  public void requireValid() {
    for (String name : PROXY_VARIABLES) {
      variable(name).ifPresent(url -> HttpProxy.parse(name, url));
    }
  }

  /**
   * Returns the proxy for a server.
   *
   * @throws IllegalArgumentException if the variable that applies is not the URL of an HTTP proxy
   */
  public Optional<HttpProxy> proxyFor(URI server) {
    if (server.getHost() == null || isLoopback(server.getHost()) || isExempt(server)) {
      return Optional.empty();
    }
    String name = usesTls(server) ? "HTTPS_PROXY" : "HTTP_PROXY";
    return variable(name).map(url -> HttpProxy.parse(name, url));
  }

  /** Adds the login of a server's proxy to a request's headers. */
  public void authorize(URI server, BiConsumer<String, String> addHeader) {
    proxyFor(server).ifPresent(proxy -> proxy.authorize(addHeader));
  }

  /** Whether {@code NO_PROXY} covers a server. */
  public boolean isExempt(URI server) {
    return Stream.of(variable("NO_PROXY").orElse("").toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
        .anyMatch(entry -> covers(entry, server));
  }

  /** Whether a URL's host is {@code localhost} or a loopback address. */
  public static boolean isLoopback(String host) {
    try {
      return host.equalsIgnoreCase("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException notAnAddress) {
      return false;
    }
  }

  /** Without any proxy variable, Java's system properties apply. */
  @Override
  public List<Proxy> select(URI server) {
    ProxySelector ofJava = ProxySelector.getDefault();
    if (ofJava != null && PROXY_VARIABLES.stream().allMatch(name -> variable(name).isEmpty())) {
      return ofJava.select(server);
    }
    return proxyFor(server)
        .map(proxy -> proxy.selector().select(server))
        .orElse(List.of(Proxy.NO_PROXY));
  }

  @Override
  public void connectFailed(URI server, SocketAddress proxy, IOException failure) {
    // There is no other proxy to try, and the caller gets the failure.
  }

  private Optional<String> variable(String name) {
    return Stream.of(name, name.toLowerCase(Locale.ROOT))
        .flatMap(key -> variables.apply(key).stream())
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private static boolean usesTls(URI server) {
    return "https".equalsIgnoreCase(server.getScheme());
  }

  /** An entry is {@code *}, a CIDR range, or an address or a domain with an optional port. */
  private static boolean covers(String entry, URI server) {
    String host =
        String.valueOf(server.getHost()).toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
    if (entry.contains("/")) {
      return isInRange(host, entry);
    }
    int defaultPort = usesTls(server) ? HTTPS_PORT : HTTP_PORT;
    String port = ":" + (server.getPort() < 0 ? defaultPort : server.getPort());
    String name = entry.endsWith(port) ? entry.substring(0, entry.length() - port.length()) : entry;
    String domain = name.replaceFirst("^\\*?\\.?", "").replaceAll("[\\[\\]]", "");
    return name.equals("*") || (!domain.isEmpty() && ("." + host).endsWith("." + domain));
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
