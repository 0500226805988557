package io.upm.runtime.topology.routing;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves host names. */
public interface HostAddresses {
  /** Returns a host's addresses in sorted order, or an empty list if it can't be resolved. */
  List<String> resolve(String host) throws InterruptedException;

  /**
   * Returns a resolver for only the addresses that a Service can route to. If there are none, or
   * the Service doesn't exist yet, it returns the addresses of one family, preferably IPv4.
   *
   * @param families the Service's {@code spec.ipFamilies}, as Kubernetes defaulted it
   */
  default HostAddresses restrictedTo(List<String> families) {
    return host -> {
      List<String> all = resolve(host);
      List<String> matching =
          all.stream().filter(address -> families.contains(family(address))).toList();
      return matching.isEmpty() ? oneFamily(all) : matching;
    };
  }

  /** Uses the system's resolver, with a timeout of two seconds. */
  static HostAddresses system() {
    Logger log = LoggerFactory.getLogger(HostAddresses.class);
    return host -> {
      try {
        InetAddress[] found =
            TimedTask.start("resolve-" + host, () -> InetAddress.getAllByName(host))
                .awaitResult(Duration.ofSeconds(2));
        return Arrays.stream(found).map(InetAddress::getHostAddress).sorted().toList();
      } catch (ExecutionException | TimeoutException e) {
        log.debug("host {} can't be resolved", host, e);
        return List.of();
      }
    };
  }

  private static List<String> oneFamily(List<String> addresses) {
    List<String> ipv4 =
        addresses.stream().filter(address -> family(address).equals("IPv4")).toList();
    return ipv4.isEmpty() ? addresses : ipv4;
  }

  private static String family(String address) {
    return address.contains(":") ? "IPv6" : "IPv4";
  }
}
