package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Monitor;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;

/**
 * Decides the next step when Sentinels that UPM manages are responsible for failover. UPM
 * configures the Sentinels, adopts the source that they promote, and does what they leave undone.
 * DESIGN.md gives the reasons.
 */
public final class ManagedSentinels {
  /** The default {@code replica-priority}. */
  private static final int DEFAULT_PRIORITY = 100;

  private final RedisSituation situation;
  private final StandaloneSentinels standalone;
  private final SentinelTls tls;
  private final Sentinels sentinels;
  private final SentinelVerdict verdict;
  private final RedisDecide common;

  private ManagedSentinels(RedisSituation situation) {
    this.situation = situation;
    this.standalone = new StandaloneSentinels(situation);
    this.tls = new SentinelTls(situation);
    this.sentinels = situation.sentinels();
    this.verdict = new SentinelVerdict(situation, sentinels);
    this.common = new RedisDecide(situation);
  }

  public static Decision decide(RedisSituation situation) {
    var managed = new ManagedSentinels(situation);
    return managed
        .common
        .awaitDistinctServers()
        .or(managed.verdict::resetEpochIfUnconfigured)
        .or(managed.verdict::adoptPromotedSource)
        .or(() -> situation.memory().intent().map(managed::resume))
        .orElseGet(() ->
            situation
                .memory()
                .source()
                .map(managed::withSource)
                .orElseGet(() -> RedisFirstSource.decide(situation)));
  }

  private Decision resume(Intent intent) {
    if (intent.kind().equals(RedisSwitchover.KIND)) {
      return RedisSwitchover.resume(situation, intent, this::prepareSwitchover, this::promote);
    }
    Memory memory = situation.memory();
    return new Decision.Remember(
        memory.withoutIntent(),
        "the Sentinels are responsible for the %s".formatted(intent.kind()));
  }

