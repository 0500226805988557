package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.ownership.OwnershipRounds;
import io.upm.plugin.kit.ownership.TakeOverFolder;
import io.upm.plugin.kit.standby.password.PasswordLookup;
import io.upm.records.standby.FolderCodec;
import io.upm.records.standby.PasswordQueryCodec;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Implements the {@link StandbyProtocol} in an agent, on a thread of its own. A lifecycle passes it
 * each probe and control request, lets it {@link #initialize} an empty volume, and closes it.
 */
public final class StandbyAgent implements TakeOverFolder.Registrar, AutoCloseable {
  /** For this long after its start, a source that can't read the bucket stays read-only. */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The runtime polls a standby every few seconds, and the agent probes a running engine more
   * often.
   */
  private static final Duration MAX_INPUT_AGE = Duration.ofSeconds(12);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

  private final AgentContext agent;
  private final StandbyEngine engine;
  private final StandbyStateFile file = new StandbyStateFile();
  private final StandbyRounds rounds = new StandbyRounds(file);
  private final Semaphore wakeUps = new Semaphore(0);
  private final Thread thread;
  private volatile @Nullable Probe probe;
  private volatile RuntimePoll poll = RuntimePoll.NONE;
  private volatile Instant polledAt = Instant.EPOCH;
  private volatile Instant startedAt = Instant.EPOCH;
  private volatile StandbyReply roundStatus = StandbyReply.NONE;
  private volatile boolean closed;

  private record Probe(StandbyUnit unit, Health health, Instant at) {}

  public StandbyAgent(AgentContext agent, StandbyEngine engine) {
    this(agent, engine, Thread.ofVirtual().name("standby").factory());
  }

  StandbyAgent(AgentContext agent, StandbyEngine engine, ThreadFactory threads) {
    this.thread = threads.newThread(this::run);
    this.agent = agent;
    this.engine = engine;
  }

  /** Seeds an empty volume if the set is a standby, and returns whether it is. */
  public boolean initialize(Instance instance) {
    var unit = new StandbyUnit(instance, agent, engine);
    try {
      Optional<StandbySeeder> seeder =
          unit.desired()
              .map(peer -> new StandbySeeder(unit, peer))
              .filter(one -> !one.isSetServing());
      seeder.ifPresent(one -> seed(one, unit.context()));
      if (seeder.isEmpty()) {
        // An abandoned seeding must not make the new, empty database a standby.
        file.read(instance)
            .ifPresent(state -> file.write(instance, StandbyState.source(state.epoch())));
      }
      return seeder.isPresent();
    } catch (PluginException e) {
      throw e.kind() == PluginException.Kind.USER
          ? PluginException.user(ArchivingUnit.messageOf(e), e)
          : e;
    }
  }

  /** Returns the seeder for a unit that has data. */
  StandbySeeder reseeder(Instance instance) {
    var unit = new StandbyUnit(instance, agent, engine);
    return unit.desired()
        .map(peer -> new StandbySeeder(unit, peer))
        .filter(one -> !one.isSetServing())
        .orElseThrow(() ->
            PluginException.user(
                "%s is not a standby with spec.standbyOf, so its data is not replaced."
                    .formatted(instance.identity().set())));
  }

  /** The role is stored before the data, so that a copy is never taken for a primary's. */
  ActionResult seed(StandbySeeder seeder, ActionContext context) {
    StandbySeeder.Prepared prepared = seeder.prepare();
    synchronized (rounds) {
      file.write(context.instance(), prepared.state());
      roundStatus = StandbyReply.NONE;
      rounds.forgetProgress(context.instance());
      return prepared.seed().restore(context);
    }
  }

  /** Records a probe's result, and adds the protocol's facts to it. */
  public synchronized Health onProbe(Instance instance, Health health) {
    if (!engine.archive(instance).isEnabled()) {
      OwnershipRounds.leaveToBackups(instance);
    }
    if (closed
        || !(engine.archive(instance).isEnabled()
            || file.read(instance).filter(state -> !state.isSource()).isPresent())) {
      return health;
    }
    var unit = new StandbyUnit(instance, agent, engine);
    Probe last = probe;
    probe = new Probe(unit, health, unit.now());
    if (last == null) {
      startedAt = unit.now();
      thread.start();
    } else if (unit.hasElapsed(MAX_INPUT_AGE, last.at())) {
      // No round has run while the engine was stopped, and a standby may have taken over.
      startedAt = unit.now();
      rounds.requireNewClaimCheck();
      wakeUps.release();
    } else if (!last.health().role().equals(health.role())
        || last.health().alive() != health.alive()
        || last.unit().allowedStandbys() != unit.allowedStandbys()
        || !last.unit().desired().equals(unit.desired())) {
      wakeUps.release();
    }
    StandbyReply status = status(unit);
    Health reported = rounds.window().addTo(withFolderConflict(instance, health), unit);
    if (status.role() != Role.NONE && engine.storedPasswords().isPresent()) {
      reported = PasswordQueryCodec.announceIn(reported);
    }
    for (Map.Entry<String, String> value : StandbyCodec.encodeFacts(status).entrySet()) {
      reported = reported.withFact(value.getKey(), value.getValue());
    }
    return reported;
  }

  /** The owner's replicas rarely check the folder, so their warning would outlast the conflict. */
  private Health withFolderConflict(Instance instance, Health health) {
    boolean isOwnersReplica =
        rounds.ownership().mayWrite()
            && !engine.isWritable(health)
            && file.read(instance).stream().allMatch(StandbyState::isSource);
    return rounds
        .ownership()
        .conflict()
        .filter(_ -> !isOwnersReplica)
        .map(message -> FolderCodec.withConflict(health, message))
        .orElse(health);
  }

  @Override
  public void takeOverFolder(Instance instance) {
    var unit = new StandbyUnit(instance, agent, engine);
    synchronized (rounds) {
      rounds.ownership().takeOver(unit, file.read(instance).map(StandbyState::epoch).orElse(0L));
    }
    wakeUps.release();
  }

  /** Answers a poll without waiting, or a password query; returns empty for any other request. */
  public Optional<Map<String, String>> control(Instance instance, Map<String, String> request) {
    Optional<RuntimePoll> decoded = StandbyCodec.decodePoll(request);
    if (decoded.isEmpty()) {
      return PasswordQueryCodec.decode(request)
          .map(query ->
              PasswordLookup.serve(
                  new StandbyUnit(instance, agent, engine),
                  query,
                  roundStatus.dataUntil().orElse(Instant.EPOCH)));
    }
    boolean hasChanged = !poll.equals(decoded.get());
    polledAt = agent.clock().instant();
    poll = decoded.get();
    if (hasChanged) {
      wakeUps.release();
    }
    return Optional.of(StandbyCodec.encodeReply(status(new StandbyUnit(instance, agent, engine))));
  }

  private StandbyReply status(StandbyUnit unit) {
    // The rounds store a new role before they set this.
    boolean isChecked = rounds.hasReadClaims() || unit.hasElapsed(CHECK_TIMEOUT, startedAt);
    Optional<StandbyState> stored = file.read(unit.instance());
    StandbyState state = stored.orElse(StandbyState.source(0));
    StandbyReply round = roundStatus;
    StandbyReply.Draft status =
        (state.release().release().isPresent() ? state.release() : round).toDraft();
    status.role = state.role();
    status.epoch = state.epoch();
    status.peer = round.peer();
    status.notice = round.notice();
    status.refusal = round.refusal();
    status.problem = round.problem();
    status.nextEpoch = Optional.empty();
    status.successorId = round.successorId();
    status.detachedFrom = state.detachedFrom();
    Optional<String> successor = state.successor(unit.desired());
    // A new set with a broken store waits only for the first attempt.
    boolean awaitsCheck = !isChecked && (stored.isPresent() || round.problem().isEmpty());
    if (!state.isSource()) {
      status.peer = state.peer().orElseThrow().source();
    } else if (awaitsCheck || rounds.doubtsRole()) {
      status.role = Role.CHECKING;
    } else if (successor.isPresent()) {
      status.role = Role.LEAVING;
      status.peer = successor.get();
      // A round's finding is about the successor that it has checked.
      status.nextEpoch = round.nextEpoch().filter(_ -> round.peer().equals(status.peer));
    } else if (!rounds.hasStandbys() && state.epoch() == 0) {
      var alone = new StandbyReply.Draft();
      alone.refusal = round.refusal();
      return alone.build();
    }
    if (state.unpublished().isPresent()) {
      status.notice =
          Optional.of(
              "The change of the primary is not in the bucket yet, so the other set doesn't know of it. If that lasts, check the BackupStore's status.");
    }
    return status.build();
  }

  private void run() {
    try {
      while (!closed) {
        if (wakeUps.tryAcquire(runRound().toMillis(), TimeUnit.MILLISECONDS)) {
          takeWakeUps();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      engine.reset();
    }
  }

  /** Returns whether a probe or a poll has asked for a round since the last call. */
  boolean takeWakeUps() {
    return wakeUps.drainPermits() > 0;
  }

  /** Returns the pause until the next round. */
  Duration runRound() {
    synchronized (rounds) {
      Probe last = Objects.requireNonNull(probe);
      if (last.unit().hasElapsed(MAX_INPUT_AGE, last.at())) {
        return RETRY_INTERVAL;
      }
      try {
        StandbyFollower.Round round =
            rounds.run(
                last.unit(),
                last.health(),
                last.unit().hasElapsed(MAX_INPUT_AGE, polledAt) ? RuntimePoll.NONE : poll);
        roundStatus = round.status();
        return round.pause();
      } catch (RuntimeException | LinkageError | OutOfMemoryError e) {
        var failed = new StandbyReply.Draft();
        failed.problem = Optional.of(ArchivingUnit.messageOf(e));
        failed.notice = failed.problem;
        roundStatus = failed.build();
        return RETRY_INTERVAL;
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    thread.interrupt();
    try {
      thread.join(RETRY_INTERVAL.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
