package io.upm.hub.engines.backup;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Makes a host's name resolve to the addresses that were checked, so that its DNS server can't give
 * the connection another answer (DNS rebinding).
 *
 * <p>Java's HTTP client takes no resolver, so this is the resolver of the whole process. It passes
 * all other names on.
 */
public final class PinnedHosts extends InetAddressResolverProvider {
  private static final List<Pin> PINS = new CopyOnWriteArrayList<>();

  record Pin(String host, List<InetAddress> addresses) {
    void release() {
      PINS.remove(this);
    }
  }

  static Pin pin(String host, List<InetAddress> addresses) {
    var pin = new Pin(host, addresses);
    PINS.add(pin);
    return pin;
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver system = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        for (Pin pin : PINS) {
          if (pin.host().equalsIgnoreCase(host)) {
            return pin.addresses().stream();
          }
        }
        return system.lookupByName(host, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
      }
    };
  }

  @Override
  public String name() {
    return "pinned hosts";
  }
}
