package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.cluster.ClusterPeer.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cluster state that one server reported.
 *
 * @param version the Redis version
 * @param localAddress the IP address on which it received UPM's connection; empty if it doesn't
 *     report one
 * @param announced its {@code cluster-announce-*} settings
 * @param self its own line in {@code CLUSTER NODES}
 * @param others the other nodes that it knows
 * @param source the host that it replicates from; empty for a master
 * @param linkUp whether a replica's link to its master is up
 * @param offset its replication offset
 * @param keys the number of keys
 * @param memory the size of the dataset in bytes
 * @param serving whether {@code cluster_state} is ok, which requires all slots to have a known
 *     owner and a majority of the masters to be reachable
 */
record ClusterMemberState(
    String version,
    String localAddress,
    Announcement announced,
    ClusterPeer self,
    List<ClusterPeer> others,
    String source,
    boolean linkUp,
    long offset,
    long keys,
    long memory,
    boolean serving) {
  private static final Pattern LOCAL_ADDRESS = Pattern.compile("laddr=\\[?([^ ]*?)]?:\\d+ ");

  ClusterMemberState {
    others = List.copyOf(others);
  }

  /**
   * Parses a server's replies.
   *
   * @param info the reply to {@code INFO}
   * @param nodes the reply to {@code CLUSTER NODES}
   * @param cluster the reply to {@code CLUSTER INFO}
   * @param client the reply to {@code CLIENT INFO}, which has the connection's local address
   * @param announced its cluster settings
   */
  static ClusterMemberState of(
      RedisInfo info, String nodes, String cluster, String client, Map<String, String> announced) {
    List<ClusterPeer> all = ClusterPeer.parseAll(nodes);
    ClusterPeer self = all.stream().filter(ClusterPeer::isMyself).findFirst().orElseThrow();
    Matcher localAddress = LOCAL_ADDRESS.matcher(client);
    return new ClusterMemberState(
        info.version(),
        localAddress.find() ? localAddress.group(1) : "",
        Announcement.fromSettings(announced),
        self,
        all.stream().filter(peer -> !peer.isMyself() && !peer.isInHandshake()).toList(),
        info.get("master_host"),
        info.is("master_link_status", "up"),
        info.number(self.master().isPresent() ? "slave_repl_offset" : "master_repl_offset"),
        info.keys(),
        info.number("used_memory_dataset"),
        RedisInfo.parse(cluster).is("cluster_state", "ok"));
  }

  String id() {
    return self.id();
  }

  /**
   * The address at which other nodes can reach it. Its own line is reliable only with {@code
   * cluster-announce-ip}. Otherwise that line has the address from before its restart, until it
   * receives a MEET.
   */
  NodeAddress address() {
    return announced.hasAddress() || localAddress.isEmpty()
        ? self.at()
        : new NodeAddress(localAddress, self.at().port(), self.at().bus());
  }

  /**
   * Whether it redirects clients to its old address. A server that has no address yet detects the
   * right one.
   */
  boolean announcesStaleAddress() {
    return !self.at().host().isEmpty() && !self.at().host().equals(address().host());
  }

  /** Whether it is connected to the other server at that server's current address. */
  boolean isConnectedTo(ClusterMemberState other) {
    return peer(other.id())
        .filter(peer -> peer.connected() && peer.at().host().equals(other.address().host()))
        .isPresent();
  }

  /**
   * Whether it replicates from an old address of its master. Redis doesn't update replication when
   * it learns the new address through gossip.
   */
  boolean replicatesFromStaleAddress() {
    return !source.isEmpty()
        && self.master()
            .flatMap(this::peer)
            .filter(master -> master.connected() && !master.at().host().equals(source))
            .isPresent();
  }

  boolean hasSlots() {
    return !self.slots().isEmpty();
  }

  boolean isMaster() {
    return self.master().isEmpty();
  }

  boolean isReplicaOf(String id) {
    return self.master().filter(id::equals).isPresent();
  }

  Optional<ClusterPeer> peer(String id) {
    return others.stream().filter(peer -> peer.id().equals(id)).findFirst();
  }
}
