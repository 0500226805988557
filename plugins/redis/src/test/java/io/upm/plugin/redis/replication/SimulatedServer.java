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
 * Simulates one server: its rows, its replication ID and offset, its source and its replicas.
 * Offsets count rows.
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

  /** Increases with each start. */
  int life;

  /** Empty for a master. */
  Optional<Address> upstream = Optional.of(Address.NO_SOURCE);

  final SimulatedMinReplicas need = new SimulatedMinReplicas();
  final SimulatedFiles files;
  final SimulatedUsers users;

  private String id;
  private String former = "";

  /** The offset up to which the previous replication ID is valid. */
  private long shared;

  private long offset;
  private int histories;

  /** Increases whenever the server disconnects its replicas, as on each change of its source. */
  private int links;

  /** The source's {@link #links} value when this replica connected, or negative if disconnected. */
  private int connectedTo = -1;

  private Instant heard = Instant.EPOCH;
  private @Nullable Instant syncedAt;

  private final Map<String, Follower> followers = new HashMap<>();

  /** A hold stops the writes of clients and of the source alike. */
  boolean holdsWrites;

  /** Rows whose clients wait for replicas, by their offsets. */
  private final TreeMap<Long, Integer> clients = new TreeMap<>();

  /**
   * @param servers all servers, by name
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
    return world.network().runs(name) && isMaster() && !holdsWrites && need.isMet();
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
        RedisServerState.Tls.NONE,
        new RedisServerState.Hold(holdsWrites, 0));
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
    // Clients that are blocked in WAIT get an error, as the server is no longer a source.
    clients.clear();
    disconnectReplicas();
    disconnect();
  }

  private void disconnectReplicas() {
    links++;
    followers.clear();
  }

  /** Simulates {@code REPLICAOF NO ONE}, which starts a new replication ID. */
  void lead() {
    need.none();
    holdsWrites = false;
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

  /**
   * Pauses clients ({@code CLIENT PAUSE}) until the successor has caught up, then turns read-only.
   */
  boolean handOver(SimulatedServer successor) {
    if (!successor.isConnectedTo(this) || !world.network().carries(successor.name, name)) {
      return false;
    }
    successor.receive(this);
    follow(Address.NO_SOURCE);
    holdsWrites = true;
    successor.holdsWrites = true;
    return true;
  }

  /**
   * @param forgets whether the server may lose the writes since its last snapshot, because the
   *     others have all confirmed writes; replicas shut down cleanly, and write a snapshot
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
    // That snapshot predates the server's promotion.
    if (offset < shared) {
      id = former;
    }
  }

  /** An AOF has every write, but unlike a snapshot it has no replication offset. */
  void start() {
    upstream = Optional.of(Address.NO_SOURCE);
    need.reset();
    holdsWrites = false;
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

  /** Simulates {@code FLUSHALL} by a user who knows that this server's rows can be discarded. */
  void flush() {
    files.empty();
    offset++;
  }

  /** Makes the server a source with manual settings, before UPM manages it. */
  void serve(int ownLag) {
    files.hasRead();
    lead();
    need.setByHand(ownLag);
  }

  private void disconnect() {
    connectedTo = -1;
    syncedAt = null;
  }

  /** Schedules the server's background work, for as long as this process lives. */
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

  /** A replica that is not connected to a source refuses sync requests. */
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

  /** Receives the new rows, and acknowledges them. */
  private void receive(SimulatedServer source) {
    if (holdsWrites) {
      return;
    }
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

  /** Returns the number of replicas that a client waits for. */
  private int confirmations() {
    return (servers.size() - 1) / 2;
  }

  /** Whether a write would be confirmed now. */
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
