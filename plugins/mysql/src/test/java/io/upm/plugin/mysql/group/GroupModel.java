package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.Settings;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.group.GroupState.View;
import io.upm.plugin.mysql.group.MysqlGroupReplicationSpec.Member;
import io.upm.plugin.mysql.replication.ConvertedUnit;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.SecretRef;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Service;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A minimal model of servers and groups. A group commits what a majority of its members receives,
 * and expels silent members. A restarted server is in no group.
 */
final class GroupModel {
  static final Instant NOW = Instant.parse("2026-03-04T05:06:07Z");

  final Map<String, Server> servers = new LinkedHashMap<>();
  final List<Team> teams = new ArrayList<>();
  MysqlGroupReplicationSpec spec;
  Instant now = NOW;
  Memory memory = Memory.EMPTY;

  /** The scheduled events that the agents report. */
  Map<String, ReportedEvents> events = Map.of();

  List<ConvertedUnit> converted = List.of();

  long written;

  GroupModel(String... names) {
    this.spec = spec(List.of(names));
    for (String name : names) {
      servers.put(name, new Server(name));
    }
  }

  static MysqlGroupReplicationSpec spec(List<String> names) {
    return new MysqlGroupReplicationSpec(
        new SecretRef("secret", "replication", "replication"),
        Optional.empty(),
        names.stream().map(name -> new Member(name, name + ".db", 3306)).toList(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new Service("ClusterIP"));
  }

  void prefer(String name) {
    spec = with(Optional.of(name), Optional.empty(), Optional.empty());
  }

  void relieve(String name) {
    spec = with(spec.primary(), Optional.of(name), Optional.empty());
  }

  void promote(String name, long epoch) {
    spec = with(spec.primary(), Optional.empty(), Optional.of(new Promotion(name, epoch, true)));
  }

  /** Requests a switchover as {@code upm switchover} does, and keeps the preferred primary. */
  void demand(String name) {
    spec =
        with(
            spec.primary(),
            Optional.empty(),
            Optional.of(new Promotion(name, memory.epoch(), false)));
  }

  private MysqlGroupReplicationSpec with(
      Optional<String> primary, Optional<String> relieve, Optional<Promotion> promotion) {
    return new MysqlGroupReplicationSpec(
        spec.secret(),
        spec.aesSecret(),
        spec.member(),
        primary,
        relieve,
        promotion,
        spec.service());
  }

  /** A group, with its members in the order in which they joined. */
  static final class Team {
    final long origin;
    long number = 1;
    final List<Server> members = new ArrayList<>();
    @Nullable Server primary;

    Team(long origin) {
      this.origin = origin;
    }

    /** Returns the first member with the lowest version, which is what an election chooses. */
    Server oldest() {
      return members.stream().min(Comparator.comparing(one -> one.version)).orElseThrow();
    }

    boolean commits() {
      return 2 * members.stream().filter(one -> one.team == this).count() > members.size();
    }
  }

  static String uuid(String server) {
    return "%08x-0000-0000-0000-000000000000".formatted(server.hashCode());
  }

  Server server(String name) {
    return Objects.requireNonNull(servers.get(name), name);
  }

  GroupObservation observe() {
    var readings = new LinkedHashMap<String, Reading<GroupMemberState>>();
    for (Member member : spec.member()) {
      Server server = server(member.name());
      readings.put(
          server.name,
          server.up && server.reachable
              ? Reading.of(server.state(), now)
              : Reading.unknown(now, "the server does not accept connections"));
    }
    return new GroupObservation(now, readings, events, converted);
  }

  GroupSituation situation() {
    return new GroupSituation(spec, observe(), memory);
  }

  Decision decide() {
    return GroupDecide.decide(situation());
  }

  /** Decides and applies the decisions, until there is nothing to do or something to wait for. */
  Decision settle() {
    for (int round = 0; round < 200; round++) {
      expel();
      Decision decision = decide();
      if (decision instanceof Decision.Nothing) {
        return decision;
      }
      if (decision instanceof Decision.WaitFor && round > 100) {
        return decision;
      }
      apply(decision);
      now = now.plusSeconds(5);
    }
    throw new AssertionError("not settled: " + decide() + "\n" + this);
  }

  void apply(Decision decision) {
    switch (decision) {
      case Decision.Perform perform -> apply(perform.step());
      case Decision.Remember remember -> memory = remember.memory();
      case Decision.Nothing nothing -> {}
      case Decision.WaitFor wait -> {}
      case Decision.Call call -> throw new AssertionError(call);
    }
  }

  private void apply(Step step) {
    Server server = server(step.node());
    if (!server.up || !server.uuid.equals(step.argument(GroupSteps.SERVER.argument()))) {
      return;
    }
    switch (step.kind()) {
      case GroupSteps.BOOTSTRAP -> found(server);
      case GroupSteps.JOIN -> join(server);
      case GroupSteps.FORCE_MEMBERS -> {
        Team team = server.team;
        if (team != null) {
          team.members.removeIf(one -> one.team != team);
          team.number++;
          expel();
          if (!team.members.contains(team.primary)) {
            team.primary = server;
          }
        }
      }
      case GroupSteps.LEAVE -> {
        server.team = null;
        server.failed = false;
      }
      case GroupSteps.SET_PRIMARY -> {
        if (server.team != null && server.team.commits()) {
          if (server.version.compareTo(server.team.oldest().version) > 0) {
            throw new AssertionError(server + " doesn't have the lowest version\n" + this);
          }
          server.team.primary = server;
        }
      }
      case GroupSteps.CLEAR_BOOTSTRAP_FLAG -> server.armed = false;
      default -> throw new AssertionError(step);
    }
  }

  private void found(Server server) {
    var team = new Team(teams.size() + 1);
    team.members.add(server);
    team.primary = server;
    server.team = team;
    teams.add(team);
  }

  private void join(Server server) {
    Optional<Team> team = teams.stream().filter(Team::commits).reduce((one, other) -> other);
    if (team.isEmpty() || team.get().members.contains(server)) {
      return;
    }
    if (server.version.compareTo(team.get().oldest().version) < 0) {
      return;
    }
    Server donor = Objects.requireNonNull(team.get().primary);
    if (!donor.executed.contains(server.executed)) {
      throw new AssertionError(server + " has more than its group\n" + this);
    }
    server.failed = false;
    server.executed = donor.executed;
    server.team = team.get();
    team.get().members.add(server);
    team.get().number++;
  }

  /** Each group with a majority expels the members that left, and elects a primary if necessary. */
  void expel() {
    for (Team team : teams) {
      if (team.commits() && team.members.removeIf(one -> one.team != team)) {
        team.number++;
        if (!team.members.contains(team.primary)) {
          team.primary = team.oldest();
        }
      }
    }
  }

  /** A client writes; returns whether that was acknowledged. */
  boolean write() {
    for (Team team : teams) {
      Server primary = team.primary;
      if (team.commits() && primary != null && primary.team == team) {
        written++;
        GtidSet more = GtidSet.parse("%s:%d".formatted(uuid("group"), written));
        team.members.stream()
            .filter(one -> one.team == team)
            .forEach(one -> one.executed = one.executed.plus(more));
        return true;
      }
    }
    return false;
  }

  /** Returns the groups that can commit now. */
  List<Team> living() {
    return teams.stream().filter(team -> !team.members.isEmpty() && team.commits()).toList();
  }

  @Override
  public String toString() {
    return "memory " + memory + "\n" + servers.values();
  }

  static final class Server {
    final String name;
    String uuid;
    EngineVersion version = EngineVersion.parse("8.4.5");
    boolean up = true;
    boolean reachable = true;
    boolean armed;
    boolean failed;
    boolean closed;
    long lag;
    GtidSet executed = GtidSet.EMPTY;
    @Nullable Team team;

    Server(String name) {
      this.name = name;
      this.uuid = uuid(name);
    }

    void stop() {
      up = false;
      team = null;
      failed = false;
    }

    GroupMemberState state() {
      boolean primary = team != null && team.primary == this && team.commits();
      return new GroupMemberState(
          new MysqlServerState(
              new MysqlServerState.Identity(uuid, version.toString(), true, true, true),
              !primary || closed,
              !primary || closed,
              new MysqlServerState.Gtids(executed, GtidSet.EMPTY),
              Optional.empty(),
              0,
              MysqlServerState.SemiSync.NONE),
          new GroupState(
              true,
              new Settings(uuid("group"), name + ".db:33061", armed),
              Optional.ofNullable(team)
                  .map(one -> new View(String.valueOf(one.origin), one.number)),
              peers(),
              GtidSet.EMPTY,
              OptionalLong.of(lag)));
    }

    private List<Peer> peers() {
      if (team == null) {
        return failed ? List.of(peer(this, State.ERROR)) : List.of();
      }
      Team own = team;
      return own.members.stream()
          .map(one -> peer(one, one.team == own ? State.ONLINE : State.UNREACHABLE))
          .toList();
    }

    private static Peer peer(Server server, State state) {
      boolean primary = server.team != null && server.team.primary == server;
      return new Peer(
          server.uuid, server.name + ".db", 3306, state, primary, Optional.of(server.version));
    }

    @Override
    public String toString() {
      return "%s(%s%s%s %s %s)"
          .formatted(
              name,
              up ? "" : "down ",
              reachable ? "" : "unseen ",
              failed ? "failed" : "",
              team == null ? "out" : "in " + team.origin + "/" + names(team),
              executed);
    }

    private static TreeSet<String> names(Team team) {
      var names = new TreeSet<String>();
      team.members.forEach(one -> names.add(one.name));
      return names;
    }
  }
}
