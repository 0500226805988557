package io.upm.plugin.redis.cluster;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One line of {@code CLUSTER NODES}: a server's view of another node or of itself.
 *
 * @param id the node ID, which lasts as long as {@code nodes.conf}
 * @param at the address at which other nodes reach it
 * @param flags such as {@code myself}, {@code fail} and {@code handshake}
 * @param master the node ID of its master; empty for a master
 * @param epoch the config epoch; if two nodes claim a slot, the higher epoch wins
 * @param connected whether the link is up and the node is not flagged as failing. Redis reports a
 *     link to an abandoned address as connected until the kernel times out after two minutes.
 * @param slots the slots that it owns
 * @param migrating the slots that it is migrating, with the target's node ID
 * @param importing the slots that it is importing, with the owner's node ID
 */
record ClusterPeer(
    String id,
    NodeAddress at,
    Set<String> flags,
    Optional<String> master,
    long epoch,
    boolean connected,
    Slots slots,
    Map<Integer, String> migrating,
    Map<Integer, String> importing) {
  private static final String MYSELF = "myself";
  private static final Set<String> FAILURE_FLAGS = Set.of("fail?", "fail");
  private static final int FIXED_FIELDS = 8;

  /**
   * A node's address.
   *
   * @param host an IP address, because nodes accept no hostnames from each other
   * @param port the client port
   * @param bus the cluster bus port
   */
  record NodeAddress(String host, int port, int bus) {}

  ClusterPeer {
    flags = Set.copyOf(flags);
    migrating = Map.copyOf(migrating);
    importing = Map.copyOf(importing);
  }

  static List<ClusterPeer> parseAll(String text) {
    return text.lines().filter(line -> !line.isBlank()).map(ClusterPeer::parse).toList();
  }

  private static ClusterPeer parse(String line) {
    String[] fields = line.strip().split(" ", -1);
    var migrating = new HashMap<Integer, String>();
    var importing = new HashMap<Integer, String>();
    Slots slots = Slots.NONE;
    for (int at = FIXED_FIELDS; at < fields.length; at++) {
      String field = fields[at];
      if (!field.startsWith("[")) {
        slots = slots.plus(Slots.parse(field));
        continue;
      }
      // [93->-ID] or [93-<-ID]
      int dash = field.indexOf('-');
      boolean outgoing = field.charAt(dash + 1) == '>';
      (outgoing ? migrating : importing)
          .put(
              Integer.parseInt(field.substring(1, dash)),
              field.substring(dash + 3, field.length() - 1));
    }
    Set<String> flags = Set.of(fields[2].split(",", -1));
    // A Valkey replica copies its master's marks, and may keep stale ones. They can't be cleared,
    // and count only once it is promoted.
    if (flags.contains("slave")) {
      migrating.clear();
      importing.clear();
    }
    return new ClusterPeer(
        fields[0],
        address(fields[1]),
        flags,
        fields[3].equals("-") ? Optional.empty() : Optional.of(fields[3]),
        Long.parseLong(fields[6]),
        fields[7].equals("connected") && Collections.disjoint(flags, FAILURE_FLAGS),
        slots,
        migrating,
        importing);
  }

  /**
   * Parses an address such as {@code 10.0.0.7:6379@16379,db-0.example}. A server that has not
   * joined a cluster has no host.
   */
  private static NodeAddress address(String text) {
    String address = text.split(",", 2)[0];
    int bus = address.indexOf('@');
    int port = address.lastIndexOf(':', bus);
    return new NodeAddress(
        address.substring(0, port),
        Integer.parseInt(address.substring(port + 1, bus)),
        Integer.parseInt(address.substring(bus + 1)));
  }

  boolean isMyself() {
    return flags.contains(MYSELF);
  }

  /** Whether the handshake is still in progress, so that the node ID is provisional. */
  boolean isInHandshake() {
    return flags.contains("handshake");
  }

  /** Whether the cluster agrees that the node has failed, or its address is unknown. */
  boolean hasFailed() {
    return flags.contains("fail") || flags.contains("noaddr");
  }
}
