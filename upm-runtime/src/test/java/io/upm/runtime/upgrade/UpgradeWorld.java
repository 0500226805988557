package io.upm.runtime.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeSpec;
import io.upm.records.capability.OnlineUpgradeCodec;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.steps.Write;
import io.upm.runtime.topology.ClientRoute;
import io.upm.runtime.upgrade.DecideUpgradeStep.UpgradeDecision;
import io.upm.runtime.upgrade.UpgradeObservation.EngineFacts;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.capability.OnlineUpgradeCapability.Findings;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkState;
import io.upm.spi.capability.OnlineUpgradeCapability.LinkStatus;
import io.upm.spi.capability.OnlineUpgradeCapability.StartPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A cluster in memory whose servers keep the capability's promises, and nothing more. With faults,
 * calls arrive late or fail halfway, also after their deletion, and the runtime loses its status.
 */
@SuppressWarnings("NullAway") // A missing server is a failure of the test.
final class UpgradeWorld {
  private static final JsonMapper JSON = new JsonMapper();

  private static final List<Backup> BACKUPS = List.of(backupOf("orders"), backupOf("orders-next"));

  /** Clients write to each server that isn't fenced. */
  static final class Server {
    boolean isFenced;
    int epoch;
    int writes;
  }

  final Upgrade upgrade;
  final Map<String, UnitSet> sets = new HashMap<>();
  final Map<String, Server> servers = new HashMap<>(Map.of("orders", new Server()));
  final List<String> actions = new ArrayList<>();
  final Map<Action, String> refusals = new HashMap<>();
  Findings findings = new Findings(List.of(), Map.of());
  Optional<ClientRoute> route = Optional.empty();
  int acknowledged;
  double faults;

  private final Random random;
  private final List<GrpcCall> calls = new ArrayList<>();
  private final List<GrpcCall> inFlight = new ArrayList<>();
  private Instant now = Instant.parse("2027-01-09T12:00:00Z");

  UpgradeWorld(long seed, String stage) {
    random = new Random(seed);
    upgrade =
        Serialization.unmarshal(
            """
            metadata: {name: %s, namespace: sales, uid: 01234567-89ab-cdef, generation: 1}
            spec: {unitSet: orders, version: "2.0", stage: %s}
            """
                .formatted(stage.equals("Rehearse") ? "orders-rehearsal" : "orders", stage),
            Upgrade.class);
    put(
        Serialization.unmarshal(
            """
            metadata: {name: orders, namespace: sales}
            spec: {type: acme, version: "1.0", units: 2, topology: {mode: pair}, backup: {store: s3}}
            """,
            UnitSet.class));
  }

  void put(UnitSet set) {
    String name = set.getMetadata().getName();
    set.getMetadata().setGeneration(1L);
    set.getMetadata().setCreationTimestamp("2027-01-01T00:00:00Z");
    set.setStatus(
        Serialization.unmarshal(
            """
            observedGeneration: 1
            primary: %s-0
            readyUnits: %d
            unitImageSynced: Synced
            conditions: [{type: Ready, status: "True"}]
            """
                .formatted(name, set.getSpec().units()),
            UnitSetStatus.class));
    sets.put(name, set);
  }

  void request(String stage) {
    ObjectNode spec = JSON.valueToTree(upgrade.getSpec());
    upgrade.setSpec(JSON.convertValue(spec.put("stage", stage), UpgradeSpec.class));
    upgrade.getMetadata().setGeneration(upgrade.getMetadata().getGeneration() + 1);
  }

  void delete() {
    upgrade.getMetadata().setDeletionTimestamp(now.toString());
  }

  UpgradeProgressStatus status() {
    return UpgradeObservation.statusOf(upgrade, now);
  }

  UpgradeProgressStatus runUntil(BooleanSupplier condition) {
    for (int round = 0; !condition.getAsBoolean(); round++) {
      assertThat(round).as("the rounds until %s", status()).isLessThan(3000);
      step();
    }
    return status();
  }

  UpgradeProgressStatus runUntilReady() {
    return runUntil(() ->
        status().observedGeneration() == upgrade.getMetadata().getGeneration()
            && Conditions.isTrue(status().conditions(), ConditionTypes.READY));
  }

  void step() {
    now = now.plusSeconds(3);
    for (GrpcCall call : List.copyOf(inFlight)) {
      if (random.nextDouble() >= 2 * faults) {
        inFlight.remove(call);
        call.setStatus(run(call.getSpec()));
        write();
      }
    }
    if (status().phase() == Phase.AWAITING_VERSION
        && upgrade.getSpec().stage() == UpgradeSpec.Stage.FINISH) {
      UnitSet set = sets.get("orders");
      put(set.copyWith(set.getSpec().toBuilder().version("2.0").build()));
    }
    if (!upgrade.ended()) {
      reconcile();
    }
    write();
  }

