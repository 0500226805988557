package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.redis.cluster.ClusterPeer.NodeAddress;
import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Step;
import java.util.HashMap;
import java.util.Map;

/** Creates the steps of a Redis Cluster as data. {@link ClusterAct} executes them. */
final class ClusterSteps {
  /** Introduces a server to another one, or updates the other one's address. */
  static final String MEET = "meet";

  /** Assigns unassigned slots to a server. */
  static final String ADD_SLOTS = "add-slots";

  /** Makes a server replicate from a master. */
  static final String REPLICATE = "replicate";

  /** Makes a replica drop its data and become an empty master. */
  static final String RESET_REPLICA = "part";

  /** Migrates slots and their keys to another server. */
  static final String MIGRATE_SLOTS = "move-slots";

  /** Clears the state of a slot migration that has finished or was abandoned. */
  static final String CLEAR_MIGRATION = "settle-slot";

  /** Makes all servers forget a node. */
  static final String FORGET = "forget";

  /** Changes the address that a server announces to clients and other nodes. */
  static final String ANNOUNCE = "announce";

  /** Makes an agent kill its hung server. */
  static final String KILL_SERVER = "kill-server";

  /**
   * The node ID that the step was decided for. The step is not applied to another node at the same
   * address.
   */
  static final String ID = "id";

  static final ServerIdentity<ClusterMemberState> SERVER =
      new ServerIdentity<>(ID, ClusterMemberState::id, "it has another node ID");

  static final String TO = "to";
  static final String TO_ID = "toId";
  static final String HOST = "toHost";
  static final String PORT = "toPort";
  static final String BUS = "toBusPort";

  /** Whether the other server must have neither slots nor keys. */
  static final String EMPTY = "empty";

  static final String SLOTS = "slots";

  static final String ANNOUNCEMENT = "announcement";

  private ClusterSteps() {}

  static Step meet(ReachableServer server, ReachableServer other, boolean empty, String reason) {
    Map<String, String> arguments = new HashMap<>(targetArguments(other));
    arguments.put(BUS, String.valueOf(other.state().address().bus()));
    arguments.put(EMPTY, String.valueOf(empty));
    return SERVER.step(MEET, server, arguments, reason);
  }

  static Step addSlots(ReachableServer server, Slots slots, String reason) {
    return SERVER.step(ADD_SLOTS, server, Map.of(SLOTS, slots.toString()), reason);
  }

  static Step replicate(ReachableServer server, ReachableServer master, String reason) {
    return SERVER.step(REPLICATE, server, targetArguments(master), reason);
  }

  static Step resetReplica(ReachableServer server, String reason) {
    return SERVER.step(RESET_REPLICA, server, Map.of(), reason);
  }

  /**
   * Uses the address at which the owner is connected to the target, because UPM may reach them over
   * another network.
   */
  static Step migrateSlots(ReachableServer from, ReachableServer to, Slots slots, String reason) {
    NodeAddress at =
        from.state()
            .peer(to.id())
            .filter(ClusterPeer::connected)
            .map(ClusterPeer::at)
            .orElseGet(() -> to.state().address());
    Map<String, String> arguments = new HashMap<>(targetArguments(to));
    arguments.put(HOST, at.host());
    arguments.put(PORT, String.valueOf(at.port()));
    arguments.put(SLOTS, slots.toString());
    return SERVER.step(MIGRATE_SLOTS, from, arguments, reason);
  }

  static Step clearMigration(ReachableServer server, int slot, String reason) {
    return SERVER.step(CLEAR_MIGRATION, server, Map.of(SLOTS, String.valueOf(slot)), reason);
  }

  /**
   * Creates the step that removes a node.
   *
   * @param peer a server that knows the node
   */
  static Step forget(ReachableServer peer, String id, String reason) {
    return SERVER.step(FORGET, peer, Map.of(TO_ID, id), reason);
  }

  static Step announce(ReachableServer server, Announcement announcement, String reason) {
    return SERVER.step(ANNOUNCE, server, Map.of(ANNOUNCEMENT, announcement.toString()), reason);
  }

  private static Map<String, String> targetArguments(ReachableServer other) {
    return Map.of(
        TO, other.name(),
        TO_ID, other.id(),
        HOST, other.state().address().host(),
        PORT, String.valueOf(other.state().address().port()));
  }
}