  /** Makes the candidate the Sentinels' preferred replica before the source pauses writes. */
  private Optional<Decision> prepareSwitchover(
      ReachableServer candidate, ReachableServer source, Intent intent) {
    if (candidate.state().priority() != SentinelState.PREFERRED) {
      return Optional.of(
          new Perform(
              RedisSteps.setPriority(
                  candidate,
                  SentinelState.PREFERRED,
                  "the Sentinels must prefer %s for the switchover".formatted(candidate.name()))));
    }
    return sentinels.thatPrefers(candidate.member().at(), source.member().at()).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Decision.WaitFor(
                "the Sentinels see %s as the preferred replica".formatted(candidate.name()),
                intent.deadline(),
                "no action is needed: they refresh every 10 s"));
  }

  /**
   * Asks a Sentinel to promote the candidate. The source is read-only by now, and the candidate has
   * caught up.
   */
  private Optional<Decision> promote(
      ReachableServer candidate, ReachableServer source, Intent intent) {
    if (sentinels.areFailingOver()) {
      return Optional.of(awaitSentinelFailover(intent.target()));
    }
    return situation.at().isBefore(intent.deadline())
        ? sentinels
            .thatPrefers(candidate.member().at(), source.member().at())
            .map(sentinel ->
                requestFailover(
                    sentinel, "%s is the switchover target".formatted(candidate.name())))
        : Optional.empty();
  }

  private Decision requestFailover(String sentinel, String reason) {
    return new Perform(RedisSteps.failOver(sentinel, reason));
  }

  private Decision awaitSentinelFailover(String successor) {
    return situation.waitFor(
        "the Sentinels have promoted %s".formatted(successor), "no action is needed");
  }

  private Decision withSource(String name) {
    if (situation.member(name).isEmpty()) {
      return common.withSource(name);
    }
    Optional<ReachableServer> source = situation.known(name);
    if (source.isEmpty()) {
      return sentinels.haveQuorum()
          ? situation.waitFor(
              "the Sentinels promote a replica in place of the unreachable source %s"
                  .formatted(name),
              "restore the source, or run this on a Sentinel: SENTINEL FAILOVER "
                  + situation.spec().monitor().map(Monitor::name).orElse("NAME"))
          : situation.waitFor(
              "a majority of the Sentinels is reachable and promotes a replica in place of " + name,
              situation.hasStandaloneSentinels()
                  ? "restore the source or the Sentinels, or "
                      + StandaloneSentinels.REMOVE_SENTINELS_HINT
                  : "restore their Pods");
    }
    return situation.facts().isSourceRun(source.get())
        ? maintain(source.get())
        : onSourceRestarted(source.get());
  }

  /**
   * A restarted source is read-only, and Sentinels would take 30 s to react to that. So if UPM
   * would choose another server, it asks them to fail over now.
   */
  private Decision onSourceRestarted(ReachableServer source) {
    Decision decision = RedisFailover.onSourceRestarted(situation, source);
    if (!(decision instanceof Decision.Remember remember)
        || remember.memory().source().filter(source.name()::equals).isPresent()) {
      return decision;
    }
    if (sentinels.areFailingOver()) {
      return awaitSentinelFailover("another server");
    }
    // Unreachable Sentinels may be promoting another server.
    Decision withoutSentinels =
        situation.hasStandaloneSentinels() && !sentinels.allReachable()
            ? situation.waitFor(
                "the Sentinels are reachable and promote a replica in place of " + source.name(),
                "restore the Sentinels, or " + StandaloneSentinels.REMOVE_SENTINELS_HINT)
            : decision;
    return sentinels.where(one -> one.monitors(source.member().at())).stream()
        .findFirst()
        .map(sentinel -> requestFailover(sentinel, remember.reason()))
        .orElse(withoutSentinels);
  }

  private Decision maintain(ReachableServer source) {
    var reattachDelay = new ReattachDelay(situation);
    return Questions.<Decision>first(
            () -> standalone.resetOnDuplicateAddress(source),
            () -> makeWritable(source),
            () -> verdict.recordAgreement(source),
            () -> verdict.releaseOutdatedSentinel(source),
            () -> common.recordReplicationId(source),
            tls::recordProtocol,
            tls::releaseOtherProtocol,
            () -> tls.switchReplica(source),
            standalone::announceAddress,
            () -> attachReplicas(source),
            reattachDelay::redirectClients,
            () -> common.reconcileRequiredAcks(source),
            () -> new InSyncReplicas(situation, source).admit(),
            reattachDelay::next,
            () -> tls.awaitMatchingServers(source),
            standalone::registerSentinels,
            () -> configureSentinels(source),
            () -> resetStaleSentinel(source),
            () -> restoreDefaultPriority(),
            () -> RedisSwitchover.startIfRequested(situation, source),
            () -> new ReplacedSource(situation).next(source),
            () -> common.awaitUnrelatedDataRemoval(),
            situation::awaitUnknown,
            () -> common.awaitReplication(source),
            standalone::awaitUserAction)
        .orElseGet(Decision.Nothing::new);
  }

  private Optional<Decision> makeWritable(ReachableServer source) {
    if (source.state().isMaster()) {
      return common.makeWritable(source);
    }
    boolean nobodyElseWill =
        source.state().isDetached()
            || situation.replicatesFrom(source, source.member())
            || (sentinels.allReachable() && !sentinels.anyMonitoring());
    return nobodyElseWill && !sentinels.areFailingOver()
        ? common.makeWritable(source)
        : Optional.of(awaitSentinelFailover("another server"));
  }

  /**
   * Attaches servers that have just started, and an old source that is back, because Sentinels are
   * slow to do so. All other replicas are left to the Sentinels.
   */
  private Optional<Decision> attachReplicas(ReachableServer source) {
    Address at = source.member().at();
    boolean settled = sentinels.agreeOn(at) && !sentinels.areFailingOver();
    return situation
        .first(one ->
            !one.name().equals(source.name())
                && one.belongs()
                && !one.state().isLoading()
                && !RedisDecide.hasUnrelatedData(situation, one)
                && !new ReattachDelay(situation).delays(one)
                && (one.state().isDetached()
                    || one.state().hold().active()
                    || settled && one.state().isMaster()))
        .map(one ->
            new Perform(
                RedisSteps.replicate(
                    one,
                    source,
                    situation,
                    "%s must replicate from %s".formatted(one.name(), source.name()))));
  }

  private Optional<Decision> configureSentinels(ReachableServer source) {
    int quorum = sentinels.quorum();
    List<String> due =
        sentinels.where(one ->
            tls.hasServersProtocol(one)
                && (one.source().isEmpty() || one.quorum() != quorum || !one.hasOptions()));
    Address at =
        situation.address(
            source.member(),
            source.state().tls().required()
                || situation.sentinelProtocol() == SentinelProtocol.TLS);
    boolean tooEarly = !sentinels.anyMonitoring() && !standalone.unannouncedServers().isEmpty();
    return due.isEmpty() || tooEarly
        ? Optional.empty()
        : Optional.of(
            new Perform(
                RedisSteps.configureSentinels(
                    due,
                    at,
                    quorum,
                    "%s must be monitored by %d Sentinels"
                        .formatted(source.name(), sentinels.readings().size()))));
  }

  /**
   * Sentinels never forget a replica or another Sentinel, and would wait for the votes of removed
   * ones. This resets one Sentinel at a time, once all others have finished their discovery.
   */
  private Optional<Decision> resetStaleSentinel(ReachableServer source) {
    int others = sentinels.readings().size() - 1;
    long replicas = situation.replicaCount(source.name());
    // Sentinels discover every replica of the source, including those that are not in the spec.
    long maxReplicas = Math.max(replicas, source.state().connectedReplicas());
    boolean complete =
        sentinels.allReachable()
            && sentinels
                .where(one ->
                    one.failingOver() || one.otherSentinels() < others || one.replicas() < replicas)
                .isEmpty();
    return complete
        ? sentinels
            .where(one -> one.otherSentinels() > others || one.replicas() > maxReplicas)
            .stream()
            .findFirst()
            .map(sentinel ->
                new Perform(
                    RedisSteps.reset(
                        sentinel,
                        "the Sentinel of %s still counts removed servers or Sentinels"
                            .formatted(sentinel))))
        : Optional.empty();
  }

  private Optional<Decision> restoreDefaultPriority() {
    return situation
        .first(one -> one.state().priority() == SentinelState.PREFERRED)
        .map(one ->
            new Perform(
                RedisSteps.setPriority(
                    one,
                    DEFAULT_PRIORITY,
                    "%s no longer needs to be the preferred replica".formatted(one.name()))));
  }
}
