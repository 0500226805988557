package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.cluster.ClusterPeer.NodeAddress;
import io.upm.plugin.redis.engine.FailoverBeforeStart;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Models the Redis Cluster bus, as far as decisions depend on it. Servers accept the claim with the
 * higher epoch, delete the keys of slots that they lose, and gossip about their peers. A server
 * that restarts at a new address keeps reporting its old one, which another server then gets.
 */
class Bus {
  /** What a server knows of another. */
  record View(int address, Optional<String> master, long epoch, Slots slots) {}

  /** A server. Its cluster state and its keys survive a restart. */
  static final class Server {
    final String name;
    String id;
    boolean up = true;
    int address;

    /** The address that the server believes it has, or negative if it doesn't know. */
    int own = UNKNOWN;

    /** The address from which it replicates. */
    int source = UNKNOWN;

    Optional<String> master = Optional.empty();
    boolean fed;
    long epoch;
    Slots slots = Slots.NONE;
    final Map<Integer, String> leaving = new TreeMap<>();
    final Map<Integer, String> coming = new TreeMap<>();
    final Map<String, View> peers = new TreeMap<>();
    final Set<String> banned = new HashSet<>();
    final Map<Integer, Set<String>> keys = new TreeMap<>();
    Announcement announced = OWN;

    Server(String name, String id, int address) {
      this.name = name;
      this.id = id;
      this.address = address;
    }

    View view() {
      return new View(address, master, epoch, slots);
    }

    int count() {
      return keys.values().stream().mapToInt(Set::size).sum();
    }

    @Override
    public String toString() {
      return "%s(%s%s %s e%d %s >%s <%s)"
          .formatted(
              name, id, up ? "" : " down", master.orElse("master"), epoch, slots, leaving, coming);
    }
  }

  final Set<ClusterMutant> former = EnumSet.noneOf(ClusterMutant.class);

  /** The announce settings of a server on which none were set. */
  static final Announcement OWN =
      new Announcement(
          Announcement.NAMES.stream()
              .collect(Collectors.toMap(name -> name, name -> name.endsWith("port") ? "0" : "")));

  static final int UNKNOWN = -1;

  final Map<String, Server> servers = new LinkedHashMap<>();
  final Set<String> written = new TreeSet<>();

  /** The steps that sent something to a foreign server. */
  final List<String> givenAway = new ArrayList<>();

  private int ids;
  private int addresses;

  Server fresh(String name) {
    return new Server(name, "id" + ids++, addresses++);
  }

  Server server(String name) {
    return Optional.ofNullable(servers.get(name)).orElseThrow();
  }

  static Optional<View> view(Server of, String id) {
    return Optional.ofNullable(of.peers.get(id));
  }

  /** A replica that hasn't connected to its master since its restart can't be promoted. */
  void restart(Server server, boolean elsewhere) {
    server.up = true;
    server.fed = false;
    server.announced = OWN;
    if (elsewhere) {
      server.address = addresses++;
    }
  }

  /** Kills a server without an AOF. Its agent restarts it before the others detect the failure. */
  void restartWithoutKeys(Server server) {
    server.up = false;
    servers.values().stream()
        .filter(one -> !former.contains(ClusterMutant.STARTS_A_KILLED_SOURCE_AT_ONCE))
        .filter(one -> one.up && one.master.filter(server.id::equals).isPresent())
        .filter(one -> FailoverBeforeStart.hasNewerData(info(one), Optional.empty(), Instant.EPOCH))
        .findFirst()
        .ifPresent(heir -> takeOver(heir, server.slots));
    restart(server, false);
    server.keys.clear();
  }

  private static RedisInfo info(Server replica) {
    return RedisInfo.parse(
        "role:slave\nmaster_link_down_since_seconds:%d\ndb0:keys=%d,expires=0"
            .formatted(replica.fed ? 0 : -1, replica.count()));
  }

  void loseVolume(Server server) {
    servers.put(server.name, fresh(server.name));
  }

  Optional<Server> withId(String id) {
    return servers.values().stream().filter(one -> one.id.equals(id)).findFirst();
  }

