package io.upm.runtime.unit;

import io.upm.api.CheckedUnitSpec;
import io.upm.api.CheckedUnitSpec.CheckedMember;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.host.document.InstanceDocument;
import io.upm.spi.engine.Limits;
import java.util.TreeMap;

/**
 * Describes the unit whose upgrade a check Unit checks. The check Unit's agent renders the
 * configuration that this unit would get, and starts no engine.
 */
public final class CheckedUnit {
  private CheckedUnit() {}

  /** Describes a unit from its current version and its form after the upgrade. */
  public static CheckedUnitSpec describe(String version, Unit upgraded) {
    InstanceDocument.Identity identity = UnitDocuments.identity(upgraded);
    Limits limits = UnitDocuments.limits(EngineContainer.of(upgraded).orElseThrow().container());
    return new CheckedUnitSpec(
        version,
        identity.set(),
        new CheckedMember(identity.unit(), identity.ordinal(), identity.host()),
        limits.memoryBytes(),
        limits.cpuMillis(),
        UnitDocuments.peers(upgraded).stream()
            .map(peer -> new CheckedMember(peer.unit(), peer.ordinal(), peer.host()))
            .toList());
  }

  /** Returns the check Unit's document with the checked unit's identity, peers and limits. */
  static InstanceDocument applyTo(InstanceDocument own, CheckedUnitSpec checked) {
    CheckedMember unit = checked.unit();
    var settings = new TreeMap<>(own.settings());
    settings.put(InstanceDocument.CHECKS_UPGRADE_FROM, checked.version());
    return new InstanceDocument(
        own.revision(),
        own.engine(),
        own.version(),
        own.mode(),
        /* running= */ false,
        /* awaitsRestore= */ false,
        new InstanceDocument.Identity(
            own.identity().namespace(), checked.set(), unit.name(), unit.ordinal(), unit.host()),
        new InstanceDocument.Limits(checked.memoryBytes(), checked.cpuMillis()),
        own.mounts(),
        settings,
        own.ports(),
        checked.peers().stream()
            .map(peer -> new InstanceDocument.Peer(peer.name(), peer.ordinal(), peer.host()))
            .toList(),
        own.parameters(),
        own.secretPath(),
        own.cipherPath(),
        own.plugin());
  }
}
