package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.ReplicationPosition;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One server: its rows, its place in a history, whom it follows, and who follows it. An offset
 * counts rows.
 */
final class SimulatedServer {
  static final int PORT = 6379;

  /** {@code repl-timeout}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration LONGEST_SYNC = Duration.ofSeconds(4);
  private static final Duration TURN = Duration.ofMillis(300);

  /** What the source knows of one replica. */
  private record Follower(long offset, Instant at) {}

  final String name;
  private final World world;
  private final Map<String, SimulatedServer> servers;

  /** Grows with each start. */
  int life;

  /** Empty for a master. */
  Optional<Address> upstream = Optional.of(Address.NO_SOURCE);

  final SimulatedMinReplicas need = new SimulatedMinReplicas();
  final SimulatedFiles files;
  final SimulatedUsers users;

  private String id;
  private String former = "";

  /** Up to where the former history is this one's. */
  private long shared;

  private long offset;
  private int histories;

  /** Grows whenever its replicas are sent away, as with each change of whom it follows. */
  private int links;

  /** The number of the source's links that its own is one of; none when negative. */
  private int connectedTo = -1;

  private Instant heard = Instant.EPOCH;
  private @Nullable Instant syncedAt;

  private final Map<String, Follower> followers = new HashMap<>();
  private Instant pausedUntil = Instant.EPOCH;

  /** Rows whose clients wait for replicas, by their offsets. */
  private final TreeMap<Long, Integer> clients = new TreeMap<>();

  /**
   * @param servers all there are, by name
   */
  SimulatedServer(
      String name,
      World world,
      Map<String, SimulatedServer> servers,
      SimulatedFiles files,
      SimulatedUsers users) {
    this.name = name;
    this.world = world;
    this.servers = servers;
    this.files = files;
    this.users = users;
    this.id = freshHistory();
  }

  private String freshHistory() {
    return "%s-%d".formatted(name, ++histories);
  }

  Address address() {
    return new Address(name, PORT);
  }

  String runId() {
    return "%s#%d".formatted(name, life);
  }

  boolean isMaster() {
    return upstream.isEmpty();
  }

  boolean takesWrites() {
    return world.network().runs(name) && isMaster() && !isPaused() && need.isMet();
  }

  private boolean isPaused() {
    return world.now().isBefore(pausedUntil);
  }

  RedisServerState state() {
    int silence = (int) Duration.between(heard, world.now()).toSeconds();
    return new RedisServerState(
        runId(),
        "7.0.15",
        upstream,
        connectedTo >= 0 ? silence : RedisServerState.DISCONNECTED,
        syncedAt != null,
        isLoading()
            ? new ReplicationPosition(runId(), "", 0)
            : new ReplicationPosition(id, former, offset),
        files.keys(),
        files.state(),
        need.state(),
        followers.size(),
        100,
        RedisServerState.Tls.NONE);
  }

  BitSet rows() {
    return files.rows();
  }

  boolean isLoading() {
    return files.loading();
  }

  void write(int row) {
    if (takesWrites()) {
      files.add(row);
      offset++;
      clients.put(offset, row);
      world.note("row %d is written to %s", row, name);
    }
  }

  /** {@code REPLICAOF}. */
  void follow(Address source) {
    if (upstream.filter(source::equals).isPresent()) {
      return;
    }
    upstream = Optional.of(source);
    // Those who wait for replicas are told that it is no source any more.
    clients.clear();
    disconnectReplicas();
    disconnect();
  }

  private void disconnectReplicas() {
    links++;
    followers.clear();
  }

  /** {@code REPLICAOF NO ONE}: what it writes from now on is a history of its own. */
  void lead() {
    need.none();
    pausedUntil = Instant.EPOCH;
    files.belong();
    if (isMaster()) {
      return;
    }
    upstream = Optional.empty();
    disconnect();
    former = id;
    shared = offset;
    id = freshHistory();
    disconnectReplicas();
  }

  /** {@code CLIENT PAUSE} until the successor has everything, then follows nobody. */
  boolean handOver(SimulatedServer successor) {
    if (!successor.isConnectedTo(this) || !world.network().carries(successor.name, name)) {
      return false;
    }
    successor.receive(this);
    follow(Address.NO_SOURCE);
    return true;
  }

  void unpause() {
    pausedUntil = Instant.EPOCH;
  }

  /**
   * @param forgets whether the others have all that was confirmed, so that it may lose what it took
   *     since its last snapshot; replicas are stopped in order, and write one
   */
  void crash(boolean forgets) {
    if (forgets && isMaster() && files.mayForget()) {
      forget(world.chance().below(files.size() + 1));
    }
    life++;
    files.end();
    clients.clear();
    disconnectReplicas();
    disconnect();
  }

  private void forget(int latest) {
    files.forget(latest);
    offset -= latest;
    // That snapshot is from before it was the source.
    if (offset < shared) {
      id = former;
    }
  }

  /** An append-only file has each write, and knows no place in a history, as a snapshot does. */
  void start() {
    upstream = Optional.of(Address.NO_SOURCE);
    need.reset();
    pausedUntil = Instant.EPOCH;
    former = "";
    users.start();
    if (!files.start()) {
      id = freshHistory();
      offset = 0;
    }
    work();
  }

