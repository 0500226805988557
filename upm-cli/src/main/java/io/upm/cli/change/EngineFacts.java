package io.upm.cli.change;

import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.SetDefaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What {@code upm create} needs to know from a plugin.
 *
 * @param backend the engine that this one is a proxy for
 * @param minimumUnits the minimum number of units of each mode
 * @param resources the default resources
 * @param hasOwners whether a declared database can have an owner
 * @param editions the names of the editions with their own versions
 */
record EngineFacts(
    Optional<String> backend,
    Map<String, Integer> minimumUnits,
    Optional<Limits> resources,
    boolean hasOwners,
    List<String> editions) {
  /** For a plugin that only the cluster has, which then checks the manifest. */
  static final EngineFacts UNKNOWN =
      new EngineFacts(
          Optional.empty(), Map.of(), Optional.empty(), /* hasOwners= */ true, List.of());

  static EngineFacts of(Engine engine) {
    return new EngineFacts(
        engine.proxy().map(ProxyDescriptor::backendEngine),
        engine.descriptor().modes().stream()
            .collect(Collectors.toMap(Mode::name, Mode::minimumUnits)),
        Optional.of(
            engine
                .unitSetDefaults()
                .map(SetDefaults::resources)
                .orElse(engine.descriptor().minimum())),
        engine.ownership("database", "user").isPresent(),
        engine.editions().stream().map(Edition::name).toList());
  }
}
