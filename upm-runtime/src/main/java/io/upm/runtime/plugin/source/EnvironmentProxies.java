package io.upm.runtime.plugin.source;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects proxies from the conventional variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and
 * {@code NO_PROXY} (hosts, domains and ports). Java itself reads only system properties, which
 * still apply if no proxy variable is set.
 */
final class EnvironmentProxies extends ProxySelector {
  private static final Logger LOG = LoggerFactory.getLogger(EnvironmentProxies.class);
  private static final List<Proxy> DIRECT = List.of(Proxy.NO_PROXY);
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private final Map<String, String> environment;

  private EnvironmentProxies(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  static ProxySelector of(Map<String, String> environment) {
    var proxies = new EnvironmentProxies(environment);
    boolean none = proxies.value("HTTPS_PROXY").or(() -> proxies.value("HTTP_PROXY")).isEmpty();
    ProxySelector jvmDefault = ProxySelector.getDefault();
    return none && jvmDefault != null ? jvmDefault : proxies;
  }

  @Override
  public List<Proxy> select(URI uri) {
    String scheme = String.valueOf(uri.getScheme()).toUpperCase(Locale.ROOT);
    return uri.getHost() == null || bypassesProxy(uri)
        ? DIRECT
        : value(scheme + "_PROXY").map(EnvironmentProxies::proxy).orElse(DIRECT);
  }

  /** Reads a variable in upper or lower case, because both are common. */
  private Optional<String> value(String name) {
    return Optional.ofNullable(environment.get(name))
        .or(() -> Optional.ofNullable(environment.get(name.toLowerCase(Locale.ROOT))))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  private static List<Proxy> proxy(String text) {
    URI uri = URI.create(text.contains("://") ? text : "http://" + text);
    int port = uri.getPort() < 0 ? HTTP_PORT : uri.getPort();
    return List.of(new Proxy(Proxy.Type.HTTP, new InetSocketAddress(uri.getHost(), port)));
  }

  private boolean bypassesProxy(URI uri) {
    int defaultPort = "https".equals(uri.getScheme()) ? HTTPS_PORT : HTTP_PORT;
    String host = uri.getHost().toLowerCase(Locale.ROOT);
    String port = ":" + (uri.getPort() < 0 ? defaultPort : uri.getPort());
    return host.equals("localhost")
        || value("NO_PROXY").stream()
            .flatMap(hosts -> Arrays.stream(hosts.split("[,\\s]+")))
            .map(name -> name.toLowerCase(Locale.ROOT))
            .map(name ->
                name.endsWith(port) ? name.substring(0, name.length() - port.length()) : name)
            .filter(name -> !name.isEmpty())
            .anyMatch(
                name -> name.equals("*") || isInDomain(host, name) || isInNetwork(host, name));
  }

  /**
   * Returns whether a host is in a domain, given as {@code example.com}, {@code .example.com} or
   * {@code *.example.com}.
   */
  private static boolean isInDomain(String host, String name) {
    String domain = name.startsWith("*") ? name.substring(1) : name;
    return host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain);
  }

  /**
   * Returns whether an IP address is in a network such as {@code 10.0.0.0/8}. No name is resolved.
   */
  private static boolean isInNetwork(String host, String network) {
    int slash = network.indexOf('/');
    if (slash < 0) {
      return false;
    }
    try {
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      byte[] first = InetAddress.ofLiteral(network.substring(0, slash)).getAddress();
      int hostBits = first.length * Byte.SIZE - Integer.parseInt(network.substring(slash + 1));
      return address.length == first.length
          && new BigInteger(address).xor(new BigInteger(first)).shiftRight(hostBits).signum() == 0;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public void connectFailed(URI uri, SocketAddress address, IOException failure) {
    LOG.debug("the proxy {} can't be reached for {}", address, uri.getHost(), failure);
  }
}