  boolean reaches(Server from, String id) {
    return withId(id)
        .filter(to -> from.up && to.up)
        .filter(to -> view(from, id).filter(view -> view.address() == to.address).isPresent())
        .isPresent();
  }

  /** Each server exchanges its state with every peer that it can reach. */
  void gossip() {
    for (Server from : List.copyOf(servers.values())) {
      for (String id : List.copyOf(from.peers.keySet())) {
        if (reaches(from, id)) {
          Server to = withId(id).orElseThrow();
          tell(to, from);
          if (to.peers.containsKey(from.id)) {
            tell(from, to);
          }
        }
      }
    }
  }

  /**
   * A message reveals its sender's address, and a replica follows its master to a new address. An
   * address learned from a third server doesn't affect replication.
   */
  private void tell(Server from, Server to) {
    to.own = to.own == UNKNOWN ? to.address : to.own;
    if (view(to, from.id).filter(view -> view.address() != from.address).isPresent()
        && to.master.filter(from.id::equals).isPresent()) {
      to.source = from.address;
    }
    to.peers.put(from.id, from.view());
    from.peers.forEach((id, view) -> {
      boolean known = to.peers.containsKey(id);
      if (id.equals(to.id) || to.banned.contains(id)) {
        return;
      }
      if (!known && reaches(from, id)) {
        to.peers.put(id, new View(view.address(), view.master(), 0, Slots.NONE));
      } else if (known && !reaches(to, id) && reaches(from, id)) {
        View old = view(to, id).orElseThrow();
        to.peers.put(id, new View(view.address(), old.master(), old.epoch(), old.slots()));
      }
    });
    to.peers.replaceAll((id, view) ->
        id.equals(from.id) || view.epoch() >= from.epoch
            ? view
            : new View(
                view.address(), view.master(), view.epoch(), view.slots().minus(from.slots)));
    if (from.master.isEmpty() && from.epoch > to.epoch) {
      Slots lost = to.slots.and(from.slots);
      lost =
          lost.minus(
              to.coming.keySet().stream()
                  .map(slot -> Slots.range(slot, slot))
                  .reduce(Slots.NONE, Slots::plus));
      lost.stream().forEach(to.keys::remove);
      to.slots = to.slots.minus(lost);
      if (!lost.isEmpty() && to.slots.isEmpty() && from.slots.equals(lost)) {
        follow(to, from.id);
      }
    }
  }

  void follow(Server server, String master) {
    server.master = Optional.of(master);
    server.source = view(server, master).map(View::address).orElse(UNKNOWN);
    server.slots = Slots.NONE;
    server.fed = false;
    server.leaving.clear();
    server.coming.clear();
  }

  /** Copies each master's keys to its replicas. */
  void replicate() {
    for (Server server : servers.values()) {
      server
          .master
          .filter(id -> reaches(server, id))
          .flatMap(this::withId)
          .filter(master -> master.master.isEmpty() && master.address == server.source)
          .ifPresent(master -> {
            server.keys.clear();
            master.keys.forEach((slot, keys) -> server.keys.put(slot, new TreeSet<>(keys)));
            server.fed = true;
            server.epoch = master.epoch;
          });
    }
  }

  /** Promotes a replica of a failed master, if a majority of the masters is up. */
  boolean elect() {
    long masters = servers.values().stream().filter(one -> !one.slots.isEmpty()).count();
    long voters = servers.values().stream().filter(one -> one.up && !one.slots.isEmpty()).count();
    for (Server replica : servers.values()) {
      Optional<Server> old = replica.master.flatMap(this::withId);
      boolean gone = old.isEmpty() || !old.get().up;
      Slots slots = old.map(one -> one.slots).orElse(claimed(replica));
      if (replica.up && replica.fed && gone && !slots.isEmpty() && voters > masters / 2) {
        takeOver(replica, slots);
        return true;
      }
    }
    return false;
  }

  private void takeOver(Server replica, Slots slots) {
    replica.master = Optional.empty();
    replica.slots = slots;
    replica.epoch = greatestEpoch() + 1;
  }

