package io.upm.plugin.router;

import io.upm.spi.PluginException;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts a router once its topology's Services exist.
 *
 * <p>The router gets the Services of only one topology object, even if both possible names exist.
 * As a second destination, another database would receive the writes during a failover of the
 * first.
 */
final class RouterLifecycle implements EngineLifecycle {
  static final String PROGRAM = "mysqlrouter";

  /** What {@link #awaits} resolved for the following start. */
  private record Destination(String topology, boolean ipv6) {}

  private final Function<String, Optional<InetAddress>> resolver;
  private final RouterVersion version;
  private volatile @Nullable Destination destination;

  /**
   * @param resolver resolves a host name; empty if it has no address
   */
  RouterLifecycle(Function<String, Optional<InetAddress>> resolver, RouterVersion version) {
    this.resolver = resolver;
    this.version = version;
  }

  static Optional<InetAddress> lookUp(String host) {
    try {
      return Optional.of(InetAddress.getByName(host));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.exists(marker(instance));
  }

  /** A router has no data, so this only writes a marker. */
  @Override
  public void initialize(Instance instance) {
    try {
      Files.write(marker(instance), new byte[0]);
    } catch (IOException e) {
      throw PluginException.retryable("%s can't be written: %s".formatted(marker(instance), e), e);
    }
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(ImageRequirement.program(PROGRAM));
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    RoutedSet set = RoutedSet.of(instance);
    for (String topology : set.topologies()) {
      Optional<InetAddress> address = resolver.apply(set.host(RouterRoute.READ_WRITE, topology));
      if (address.isPresent()) {
        destination = new Destination(topology, address.get() instanceof Inet6Address);
        return Optional.empty();
      }
    }
    return Optional.of(Health.down(set.notFoundMessage()));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    RoutedSet set = RoutedSet.of(instance);
    Destination to =
        Optional.ofNullable(destination).orElseGet(() -> new Destination(set.name(), false));
    Path file = instance.layout().config().resolve(RouterConfig.FILE);
    var command = new ArrayList<>(List.of(PROGRAM, "--config", file.toString()));
    for (RouterRoute route : RouterRoute.values()) {
      String option = "--" + route.section();
      command.add(option + ".destinations=" + set.destination(route, to.topology()));
      command.add(option + ".bind_address=" + (to.ipv6() ? "::" : "0.0.0.0"));
    }
    return new ProcessSpec(command, Map.of(), instance.layout().run());
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    return version.addTo(RouterProbe.read(instance, RouterConfig.PROBE_PORT), instance);
  }

  private static Path marker(Instance instance) {
    return instance.layout().data().resolve("initialized");
  }
}
