package io.upm.runtime.unit;

import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.kube.JsonAnnotations;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The unit whose upgrade a check Unit checks. The check Unit's agent renders the configuration that
 * this unit would get, and starts no engine.
 *
 * @param version the version that it has now
 */
public record CheckedUnit(
    String version,
    InstanceDocument.Identity identity,
    InstanceDocument.Limits limits,
    List<InstanceDocument.Peer> peers) {

  /** Returns empty for an ordinary Unit. */
  public static Optional<CheckedUnit> of(Unit checkUnit) {
    return JsonAnnotations.read(checkUnit, Names.ANNOTATION_CHECKED_UNIT, CheckedUnit.class)
        .filter(one ->
            one.version != null && one.identity != null && one.limits != null && one.peers != null);
  }

  /** Describes a unit from its current version and its form after the upgrade. */
  public static CheckedUnit describe(String version, Unit upgraded) {
    return new CheckedUnit(
        version,
        UnitDocuments.identity(upgraded),
        UnitDocuments.documentLimits(
            UnitDocuments.limits(EngineContainer.of(upgraded).orElseThrow().container())),
        UnitDocuments.peers(upgraded));
  }

  /** Returns the check Unit's document with this unit's identity, peers and limits. */
  InstanceDocument applyTo(InstanceDocument own) {
    var settings = new TreeMap<>(own.settings());
    settings.put(InstanceDocument.CHECKS_UPGRADE_FROM, version);
    return new InstanceDocument(
        own.revision(),
        own.engine(),
        own.version(),
        own.mode(),
        /* running= */ false,
        /* awaitsRestore= */ false,
        identity,
        limits,
        own.mounts(),
        settings,
        own.ports(),
        peers,
        own.parameters(),
        own.secretPath(),
        own.cipherPath(),
        own.plugin());
  }
}
