package io.upm.testkit.engine;

import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Mode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a {@link TestUnit} runs. It is experimental.
 *
 * @param set the name of the UnitSet, of which it is the only unit
 * @param mode {@code spec.topology.mode}; empty for none
 * @param settings the UnitSet's environment variables
 * @param parameters {@code spec.parameters}. They aren't validated, so that a test can set what
 *     users can't
 * @param fixedPorts the names of the ports that keep their usual numbers. They are open only at the
 *     container's address, which then is the unit's host
 */
public record UnitPlan(
    String image,
    EngineVersion version,
    String set,
    String mode,
    int memoryMiB,
    Map<String, String> settings,
    Map<String, String> parameters,
    Set<String> fixedPorts) {
  private static final int DEFAULT_MEMORY_MIB = 1024;

  public UnitPlan {
    settings = Map.copyOf(settings);
    parameters = Map.copyOf(parameters);
    fixedPorts = Set.copyOf(fixedPorts);
  }

  /**
   * Returns the plan of a unit with the default configuration, in the simplest mode.
   *
   * @param otherwise the version to assume if the image's tag is none that the engine serves
   */
  public static UnitPlan of(EngineDescriptor engine, String image, EngineVersion otherwise) {
    EngineVersion version =
        EngineVersion.tryParse(image.substring(image.lastIndexOf(':') + 1))
            .filter(engine::serves)
            .orElse(otherwise);
    int memoryMiB = (int) Math.max(DEFAULT_MEMORY_MIB, engine.minimum().memoryBytes() >> 20);
    return new UnitPlan(
        image,
        version,
        "demo",
        simplestModesFirst(engine).getFirst(),
        memoryMiB,
        Map.of(),
        Map.of(),
        Set.of());
  }

  /**
   * Returns the names of the modes, by their minimum number of units. Among equals, those without a
   * topology come first. An engine without modes has only the empty name.
   */
  public static List<String> simplestModesFirst(EngineDescriptor engine) {
    return engine.modes().isEmpty()
        ? List.of("")
        : engine.modes().stream()
            .sorted(
                Comparator.comparingInt(Mode::minimumUnits)
                    .thenComparing(mode -> !mode.topologyKind().isEmpty()))
            .map(Mode::name)
            .toList();
  }

  public UnitPlan withVersion(EngineVersion value) {
    return new UnitPlan(image, value, set, mode, memoryMiB, settings, parameters, fixedPorts);
  }

  public UnitPlan withSet(String value) {
    return new UnitPlan(image, version, value, mode, memoryMiB, settings, parameters, fixedPorts);
  }

  public UnitPlan withMode(String value) {
    return new UnitPlan(image, version, set, value, memoryMiB, settings, parameters, fixedPorts);
  }

  public UnitPlan withMemoryMiB(int value) {
    return new UnitPlan(image, version, set, mode, value, settings, parameters, fixedPorts);
  }

  public UnitPlan withFixedPorts(Set<String> names) {
    return new UnitPlan(image, version, set, mode, memoryMiB, settings, parameters, names);
  }

  /** Returns a copy that has these settings too. */
  public UnitPlan withSettings(Map<String, String> more) {
    return new UnitPlan(
        image, version, set, mode, memoryMiB, merge(settings, more), parameters, fixedPorts);
  }

  /** Returns a copy without these settings. */
  public UnitPlan withoutSettings(Set<String> names) {
    var others = new HashMap<>(settings);
    others.keySet().removeAll(names);
    return new UnitPlan(image, version, set, mode, memoryMiB, others, parameters, fixedPorts);
  }

  /** Returns a copy that has these parameters too. */
  public UnitPlan withParameters(Map<String, String> more) {
    return new UnitPlan(
        image, version, set, mode, memoryMiB, settings, merge(parameters, more), fixedPorts);
  }

  private static Map<String, String> merge(Map<String, String> base, Map<String, String> more) {
    var all = new HashMap<>(base);
    all.putAll(more);
    return all;
  }
}
