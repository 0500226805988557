package io.upm.example.etcd;

import module java.base;

import io.upm.example.etcd.EtcdApi.Member;
import io.upm.example.etcd.EtcdApi.Members;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.instance.*;

/**
 * Initializes, starts and probes a member. It runs in the agent.
 *
 * <p>The first unit of a set bootstraps a cluster if no other unit is reachable. All other units
 * wait until {@link EtcdCluster} has added them as members. So does the first unit after it has
 * lost its volume.
 */
final class EtcdLifecycle implements EngineLifecycle {
  private static final String NEW = "new";
  private static final int ATTEMPTS = 60;

  /** Another unit that answered. The member list is empty if that unit has no quorum. */
  private record ReachablePeer(EtcdApi api, Optional<Members> members) {}

  @Override
  public boolean isInitialized(Instance instance) {
    EtcdFiles files = EtcdFiles.of(instance);
    if (files.exchange().finish()) {
      files.writeClusterId(EtcdFiles.RESTORED);
    }
    return Files.exists(files.cluster());
  }

  @Override
  public void initialize(Instance instance) {
    boolean mayBootstrap = instance.identity().ordinal() == 0 || instance.mode().isEmpty();
    for (int attempt = 0;
        attempt < ATTEMPTS && !Thread.currentThread().isInterrupted();
        attempt++) {
      Optional<ReachablePeer> other = findPeer(instance);
      Optional<Members> members = other.flatMap(ReachablePeer::members);
      Optional<Member> self = members.flatMap(all -> all.at(peerUrl(instance)));
      boolean bootstraps = other.isEmpty() && mayBootstrap;
      if (bootstraps || self.filter(member -> member.name().isEmpty()).isPresent()) {
        EtcdFiles.of(instance).writeClusterId(bootstraps ? NEW : members.orElseThrow().cluster());
        return;
      }
      // The member ran before, but its volume is empty. It has lost its votes and log entries, so
      // it must rejoin as a new member. etcd refuses the removal if that would lose the quorum.
      self.ifPresent(member ->
          FileWork.run(
              "the old member can't be removed from the cluster",
              () ->
                  other
                      .orElseThrow()
                      .api()
                      .post("/v3/cluster/member/remove", Map.of("ID", member.id()))));
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
    }
    throw waitingFor("UPM to add it as a member");
  }

  @Override
  public ProcessSpec start(Instance instance) {
    EtcdFiles files = EtcdFiles.of(instance);
    var command = new ArrayList<>(List.of("etcd"));
    command.addAll(files.lines(instance.layout().config().resolve(EtcdConfig.FILE)));
    String cluster = String.join("", files.lines(files.cluster()));
    if (files.hasData()) {
      rejoinIfRemoved(instance, files, cluster);
    } else if (cluster.equals(NEW)) {
      command.add("--initial-cluster=" + instance.identity().unit() + "=" + peerUrl(instance));
      // A new token gives a new cluster id, so a second bootstrap is never mistaken for the first.
      command.add("--initial-cluster-token=" + UUID.randomUUID());
    } else if (!cluster.isEmpty()) {
      Members members =
          findPeer(instance)
              .flatMap(ReachablePeer::members)
              .orElseThrow(() -> waitingFor("a majority of the members to answer"));
      command.add("--initial-cluster-state=existing");
      command.add(
          "--initial-cluster="
              + members.all().stream()
                  .map(member ->
                      (member.name().isEmpty() ? instance.identity().unit() : member.name())
                          + "="
                          + member.peerUrl())
                  .collect(Collectors.joining(",")));
    }
    return new ProcessSpec(command, Map.of(), instance.layout().data());
  }

  /**
   * If a scale-in removed this member and its volume is reused, moves the data aside so that it
   * joins as a new member.
   */
  private static void rejoinIfRemoved(Instance instance, EtcdFiles files, String cluster) {
    Optional<Members> members =
        findPeer(instance)
            .flatMap(ReachablePeer::members)
            .filter(all -> all.cluster().equals(cluster));
    if (members.isPresent()
        && members
            .get()
            .at(peerUrl(instance))
            .filter(member -> !member.name().isEmpty())
            .isEmpty()) {
      FileWork.run(
          "the file with the cluster id can't be deleted",
          () -> Files.deleteIfExists(files.cluster()));
      files.moveDataAside();
      throw PluginException.retryable(
          "the member was removed from the cluster, and rejoins as a new member", null);
    }
  }

  /** On SIGTERM, etcd transfers the leadership by itself. */
  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    EtcdApi.State state;
    try {
      state = new EtcdApi("127.0.0.1", EtcdFiles.clientPort(instance)).state();
    } catch (IOException e) {
      return Health.down("etcd doesn't answer: " + e.getMessage());
    }
    EtcdFiles files = EtcdFiles.of(instance);
    if (!files.lines(files.cluster()).equals(List.of(state.cluster()))) {
      files.writeClusterId(state.cluster());
    }
    if (state.learner()) {
      return Health.notReady("the member is a learner and is catching up");
    }
    return state.leader().equals("0")
        ? Health.notReady("there is no leader, because too few members are connected")
        : new Health(true, true, state.isLeader() ? "leader" : "follower", "", Map.of(), Map.of());
  }

  /** Returns a reachable peer, preferably one that has a quorum. */
  private static Optional<ReachablePeer> findPeer(Instance instance) {
    Optional<ReachablePeer> found = Optional.empty();
    for (Peer peer : instance.mode().isEmpty() ? List.<Peer>of() : instance.peers()) {
      var api = new EtcdApi(peer.host(), EtcdFiles.clientPort(instance));
      try {
        if (peer.ordinal() != instance.identity().ordinal() && !api.state().id().isEmpty()) {
          found = Optional.of(new ReachablePeer(api, Optional.empty()));
          return Optional.of(new ReachablePeer(api, Optional.of(api.members())));
        }
      } catch (IOException e) {
        // This peer is unreachable or has no quorum. Try the next one.
      }
    }
    return found;
  }

  private static String peerUrl(Instance instance) {
    return EtcdFiles.peerUrl(instance.identity().host());
  }

  private static PluginException waitingFor(String what) {
    return PluginException.retryable("the unit is waiting for " + what, null);
  }
}
