package io.upm.operations;

import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.api.Names;
import io.upm.api.SetTopologySpec;
import io.upm.api.UnitSetSpec;
import io.upm.records.capability.CapabilityMarkers;
import io.upm.spi.capability.Capability.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the capabilities that an Engine object lists. It does no I/O. */
public record EngineCapabilities(EngineSpec engine) {

  /** Returns those of a set, in the order of their kinds. */
  public Set<Kind> of(UnitSetSpec set) {
    return in(
        Optional.ofNullable(set.topology())
            .map(SetTopologySpec::mode)
            .or(() -> set.variable(Names.MODE_VARIABLE))
            .orElse(""));
  }

  /** Returns the names of the modes that have a capability. */
  public List<String> modesWith(Kind kind) {
    return engine.modes().stream()
        .map(EngineSpec.Mode::name)
        .filter(mode -> in(mode).contains(kind))
        .toList();
  }

  private Set<Kind> in(String mode) {
    Map<String, List<String>> listed =
        Optional.ofNullable(engine.traits()).map(EngineTraits::capabilities).orElse(Map.of());
    if (listed.isEmpty()) {
      return derivedFor(mode);
    }
    List<String> ids = listed.getOrDefault(mode, listed.getOrDefault("", List.of()));
    return Stream.of(Kind.values())
        .filter(kind -> ids.contains(kind.id()))
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Kind.class)));
  }

  /** A cluster that runs UPM 0.4.0 lists none. Its standbys need the usual kind of replication. */
  private Set<Kind> derivedFor(String name) {
    Optional<EngineSpec.Mode> mode = findMode(name).or(() -> engine.modes().stream().findFirst());
    Set<Kind> kinds =
        new CapabilityMarkers(
                engine.actions().stream().map(EngineSpec.Action::name).collect(Collectors.toSet()),
                mode.map(EngineSpec.Mode::backupAction).isPresent(),
                mode.filter(one -> one.archivesLogs() || one.logAction() != null).isPresent())
            .kinds();
    Optional<String> usual =
        Optional.ofNullable(engine.defaults())
            .map(EngineSpec.Defaults::replicatedMode)
            .flatMap(this::findMode)
            .map(EngineSpec.Mode::topologyKind);
    if (usual.isEmpty() || !usual.equals(findMode(name).map(EngineSpec.Mode::topologyKind))) {
      kinds.remove(Kind.STANDBY);
    }
    if (engine.proxyFor() == null) {
      kinds.add(Kind.ACTIVITY);
    }
    return kinds;
  }

  private Optional<EngineSpec.Mode> findMode(String name) {
    return engine.modes().stream().filter(mode -> mode.name().equals(name)).findFirst();
  }
}
