package io.upm.plugin.zookeeper.simulation;

import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Models ZooKeeper's elections and commits, as far as membership changes affect them. A commit
 * reaches all followers at once, or none. Unlike in ZooKeeper, a voter without data votes, so the
 * topology alone must prevent that.
 */
final class SimulatedQuorum {
  /** How long a leader without a quorum still reports itself as the leader. */
  private static final Duration LINGERS = Duration.ofSeconds(10);

  /** A unit: its volume, and its process. */
  static final class Box {
    final String name;
    final int id;
    ZookeeperVolumeState note = ZookeeperVolumeState.unassigned(ZookeeperVolumeState.Status.EMPTY);
    Membership members = new Membership(new TreeMap<>(), 0);
    BitSet rows = new BitSet();
    long zxid;
    boolean scheduled;
    @Nullable Box leader;
    Instant heard = Instant.MIN;

    Box(int ordinal) {
      name = "zk-" + ordinal;
      id = ordinal + 1;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean leads() {
      return leader == this;
    }

    String mode() {
      return leads()
          ? "leader"
          : members.contains(id) && !members.isVoter(id) ? "observer" : "follower";
    }

    void wipe(ZookeeperVolumeState next) {
      note = next;
      rows = new BitSet();
      zxid = 0;
      leader = null;
    }
  }

  final List<Box> boxes = IntStream.range(0, 5).mapToObj(Box::new).toList();
  private final World world;
  private final Map<String, BitSet> promised = new HashMap<>();
  private final List<String> founded = new ArrayList<>();
  private long epoch;
  private Optional<String> broken = Optional.empty();

  SimulatedQuorum(World world) {
    this.world = world;
  }

  Optional<String> broken() {
    return broken;
  }

  void breaks(String rule) {
    broken = Optional.of(rule);
  }

  boolean runs(Box box) {
    return box.scheduled
        && box.note.status() == ZookeeperVolumeState.Status.MEMBER
        && world.network().isUp(box.name);
  }

  void tick() {
    for (Box box : boxes) {
      Box leader = box.leader;
      if (leader != null
          && (box.leads() ? hasMajority(box, box.members) : leader.leads() && meet(box, leader))) {
        box.heard = world.now();
      } else if (!runs(box)
          || (leader != null && !leader.leads())
          || box.heard.plus(LINGERS).isBefore(world.now())) {
        box.leader = null;
      }
    }
    boxes.stream()
        .filter(box -> box.leader == null && runs(box) && world.chance().oneIn(3))
        .forEach(this::lookForLeader);
  }

  private void lookForLeader(Box box) {
    // The server with the higher id connects, and authenticates only to servers that it lists.
    List<Box> met =
        boxes.stream()
            .filter(
                other -> meet(box, other) && (other.id <= box.id || other.members.contains(box.id)))
            .toList();
    met.stream()
        .filter(other -> other.members.version() > box.members.version())
        .forEach(other -> box.members = newer(box.members, other.members));
    Optional<Box> leader =
        met.stream()
            .filter(other -> other.leads() && hasMajority(other, other.members))
            .findFirst();
    if (leader.isPresent()) {
      follow(box, leader.get());
      return;
    }
    List<Box> votes =
        met.stream()
            .filter(other ->
                other.leader == null && other.members.isVoter(other.id) && other.zxid <= box.zxid)
            .toList();
    if (box.members.isVoter(box.id) && isMajority(votes, box.members)) {
      elect(box, votes);
    }
  }

  private static Membership newer(Membership one, Membership other) {
    return other.version() > one.version() ? other : one;
  }

  private void elect(Box box, List<Box> votes) {
    world.note("%s leads %s", box.name, box.members.servers().keySet());
    String ensemble = box.note.ensemble();
    if (!founded.contains(ensemble)) {
      founded.add(ensemble);
    }
    var missing = (BitSet) promised.computeIfAbsent(ensemble, _ -> new BitSet()).clone();
    missing.andNot(box.rows);
    if (!missing.isEmpty()) {
      breaks("%s leads without the acknowledged %s".formatted(box.name, missing));
    }
    box.zxid = ++epoch << 32;
    if (box.members.version() == 0) {
      box.members = new Membership(box.members.servers(), box.zxid);
    }
    votes.forEach(voter -> follow(voter, box));
  }

  private void follow(Box box, Box leader) {
    box.leader = leader;
    box.heard = world.now();
    box.rows = (BitSet) leader.rows.clone();
    box.zxid = leader.zxid;
    box.members = leader.members;
  }

  void write(Box at, int row) {
    Box leader = at.leader;
    if (leader == null
        || !leader.leads()
        || !meet(at, leader)
        || !hasMajority(leader, leader.members)) {
      return;
    }
    leader.rows.set(row);
    commit(leader);
    promised.computeIfAbsent(leader.note.ensemble(), _ -> new BitSet()).set(row);
    world.writes().acknowledge(row);
    if (!founded.getLast().equals(leader.note.ensemble())) {
      breaks(leader.name + " takes writes for an ensemble that another has replaced");
    }
  }

  /** Changes the membership, and returns whether that succeeded. */
  boolean reconfigure(Box leader, SortedMap<Integer, String> servers) {
    var next = new Membership(servers, leader.zxid + 1);
    if (!leader.leads() || !hasMajority(leader, leader.members) || !hasMajority(leader, next)) {
      return false;
    }
    leader.members = next;
    commit(leader);
    if (!next.isVoter(leader.id)) {
      leader.leader = null;
    }
    return true;
  }

  private void commit(Box leader) {
    List<Box> followers = followers(leader);
    leader.zxid++;
    followers.forEach(follower -> follow(follower, leader));
  }

  private boolean hasMajority(Box leader, Membership members) {
    return isMajority(
        followers(leader).stream().filter(box -> !box.mode().equals("observer")).toList(), members);
  }

  /** A follower that has missed a commit must look for the leader again. */
  private List<Box> followers(Box leader) {
    boxes.stream()
        .filter(box -> leader.equals(box.leader) && box.zxid < leader.zxid && meet(box, leader))
        .forEach(box -> box.leader = null);
    return boxes.stream().filter(box -> leader.equals(box.leader) && meet(box, leader)).toList();
  }

  private static boolean isMajority(List<Box> some, Membership members) {
    return some.stream().filter(box -> members.isVoter(box.id)).count()
        > members.servers().keySet().stream().filter(members::isVoter).count() / 2;
  }

  private boolean meet(Box one, Box other) {
    return runs(one)
        && runs(other)
        && one.note.ensemble().equals(other.note.ensemble())
        && world.network().connects(one.name, other.name);
  }
}
