package io.upm.runtime.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.RestoreFromSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetSpecBuilder;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.runtime.backup.TemporarySet;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.action.UpgradeActions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the copy and the calls of an Upgrade. Has no side effects. */
record UpgradeObjects(Upgrade upgrade) {
  private static final int ID_DIGITS = 12;

  Map<String, String> labels() {
    return Map.of(Names.LABEL_UPGRADE, upgrade.getMetadata().getUid());
  }

  /** Each epoch has its own calls. */
  String callPrefix(int epoch) {
    return "upgrade-%s-%d"
        .formatted(upgrade.getMetadata().getUid().replace("-", "").substring(0, ID_DIGITS), epoch);
  }

  ObjectMeta callMetadata(String name) {
    return metadata(name).withOwnerReferences(Owners.controller(upgrade)).build();
  }

  /**
   * Returns the copy with the previous version: one unit that runs no jobs, and archives nothing.
   */
  UnitSet restoredCopy(UpgradeSide original) {
    return copy(
        temporarySpec(original)
            .version(Objects.requireNonNull(upgrade.getStatus().fromVersion()))
            .build());
  }

  UnitSet convertedCopy(UpgradeSide original) {
    return copy(withNewVersion(temporarySpec(original)).build());
  }

  /**
   * Returns the copy that can take the writes. It follows the original's spec, so that a change of
   * that reaches the servers which the clients use.
   */
  UnitSet servingCopy(UpgradeSide original, boolean isProtected) {
    UnitSetSpec spec = original.spec();
    UnitSetSpec temporary = TemporarySet.specLike(spec);
    return copy(
        withNewVersion(temporary.toBuilder())
            .env(
                temporary.env().stream()
                    .filter(
                        variable -> !RecoveryActions.TEMPORARY_SERVER.equals(variable.getName()))
                    .toList())
            .units(spec.units())
            .topology(
                new SetTopologySpec(Objects.requireNonNull(spec.topology()).mode(), null, null))
            .backup(spec.backup())
            .podMonitor(spec.podMonitor())
            .deletionProtection(isProtected)
            .build());
  }

  UnitSet unprotected(UpgradeSide copy) {
    return copy(copy.set().getSpec().toBuilder().deletionProtection(false).build());
  }

  private UnitSetSpecBuilder temporarySpec(UpgradeSide original) {
    UpgradeProgressStatus status = upgrade.getStatus();
    JsonNode parameters =
        status.restoreTarget() == null
            ? null
            : JsonNodeFactory.instance.objectNode().put("until", status.restoreTarget());
    return TemporarySet.specLike(original.spec()).toBuilder()
        .disposable(true)
        .restoreFrom(
            new RestoreFromSpec(status.backup(), null, parameters, null, null, status.snapshot()));
  }

  private UnitSetSpecBuilder withNewVersion(UnitSetSpecBuilder spec) {
    Optional.ofNullable(upgrade.getSpec().image()).ifPresent(spec::image);
    return spec.version(upgrade.getSpec().version());
  }

  private UnitSet copy(UnitSetSpec spec) {
    var set = new UnitSet();
    set.setMetadata(
        metadata(upgrade.copyName())
            // The original is the backup.
            .addToAnnotations(Names.ANNOTATION_ALLOW_IRREVERSIBLE, upgrade.getSpec().version())
            .build());
    set.setSpec(spec);
    return set;
  }

  /** Returns the call of a step on a unit. Empty while the peer has no primary. */
  Optional<GrpcCallSpec> step(
      Action action,
      UpgradeSide side,
      String unit,
      Optional<UpgradeSide> peer,
      UpgradeSide original) {
    UpgradeProgressStatus status = upgrade.getStatus();
    ObjectNode parameters =
        JsonNodeFactory.instance
            .objectNode()
            .put("version", upgrade.getSpec().version())
            .put("epoch", status.epoch())
            .put("replicas", side.spec().units() - 1)
            .put("peerReplicas", peer.map(one -> one.spec().units() - 1).orElse(0));
    Optional<String> host = peer.flatMap(UpgradeSide::primaryHost);
    host.ifPresent(one -> parameters.put("peer", one));
    Optional.ofNullable(status.position()).ifPresent(one -> parameters.put("position", one));
    Optional.ofNullable(original.set().getMetadata().getAnnotations().get(Names.ANNOTATION_OMIT))
        .ifPresent(kinds -> parameters.put("omit", kinds));
    // Only the runtime decides whether the writes are paused once more.
    return Optional.of(call(action.id(), side, unit, parameters, /* retries= */ 0))
        .filter(_ -> host.isPresent() == peer.isPresent());
  }

  Optional<GrpcCallSpec> preparation(UpgradeSide side) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    upgrade.getSpec().parameters().forEach(parameters::put);
    parameters.put(UpgradeActions.VERSION, upgrade.getSpec().version());
    return side.primary().map(unit -> call(UpgradeActions.PREPARE, side, unit, parameters, null));
  }

  /** Returns the call of an action without parameters on the primary. */
  static Optional<GrpcCallSpec> plainCall(String action, UpgradeSide side) {
    return side.primary()
        .map(unit -> call(action, side, unit, JsonNodeFactory.instance.objectNode(), null));
  }

  private static GrpcCallSpec call(
      String action,
      UpgradeSide side,
      String unit,
      JsonNode parameters,
      @Nullable Integer retries) {
    return new GrpcCallSpec(
        unit,
        side.spec().type(),
        action,
        parameters,
        /* secretRef= */ null,
        /* ttlSecondsAfterFinished= */ null,
        /* deadlineSeconds= */ null,
        retries,
        /* cancel= */ null);
  }

  private ObjectMetaBuilder metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(upgrade.getMetadata().getNamespace())
        .withLabels(labels());
  }
}
