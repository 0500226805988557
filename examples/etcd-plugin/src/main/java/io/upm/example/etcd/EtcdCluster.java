package io.upm.example.etcd;

import module java.base;

import io.upm.example.etcd.EtcdApi.Member;
import io.upm.example.etcd.EtcdApi.Members;
import io.upm.example.etcd.EtcdApi.State;
import io.upm.plugin.kit.quorum.*;
import io.upm.plugin.kit.quorum.Seat.Presence;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.spi.Problem;
import io.upm.spi.topology.*;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyDescriptor.Column;

/**
 * Manages the membership and the leadership of an etcd cluster.
 *
 * <p>It observes all servers, finds the leader of the recorded cluster, and lets the kit's {@link
 * Roster} choose the next change. It changes one member at a time, and never in a way that would
 * lose the quorum.
 */
final class EtcdCluster implements TopologyManager<EtcdClusterSpec, EtcdCluster.Observation> {
  static final String KIND = "EtcdCluster";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final TopologyDescriptor<EtcdClusterSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          KIND,
          "etcdclusters",
          "etcd",
          EtcdClusterSpec.class,
          "upm.example/etcd",
          List.of("Leader", "Follower", "Learner"),
          List.of(new Column("LEADER", ".status.source")));
  private static final String CLUSTER = "cluster";

  /** A server that answered. The member list is read only from a leader. */
  record ReachableMember(State state, Optional<Members> members) {}

  /** The state of all servers at one time. Decisions use nothing else from the servers. */
  record Observation(Instant at, Map<String, Reading<ReachableMember>> servers) {
    Optional<State> state(String name) {
      return Optional.ofNullable(servers.get(name))
          .flatMap(Reading::value)
          .map(ReachableMember::state);
    }

    /** Returns the states of the reachable servers by member id. */
    Map<String, State> byId() {
      return servers.values().stream()
          .flatMap(reading -> reading.value().stream())
          .map(ReachableMember::state)
          .collect(Collectors.toMap(State::id, Function.identity(), (one, other) -> one));
    }
  }

  /** The leader of the cluster that UPM manages, with its member list. */
  private record ClusterLeader(String name, State state, List<Member> members) {
    boolean has(State other) {
      return other.cluster().equals(state.cluster())
          && members.stream().anyMatch(one -> one.id().equals(other.id()));
    }

    String idAt(String peerUrl) {
      return members.stream()
          .filter(one -> one.peerUrl().equals(peerUrl))
          .findFirst()
          .orElseThrow()
          .id();
    }
  }

  @Override
  public TopologyDescriptor<EtcdClusterSpec> descriptor() {
    return DESCRIPTOR;
  }

  /** The annotations of the spec record do all validation. */
  @Override
  public List<Problem> validate(EtcdClusterSpec spec) {
    return List.of();
  }

  @Override
  public Observation observe(EtcdClusterSpec spec, Nodes nodes) {
    return new Observation(
        nodes.now(),
        nodes.readAll(
            TIMEOUT,
            node -> {
              State state = api(node).state();
              return new ReachableMember(
                  state, state.isLeader() ? Optional.of(api(node).members()) : Optional.empty());
            }));
  }

  @Override
  public Decision decide(EtcdClusterSpec spec, Observation observed, Memory memory) {
    return findLeader(spec, observed, memory)
        .map(lead -> {
          Memory seen = memory.withSource(lead.name()).with(CLUSTER, lead.state().cluster());
          return seen.equals(memory)
              ? change(spec, observed, lead)
              : new Decision.Remember(
                  seen.withEpoch(memory.epoch() + 1), lead.name() + " is the leader");
        })
        .orElseGet(() -> await(observed, "a majority of the members has elected a leader"));
  }

  /**
   * Chooses at most one membership change. The next one is chosen after a new observation shows the
   * result.
   */
  private static Decision change(EtcdClusterSpec spec, Observation observed, ClusterLeader lead) {
    List<String> desired =
        spec.members().stream().map(server -> EtcdFiles.peerUrl(server.host())).toList();
    List<Seat> seats = lead.members().stream().map(member -> seat(member, observed, lead)).toList();
    String leader =
        lead.members().stream()
            .filter(one -> one.id().equals(lead.state().id()))
            .map(Member::peerUrl)
            .findFirst()
            .orElse("");
    return new Roster(seats, leader)
        .next(desired, spec.yielding().filter(lead.name()::equals).map(_ -> leader))
        .map(change ->
            switch (change) {
              case MemberChange.Add(String url) ->
                  perform("add-member", lead, "URL", url, url + " is not a member yet");
              case MemberChange.Promote(String url) ->
                  perform(
                      "promote-member",
                      lead,
                      "ID",
                      lead.idAt(url),
                      url + " has caught up and can vote");
              case MemberChange.Remove(String url) ->
                  perform(
                      "remove-member",
                      lead,
                      "ID",
                      lead.idAt(url),
                      url + " is no longer in the spec");
              case MemberChange.HandOver(_, String url) ->
                  perform(
                      "move-leader",
                      lead,
                      "ID",
                      lead.idAt(url),
                      "the leader is about to be restarted or removed");
              case MemberChange.Await(String what) -> await(observed, what);
            })
        .orElseGet(Decision.Nothing::new);
  }

  /**
   * A learner has caught up when it has applied 90% of the leader's log, which is etcd's own rule.
   */
  private static Seat seat(Member member, Observation observed, ClusterLeader lead) {
    State state = observed.byId().get(member.id());
    boolean inSync =
        state != null && (!member.learner() || state.applied() * 10 >= lead.state().applied() * 9);
    return new Seat(member.peerUrl(), !member.learner(), inSync ? Presence.IN_STEP : Presence.AWAY);
  }

  private static Decision perform(
      String kind, ClusterLeader lead, String argument, String value, String reason) {
    return new Decision.Perform(new Step(kind, lead.name(), Map.of(argument, value), reason));
  }

  private static Decision await(Observation observed, String what) {
    return new Decision.WaitFor(
        what, observed.at().plusSeconds(1), "check the members that are not ready");
  }

  /**
   * Returns the leader of the recorded cluster. Another cluster, such as one restored from a
   * snapshot, is accepted only if a majority of the units belongs to it.
   */
  private static Optional<ClusterLeader> findLeader(
      EtcdClusterSpec spec, Observation observed, Memory memory) {
    String known = memory.fact(CLUSTER).orElse("");
    return observed.servers().entrySet().stream()
        .flatMap(server ->
            server.getValue().value().stream()
                .flatMap(seen ->
                    seen.members().stream()
                        .map(members ->
                            new ClusterLeader(server.getKey(), seen.state(), members.all()))))
        .filter(lead ->
            known.isEmpty()
                || known.equals(lead.state().cluster())
                || observed.byId().values().stream().filter(lead::has).count()
                    > spec.members().size() / 2)
        .min(Comparator.comparing(lead -> !known.equals(lead.state().cluster())));
  }

  @Override
  public void act(Step step, EtcdClusterSpec spec, Nodes nodes) {
    nodes.on(step.node(), TIMEOUT, node -> act(step, api(node)));
  }

  /** Reads the member list again first, so that repeating a step changes nothing. */
  private static boolean act(Step step, EtcdApi api) throws IOException {
    List<Member> members = api.members().all();
    if (step.kind().equals("add-member")) {
      String url = step.argument("URL");
      if (members.stream().noneMatch(member -> member.peerUrl().equals(url))) {
        api.post("/v3/cluster/member/add", Map.of("peerURLs", List.of(url), "isLearner", true));
      }
      return true;
    }
    String id = step.argument("ID");
    if (members.stream().anyMatch(member -> member.id().equals(id))) {
      switch (step.kind()) {
        case "move-leader" ->
            api.post("/v3/maintenance/transfer-leadership", Map.of("targetID", id));
        case "promote-member" -> api.post("/v3/cluster/member/promote", Map.of("ID", id));
        default -> api.post("/v3/cluster/member/remove", Map.of("ID", id));
      }
    }
    return true;
  }

  @Override
  public TopologyReport report(EtcdClusterSpec spec, Observation observed, Memory memory) {
    Optional<ClusterLeader> lead = findLeader(spec, observed, memory);
    List<NodeReport> nodes =
        spec.members().stream().map(server -> node(server, observed, lead)).toList();
    String message =
        Stream.of(
                nodes.stream()
                    .filter(node -> !node.ready())
                    .map(node -> node.name() + ": " + node.problem()),
                lead
                    .filter(one -> one.members().size() > nodes.size())
                    .map(one -> "a member has not been removed yet")
                    .stream(),
                lead
                    .map(ClusterLeader::name)
                    .filter(one -> spec.yielding().equals(Optional.of(one)))
                    .map(one -> one + " is still the leader")
                    .stream())
            .flatMap(Function.identity())
            .collect(Collectors.joining("; "));
    return new TopologyReport(
        nodes,
        message.isEmpty(),
        message.isEmpty() ? "all %d members vote".formatted(nodes.size()) : message);
  }

  private static NodeReport node(
      ListedServer server, Observation observed, Optional<ClusterLeader> lead) {
    Reading<ReachableMember> reading = observed.servers().get(server.name());
    Optional<State> state = observed.state(server.name());
    Optional<State> member = state.filter(one -> lead.filter(found -> found.has(one)).isPresent());
    String problem =
        state.isEmpty()
            ? "it is unreachable: " + (reading == null ? "" : reading.why())
            : lead.isEmpty()
                ? "there is no leader"
                : member.isEmpty()
                    ? "it belongs to another cluster. To make it rejoin, empty its volume and"
                        + " delete its Pod"
                    : state.get().learner() ? "it is a learner and is catching up" : "";
    String role =
        member
            .map(one -> one.learner() ? "Learner" : one.isLeader() ? "Leader" : "Follower")
            .orElse("None");
    Optional<Route> route =
        role.equals("Leader")
            ? Optional.of(Route.READWRITE)
            : role.equals("Follower") ? Optional.of(Route.READONLY) : Optional.empty();
    return new NodeReport(
        server.name(), role, problem.isEmpty(), problem, OptionalLong.empty(), "", route, Map.of());
  }

  @Override
  public Optional<EtcdClusterSpec> specFor(SetView set, Optional<EtcdClusterSpec> current) {
    if (!set.mode().equals(EtcdPlugin.CLUSTER) || set.units().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new EtcdClusterSpec(ListedServer.of(set), set.restarting(), set.serviceType()));
  }

  @Override
  public Optional<String> successor(EtcdClusterSpec spec, String node) {
    return spec.members().stream()
        .map(ListedServer::name)
        .filter(name -> !name.equals(node))
        .findFirst();
  }

  private static EtcdApi api(Node node) {
    return new EtcdApi(node.endpoint().host(), node.endpoint().port());
  }
}
