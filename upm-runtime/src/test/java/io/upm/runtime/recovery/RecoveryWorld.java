package io.upm.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStatus;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.RecoveryStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.steps.Write;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A cluster in memory, in which a Recovery's calls and its temporary set make progress on demand.
 */
final class RecoveryWorld {
  final Recovery recovery = recovery("second", "2026-11-22T14:00:00Z");
  final List<GrpcCall> calls = new ArrayList<>();
  final List<Recovery> others = new ArrayList<>();
  final Map<String, String> refusalsByCallSuffix = new HashMap<>();
  final Set<String> failingActions = new HashSet<>();
  Optional<UnitSet> temporarySet = Optional.empty();
  Optional<BackupSchedule> logSchedule = Optional.empty();
  Optional<Backup> logBackup = Optional.empty();
  String restorePhase = "Succeeded";
  String primary = "orders-0";
  boolean setExists = true;
  boolean isTemporaryReady = true;
  boolean restoresDirectly;
  boolean hasVolume;
  boolean hasDump;
  Instant now = Instant.parse("2026-11-22T14:00:00Z");

  static Recovery recovery(String name, String created) {
    return Serialization.unmarshal(
        """
        metadata: {name: %s, namespace: sales, uid: 01234567-89ab-cdef, generation: 1, creationTimestamp: "%s"}
        spec: {unitSet: orders, database: shop, table: items, until: "before:7", store: s3, backup: night}
        """
            .formatted(name, created),
        Recovery.class);
  }

  /** Changes fields of a spec, which are given in YAML. */
  static void edit(Recovery edited, String fields) {
    var json = new JsonMapper();
    ObjectNode spec = json.valueToTree(edited.getSpec());
    spec.setAll(Serialization.unmarshal(fields, ObjectNode.class));
    edited.setSpec(json.convertValue(spec, RecoverySpec.class));
    edited.getMetadata().setGeneration(edited.getMetadata().getGeneration() + 1);
  }

  /** Changes the spec, and runs until the Recovery waits for its user or has ended. */
  RecoveryStatus request(String fields) {
    edit(recovery, fields);
    return runUntil(() -> recovery.awaitsUser() || recovery.ended());
  }

  List<String> callNames() {
    return calls.stream()
        .map(call -> call.getMetadata().getName().replace("recovery-0123456789ab-", ""))
        .toList();
  }

  RecoveryStatus status() {
    return RecoveryObservation.statusOf(recovery, now);
  }

  void reconcile() {
    recovery.setStatus(reconcileWithoutStatus());
  }

  /** Does what a runtime does that is killed before it writes the status. */
  RecoveryStatus reconcileWithoutStatus() {
    RecoveryDecision decision = DecideRecovery.decide(observe());
    for (Write write : decision.writes()) {
      switch (write.object()) {
        case GrpcCall call when write.verb() == Write.Verb.CREATE -> calls.add(call);
        case GrpcCall call -> {
          var json = new JsonMapper();
          call.setSpec(
              json.convertValue(
                  json.<ObjectNode>valueToTree(call.getSpec()).put("cancel", true),
                  GrpcCallSpec.class));
        }
        case UnitSet set ->
            temporarySet = Optional.of(set).filter(_ -> write.verb() == Write.Verb.CREATE);
        default -> logBackup = Optional.of((Backup) write.object());
      }
    }
    return decision.status();
  }

  /** Lets the other controllers and the agents finish what they were given. */
  void advance() {
    now = now.plusSeconds(5);
    hasVolume = temporarySet.isPresent();
    logBackup.ifPresent(backup ->
        backup.setStatus(Serialization.unmarshal("phase: Succeeded", BackupStatus.class)));
    for (GrpcCall call : calls) {
      if (call.getStatus() == null) {
        call.setStatus(
            failingActions.contains(call.getSpec().action())
                ? ended("Failed", Map.of())
                : ended("Succeeded", run(call)));
      }
    }
  }

  RecoveryStatus runUntil(BooleanSupplier condition) {
    for (int round = 0; !condition.getAsBoolean(); round++) {
      assertThat(round).as("the rounds until %s", status()).isLessThan(200);
      advance();
      reconcile();
    }
    return status();
  }

  RecoveryStatus runToEnd() {
    return runUntil(recovery::ended);
  }

  List<String> unitsThatGot(String action) {
    return calls.stream()
        .map(GrpcCall::getSpec)
        .filter(spec -> spec.action().equals(action))
        .map(GrpcCallSpec::targetUnit)
        .toList();
  }

  /** A cancellation always comes too late here, which is the harder case. */
  private Map<String, String> run(GrpcCall call) {
    String refusal =
        refusalsByCallSuffix.get(
            call.getMetadata().getName().replace("recovery-0123456789ab-", ""));
    if (refusal != null) {
      return RecoveryCodec.encodeRefusal(refusal);
    }
    String action = call.getSpec().action();
    if (restoresDirectly && action.equals(RecoveryActions.CHECK)) {
      return RecoveryCodec.encodeDirect();
    }
    hasDump =
        action.equals(RecoveryActions.EXPORT)
            || (hasDump && !action.equals(RecoveryActions.DISCARD));
    return action.equals(RecoveryActions.EXPORT)
        ? RecoveryCodec.encode(new ExportedDump("s3://backups/dump/", "digest", 4096))
        : RecoveryCodec.encode(
            new RecoveredData(
                "shop",
                List.of(new RecoveredData.Table(new TableName("", "items"), 1039)),
                List.of()));
  }

  private GrpcCallStatus ended(String phase, Map<String, String> values) {
    return new JsonMapper()
        .convertValue(
            Map.of(
                "phase",
                phase,
                "message",
                "the cause",
                "values",
                values,
                "completionTime",
                now.toString()),
            GrpcCallStatus.class);
  }

  private RecoveryObservation observe() {
    UnitSet set =
        Serialization.unmarshal(
            """
            metadata: {name: orders, namespace: sales}
            spec: {type: acme, version: "1", units: 2, backup: {store: s3}, networkPolicy: {}, storages: [{name: data, size: 1536Mi}], env: [{name: WAL_DESTINATION, value: x}]}
            status: {primary: "%s"}
            """
                .formatted(primary),
            UnitSet.class);
    var restore = new GrpcCall();
    restore.setSpec(
        Serialization.unmarshal(
            "targetUnit: temporary\naction: restore\nstore: s3\nparameters: {source: night, until: first}",
            GrpcCallSpec.class));
    restore.setStatus(ended(restorePhase, Map.of()));
    return new RecoveryObservation(
        recovery,
        Optional.of(set).filter(_ -> setExists),
        List.of(readyUnit("orders-0"), readyUnit("orders-1")),
        List.copyOf(calls),
        hasVolume
            ? new TemporarySet(
                temporarySet,
                Optional.of(readyUnit("temporary")).filter(_ -> isTemporaryReady),
                List.of(restore),
                List.of("data"))
            : new TemporarySet(temporarySet, Optional.empty(), List.of(), List.of()),
        logSchedule,
        logBackup,
        others,
        now);
  }

  private static Unit readyUnit(String name) {
    return Serialization.unmarshal(
        "metadata: {name: %s}\nstatus: {phase: Ready}".formatted(name), Unit.class);
  }
}
