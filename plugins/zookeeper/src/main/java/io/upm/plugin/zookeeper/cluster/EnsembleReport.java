package io.upm.plugin.zookeeper.cluster;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.StoredData;
import io.upm.plugin.zookeeper.engine.VolumeNote;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Builds the status of an ensemble. Every voter accepts writes and forwards them to the leader. Has
 * no side effects.
 */
record EnsembleReport(EnsembleScene scene) {
  static final List<String> ROLES = List.of("Leader", "Follower", "Observer", "None");

  /** Safe only while there is a leader, which has every acknowledged write. */
  private static final String RESEED =
      ". To reseed it from the leader, delete its PVC and then its Pod";

  TopologyReport report() {
    List<NodeReport> nodes = scene.spec().all().stream().map(this::node).toList();
    Optional<EnsembleScene.Lead> lead = scene.seen();
    var missing = new ArrayList<String>();
    if (lead.isEmpty()) {
      missing.add(
          scene.isDivided() ? "units have data of different ensembles" : "there is no leader");
    }
    nodes.stream()
        .filter(node -> !node.ready())
        .forEach(node -> missing.add(node.name() + ": " + node.problem()));
    if (missing.isEmpty() && new EnsembleChanges(scene, lead.orElseThrow()).change().isPresent()) {
      missing.add("a membership change is in progress");
    }
    return new TopologyReport(
        nodes,
        missing.isEmpty(),
        missing.isEmpty() ? well(nodes.size()) : String.join("; ", missing));
  }

  private static String well(int voters) {
    if (voters == 1) {
      return "the ensemble has one member, which has the only copy of the data";
    }
    String sentence =
        "the ensemble has %s voters and tolerates the failure of %s"
            .formatted(voters, voters == 2 ? "none" : (voters - 1) / 2);
    return voters % 2 == 1
        ? sentence
        : (sentence + ", the same as with %s: use an odd number").formatted(voters - 1);
  }

  private NodeReport node(ListedServer server) {
    Optional<ServingMember> state = scene.serving(server);
    boolean votes = state.filter(ServingMember::votes).isPresent();
    String role =
        state.map(one -> one.leads() ? "Leader" : votes ? "Follower" : "Observer").orElse("None");
    String problem =
        scene.spec().leaving().contains(server)
            ? "it is being removed"
            : votes ? "" : problem(server);
    return new NodeReport(
        server.name(),
        role,
        problem.isEmpty(),
        problem,
        OptionalLong.empty(),
        state.map(ServingMember::position).or(scene.look().stored(server)::position).orElse(""),
        Optional.of(NodeReport.Route.READWRITE).filter(_ -> votes),
        Map.of());
  }

  private String problem(ListedServer server) {
    if (scene.serving(server).isPresent()) {
      return "it has the data, but is not a voter yet";
    }
    Optional<VolumeNote> volume = scene.look().volume(server);
    if (volume.filter(note -> note.standing() == VolumeNote.Standing.EMPTY).isPresent()) {
      return "its volume is empty";
    }
    if (scene.isStranger(server) && !scene.known().ensemble().isEmpty()) {
      return "its data belongs to another ensemble";
    }
    StoredData stored = scene.look().stored(server);
    if (stored.startFailure().isPresent()) {
      return stored.startFailure().get() + (scene.lead().isPresent() ? RESEED : "");
    }
    return Optional.ofNullable(scene.look().servers().get(server.name()))
        .filter(reading -> !reading.known())
        .map(reading -> "unknown: " + reading.why())
        .orElse("it is looking for a leader, or syncing with it");
  }
}