  void loseVolume() {
    files.lose();
  }

  /** {@code FLUSHALL}, by somebody who knows that its rows don't count. */
  void flush() {
    files.empty();
    offset++;
  }

  /** Takes writes before UPM knows of it, with settings of somebody else. */
  void serve(int ownLag) {
    files.hasRead();
    lead();
    need.setByHand(ownLag);
  }

  private void disconnect() {
    connectedTo = -1;
    syncedAt = null;
  }

  /** Goes on with what it does by itself, as long as this process lives. */
  private void work() {
    int own = life;
    world.after(
        world.chance().between(Duration.ofMillis(1), TURN),
        () -> {
          if (own == life) {
            if (world.network().runs(name)) {
              turn();
            }
            work();
          }
        });
  }

  private void turn() {
    followers.entrySet().removeIf(one -> hasLeft(one.getKey(), one.getValue()));
    need.count(world.now(), followers.values().stream().map(Follower::at).toList());
    upstream
        .flatMap(this::at)
        .ifPresent(source -> {
          if (connectedTo < 0) {
            connect(source);
          } else {
            listen(source);
          }
        });
  }

  private boolean hasLeft(String replica, Follower known) {
    SimulatedServer other = Objects.requireNonNull(servers.get(replica));
    boolean follows =
        other.connectedTo == links && other.upstream.filter(address()::equals).isPresent();
    boolean told = !follows && world.network().carries(replica, name);
    return told || world.now().isAfter(known.at().plus(TIMEOUT));
  }

  private Optional<SimulatedServer> at(Address address) {
    return servers.values().stream().filter(one -> one.address().equals(address)).findFirst();
  }

  /** One that follows nobody sends those away that come for data. */
  private void connect(SimulatedServer source) {
    boolean serves = source.isMaster() || source.connectedTo >= 0 && source.syncedAt == null;
    if (!world.network().connects(name, source.name) || !serves || !source.users.letIn(users)) {
      return;
    }
    connectedTo = source.links;
    heard = world.now();
    boolean same = id.equals(source.id) && offset <= source.offset;
    boolean goesOn = id.equals(source.former) && offset <= source.shared;
    if (!same && !goesOn) {
      syncedAt = world.now().plus(world.chance().between(Duration.ZERO, LONGEST_SYNC));
      world.count("given all data");
    }
  }

  private boolean isConnectedTo(SimulatedServer source) {
    return upstream.filter(source.address()::equals).isPresent()
        && connectedTo == source.links
        && syncedAt == null
        && world.network().carries(source.name, name);
  }

  private void listen(SimulatedServer source) {
    boolean gone = connectedTo != source.links || source.isDetached();
    boolean told = world.network().connects(name, source.name);
    if (gone && told || world.now().isAfter(heard.plus(TIMEOUT))) {
      disconnect();
      return;
    }
    if (gone || !world.network().carries(source.name, name)) {
      return;
    }
    heard = world.now();
    if (syncedAt != null) {
      if (world.now().isBefore(syncedAt)) {
        return;
      }
      syncedAt = null;
      files.empty();
      disconnectReplicas();
    }
    receive(source);
  }

  private boolean isDetached() {
    return upstream.filter(Address.NO_SOURCE::equals).isPresent();
  }

  /** Gets what is new, and says so. */
  private void receive(SimulatedServer source) {
    files.take(source.files, (int) (source.offset - offset));
    if (!id.equals(source.id)) {
      disconnectReplicas();
    }
    id = source.id;
    former = source.former;
    shared = source.shared;
    offset = source.offset;
    if (world.network().carries(name, source.name)) {
      source.acknowledge(name, offset);
    }
  }

  private void acknowledge(String replica, long upTo) {
    followers.put(replica, new Follower(upTo, world.now()));
    while (!clients.isEmpty() && isConfirmed(clients.firstKey())) {
      int row = clients.pollFirstEntry().getValue();
      world.note("row %d is confirmed by %s", row, replica);
      world.writes().acknowledge(row);
    }
  }

  private boolean isConfirmed(long upTo) {
    return followers.values().stream().filter(one -> one.offset() >= upTo).count()
        >= confirmations();
  }

  /** How many replicas a client has confirm its writes. */
  private int confirmations() {
    return (servers.size() - 1) / 2;
  }

  /** Whether a write would be confirmed, if one came now. */
  boolean confirms() {
    return takesWrites()
        && servers.values().stream()
                .filter(one -> one.isConnectedTo(this) && world.network().carries(one.name, name))
                .count()
            >= confirmations();
  }

  @Override
  public String toString() {
    return "%s(%s, %d rows, %s:%d%s%s)"
        .formatted(
            name,
            !world.network().isUp(name) ? "down" : isMaster() ? "master" : "replica",
            rows().cardinality(),
            id,
            offset,
            upstream.map(one -> " <- " + one.host()).orElseGet(need::toString),
            connectedTo >= 0 ? " linked" : "");
  }
}