  private static Slots claimed(Server replica) {
    return replica.master.flatMap(id -> view(replica, id)).map(View::slots).orElse(Slots.NONE);
  }

  long greatestEpoch() {
    return servers.values().stream().mapToLong(one -> one.epoch).max().orElse(0);
  }

  /** Returns the owner of a slot, as a client would find it. */
  Optional<Server> owner(int slot) {
    return servers.values().stream()
        .filter(one -> one.master.isEmpty() && one.slots.contains(slot))
        .max((a, b) -> Long.compare(a.epoch, b.epoch));
  }

  /** Writes a key, which reaches all replicas. */
  void write(int slot, String key) {
    Optional<Server> owner = owner(slot).filter(one -> one.up);
    boolean has =
        owner.filter(one -> one.keys.getOrDefault(slot, Set.of()).contains(key)).isPresent();
    owner
        .flatMap(one ->
            one.leaving.containsKey(slot) && !has
                ? Optional.ofNullable(one.leaving.get(slot))
                    .flatMap(this::withId)
                    .filter(next -> next.up)
                : Optional.of(one))
        .ifPresent(one -> {
          one.keys.computeIfAbsent(slot, at -> new TreeSet<>()).add(key);
          written.add(slot + ":" + key);
          replicate();
        });
  }

  static String host(int address) {
    return address == UNKNOWN ? "" : "10.0.0." + address;
  }

  /** Returns a server's announced host, or else the address that {@code from} has for it. */
  private String host(Server from, String id, View view) {
    Optional<Server> of = withId(id).filter(one -> one == from || reaches(from, id));
    return of.map(one -> one.announced.settings().getOrDefault("cluster-announce-ip", ""))
        .filter(chosen -> !chosen.isEmpty())
        .orElseGet(() -> host(id.equals(from.id) ? from.own : view.address()));
  }

  private ClusterPeer peer(Server from, String id, View view, boolean self) {
    Set<String> flags = new HashSet<>(Set.of(view.master().isEmpty() ? "master" : "slave"));
    if (self) {
      flags.add("myself");
    } else if (!reaches(from, id)) {
      flags.add("fail");
    }
    return new ClusterPeer(
        id,
        new NodeAddress(host(from, id, view), 6379, 16379),
        flags,
        view.master(),
        view.epoch(),
        self || reaches(from, id),
        view.slots(),
        self ? from.leaving : Map.of(),
        self ? from.coming : Map.of());
  }

  Reading<ClusterMemberState> read(Server server, Instant now) {
    if (!server.up) {
      return Reading.unknown(now, "connection refused");
    }
    var others = new ArrayList<ClusterPeer>();
    server.peers.forEach((id, view) -> others.add(peer(server, id, view, false)));
    ClusterPeer self = peer(server, server.id, server.view(), true);
    boolean linked =
        server.fed
            && server
                .master
                .filter(id -> reaches(server, id))
                .flatMap(this::withId)
                .filter(master -> master.address == server.source)
                .isPresent();
    return Reading.of(
        new ClusterMemberState(
            "7.0.15",
            former.contains(ClusterMutant.BELIEVES_WHERE_A_SERVER_SAYS_IT_IS)
                ? ""
                : host(server.address),
            server.announced,
            self,
            others,
            server.master.isPresent() ? host(server.source) : "",
            linked,
            0,
            server.count(),
            server.count() * 1000L,
            true),
        now);
  }

  /** Returns the keys that clients can read. */
  Set<String> found() {
    var found = new TreeSet<String>();
    for (Server server : servers.values()) {
      if (server.master.isEmpty()) {
        server.keys.forEach((slot, keys) -> {
          if (owner(slot).filter(server::equals).isPresent()) {
            keys.forEach(key -> found.add(slot + ":" + key));
          }
        });
      }
    }
    return found;
  }

  Collection<Integer> slotCounts() {
    return servers.values().stream()
        .filter(one -> !one.slots.isEmpty())
        .map(one -> one.slots.count())
        .toList();
  }
}