  private void write() {
    List<Server> open = servers.values().stream().filter(server -> !server.isFenced).toList();
    assertThat(open).as("the writers in %s", status()).hasSizeLessThan(2);
    for (Server server : open) {
      assertThat(server.writes).as("the writer's writes in %s", status()).isEqualTo(acknowledged);
      server.writes = ++acknowledged;
    }
  }

  private void reconcile() {
    UpgradeDecision decision = DecideUpgradeStep.decide(observe());
    route = decision.route();
    for (Write write : decision.writes()) {
      boolean deletes = write.verb() == Write.Verb.DELETE;
      switch (write.object()) {
        case GrpcCall call when deletes -> calls.remove(call);
        case GrpcCall call -> {
          calls.add(call);
          inFlight.add(call);
        }
        case UnitSet set when deletes -> {
          assertThat(set.getSpec().refusesDeletion()).isFalse();
          sets.remove(set.getMetadata().getName());
          servers.remove(set.getMetadata().getName());
        }
        default -> put((UnitSet) write.object());
      }
    }
    if (random.nextDouble() >= faults) {
      upgrade.setStatus(decision.status());
    }
  }

  private GrpcCallStatus run(GrpcCallSpec call) {
    actions.add(call.action() + " on " + call.targetUnit());
    Action action =
        Stream.of(Action.values())
            .filter(one -> one.id().equals(call.action()))
            .findFirst()
            .orElse(null);
    if (action == null) {
      return ended(Map.of());
    }
    String name = call.targetUnit().replaceFirst("-\\d+$", "");
    if (action == Action.FENCE && sets.containsKey(name)) {
      servers.computeIfAbsent(name, _ -> new Server()).isFenced = true;
    }
    Server server = servers.get(name);
    Server peer = servers.get(name.equals("orders") ? "orders-next" : "orders");
    int epoch = call.parameterTree().path("epoch").asInt();
    boolean needsPeer =
        Set.of(Action.FOLLOW, Action.PREPARE, Action.HAND_OVER, Action.DETACH).contains(action);
    if (server == null
        || server.epoch > epoch
        || (needsPeer && (peer == null || !server.isFenced))) {
      return ended(RecoveryCodec.encodeRefusal("The step is outdated."));
    }
    if (refusals.containsKey(action)) {
      return ended(RecoveryCodec.encodeRefusal(refusals.get(action)));
    }
    return ended(
        switch (action) {
          case CHECK -> OnlineUpgradeCodec.encode(findings);
          case PUBLISH -> OnlineUpgradeCodec.encode(new StartPosition("7", "seven"));
          case FOLLOW ->
              OnlineUpgradeCodec.encode(
                  new LinkStatus(
                      peer.isFenced ? LinkState.WRITER_FENCED : LinkState.FOLLOWING,
                      Optional.of(Duration.ZERO),
                      ""));
          case HAND_OVER -> handOver(peer, server, epoch);
          case OPEN -> {
            server.isFenced = false;
            server.epoch = epoch;
            yield Map.of();
          }
          default -> Map.of();
        });
  }

  private Map<String, String> handOver(Server writer, Server fenced, int epoch) {
    if (writer.epoch > epoch) {
      return RecoveryCodec.encodeRefusal("The step is outdated.");
    }
    writer.isFenced = true;
    writer.epoch = epoch;
    if (random.nextDouble() < faults) {
      return RecoveryCodec.encodeRefusal("The lag is too large.");
    }
    fenced.writes = writer.writes;
    fenced.epoch = epoch;
    return Map.of();
  }

  private GrpcCallStatus ended(Map<String, String> values) {
    return JSON.convertValue(
        Map.of(
            "phase",
            "Succeeded",
            "message",
            "done",
            "values",
            values,
            "completionTime",
            now.toString()),
        GrpcCallStatus.class);
  }

  private UpgradeObservation observe() {
    var offered = new HashSet<>(Set.of(UpgradeActions.PREPARE, BackupProfile.FLUSH_ACTION));
    Stream.of(Action.values()).map(Action::id).forEach(offered::add);
    return new UpgradeObservation(
        upgrade,
        Optional.ofNullable(sets.get("orders")).map(UpgradeSide::new),
        new TemporarySet(
            Optional.ofNullable(sets.get(upgrade.copyName())),
            Optional.empty(),
            List.of(),
            List.of()),
        Optional.of(
            new EngineFacts(offered, Set.of("copy"), Map.of("copy", "inspect"), Optional.empty())),
        List.copyOf(calls),
        BACKUPS,
        /* isPrepared= */ true,
        route.filter(ClientRoute::holds).isPresent(),
        now);
  }

  private static Backup backupOf(String set) {
    return Serialization.unmarshal(
        """
        metadata: {name: %1$s-night, creationTimestamp: "2027-01-02T00:00:00Z"}
        spec: {unitSet: %1$s, type: acme, action: copy}
        status: {phase: Succeeded, engineVersion: "1.0"}
        """
            .formatted(set),
        Backup.class);
  }
}
