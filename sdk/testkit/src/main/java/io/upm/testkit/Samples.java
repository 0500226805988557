package io.upm.testkit;

import io.upm.spi.Password;
import io.upm.spi.RuntimeContext;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The instances, contexts and sizes that the contract tests a plugin with. */
final class Samples {
  /** The password of every account. Nothing that a plugin returns may contain it. */
  static final String SECRET = "s3cret-that-must-not-show";

  static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  /** This port is reserved for an obsolete service, so nothing listens on it. */
  static final int CLOSED_PORT = 1;

  private static final long GIB = 1L << 30;
  private static final int UNITS = 3;

  private Samples() {}

  static RuntimeContext runtimeContext() {
    return () -> Clock.fixed(NOW, ZoneOffset.UTC);
  }

  static AgentContext agentContext() {
    return new IdleAgent(user -> Optional.of(Password.of(SECRET)));
  }

  /**
   * Returns the sizes that a plugin must render for: its minimum, some typical ones, a large one,
   * and no limit.
   */
  static List<Limits> sizes(EngineDescriptor descriptor) {
    Limits minimum = descriptor.minimum();
    return List.of(
            minimum,
            new Limits(
                Math.max(2 * minimum.memoryBytes(), GIB), Math.max(minimum.cpuMillis(), 1000)),
            new Limits(4 * GIB, 2000),
            new Limits(3 * GIB + 1, 1),
            new Limits(512 * GIB, 128_000),
            Limits.NONE)
        .stream()
        .filter(limits -> limits.covers(minimum))
        .toList();
  }

  /** Returns the mode's minimum number of units, but at least three. */
  static int units(Mode mode) {
    return Math.max(mode.minimumUnits(), UNITS);
  }

  static Mode standalone() {
    return new Mode("", 1, "", "A standalone instance.");
  }

  static Instance instance(
      EngineDescriptor descriptor, EngineVersion version, Mode mode, Limits limits, Place place) {
    Map<String, Path> volumes =
        descriptor.volumes().stream()
            .collect(Collectors.toMap(Volume::name, volume -> place.root.resolve(volume.name())));
    Path data = place.root.resolve(descriptor.dataVolume().name());
    return new Instance(
        new Instance.Identity(
            "default", "demo", "demo-" + place.ordinal, place.ordinal, host(place.ordinal)),
        version,
        mode.name(),
        limits,
        new Layout(data, data.resolve("conf"), place.root.resolve("run"), volumes),
        place.settings,
        descriptor.ports().stream().collect(Collectors.toMap(Port::name, Port::number)),
        IntStream.range(0, units(mode))
            .mapToObj(ordinal -> new Peer("demo-" + ordinal, ordinal, host(ordinal)))
            .toList());
  }

  /** Returns the same instance on a port that nothing listens on, whatever runs on this machine. */
  static Instance behindClosedPorts(Instance instance) {
    return new Instance(
        instance.identity(),
        instance.version(),
        instance.mode(),
        instance.limits(),
        instance.layout(),
        instance.settings(),
        instance.ports().keySet().stream()
            .collect(Collectors.toMap(Function.identity(), name -> CLOSED_PORT)),
        instance.peers());
  }

  static String host(int ordinal) {
    return "demo-%d.demo-headless-svc.default.svc".formatted(ordinal);
  }

  /**
   * The location of an instance.
   *
   * @param ordinal its number in the set
   * @param root the directory that contains its volumes
   * @param settings the environment variables of its set
   */
  record Place(int ordinal, Path root, Map<String, String> settings) {
    /** Returns a location for pure code, which never accesses the directory. */
    static Place nowhere(int ordinal, Map<String, String> settings) {
      return new Place(ordinal, Path.of("/upm"), settings);
    }
  }

  /** Returns an instance of each version whose engine isn't running. */
  static List<Instance> absentEngines(PluginUnderTest subject, Path root) {
    EngineDescriptor descriptor = subject.plugin().descriptor();
    Mode mode = descriptor.modes().isEmpty() ? standalone() : descriptor.modes().getFirst();
    Limits limits = new Limits(4 * GIB, 2000);
    var place = new Place(0, root, subject.settings());
    return subject.versions().stream()
        .map((EngineVersion version) -> instance(descriptor, version, mode, limits, place))
        .map(Samples::behindClosedPorts)
        .toList();
  }
}
