package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.kube.FormerOperator;
import io.upm.runtime.topology.TopologyStatusWriter.ChangedMeanwhile;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one topology object, on its own virtual thread. A reconciliation runs when one is
 * requested, and otherwise after the delay that {@link RequeuePolicy} chooses:
 *
 * <pre>observe → decide → report → update routing → write status → act</pre>
 *
 * <ol>
 *   <li>Each reconciliation performs at most one step, and the next one follows immediately.
 *   <li>Memory is persisted in status before any step that depends on it, because a step is only
 *       decided by a reconciliation that read the memory from status.
 *   <li>A runtime that can't write status performs no step. A very recent write counts as proof, so
 *       consecutive steps share one write.
 *   <li>Every failure of the plugin is caught here, and results in a condition and a backoff.
 * </ol>
 */
final class ObjectLoop implements AutoCloseable {
  /**
   * What a reconciler needs from its kind's controller: the current topology manager of an object,
   * and the names of all objects of the kind in a namespace.
   */
  interface Siblings {
    ManagedTopology topology(ObjectKey key);

    Collection<String> names(String namespace);

    /** Called after the first reconciliation that observed a node's new engine process. */
    void sawEngines(ObjectKey key);
  }

  private static final Logger LOG = LoggerFactory.getLogger(ObjectLoop.class);

  /** After a longer wait for proxies, the observation is stale and the step is decided again. */
  private static final Duration STALE_AFTER = Duration.ofSeconds(3);

  private final ObjectKey key;
  private final Tools tools;
  private final Siblings siblings;
  private final TopologyStatusWriter status;
  private final ReportBoard.Seat seat;
  private final Observer observer;
  private final NodeActions actions;
  private final Journal journal;
  private final Semaphore wake = new Semaphore(0);
  private final Pace pace = new Pace();
  private final FormerOperator former = new FormerOperator();
  private final Thread thread;
  private volatile Set<String> nodes = Set.of();
  private volatile @Nullable SeenEngines seen;
  private volatile boolean told;
  private volatile boolean closed;
  private @Nullable TopologyTrouble trouble;
  private long epoch;

  /** Whether the last reconciliation ended in a conflict and is retried immediately. */
  private boolean retrying;

  ObjectLoop(ObjectKey key, Tools tools, Siblings siblings, TopologyStatusWriter status) {
    this.key = key;
    this.tools = tools;
    this.siblings = siblings;
    this.status = status;
    this.seat = tools.reports().seat(key, this::wake);
    this.observer = new Observer(tools, new CallLane(), seat::follow);
    this.actions = new NodeActions(tools);
    this.journal = new Journal(tools.caches().records(), tools.clock());
    this.thread = Thread.ofVirtual().name("topology-" + key).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  void wake() {
    wake.release();
  }

  /** Requests a reconciliation, and lets a running observation know that a node has changed. */
  void tell() {
    told = true;
    wake();
  }

  /** Requests a reconciliation, unless the change is this reconciler's own status write. */
  void changed(TopologyResource object) {
    if (!status.wrote(object)) {
      wake();
    }
  }

  boolean names(String node) {
    return nodes.contains(node);
  }

  /** Whether a completed reconciliation observed the node's current engine process. */
  boolean hasSeen(String node) {
    SeenEngines last = seen;
    return last != null && last.isCurrent(node);
  }

  @Override
  public void close() {
    closed = true;
    seat.close();
    thread.interrupt();
  }

  /** Waits until the reconciler's thread has ended. */
  void awaitEnd(Duration limit) throws InterruptedException {
    thread.join(limit);
  }

  private void run() {
    try {
      while (!closed) {
        Duration pause = observer.pause(turn());
        if (!retrying) {
          seat.reconciled();
        }

        if (wake.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
          wake.drainPermits();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      observer.rest();
    }
  }

  /** Runs one reconciliation, and returns the delay until the next. */
  private Duration turn() throws InterruptedException {
    retrying = false;
    try {
      Optional<TopologyResource> current = status.current();
      if (current.isEmpty() || current.get().deleting()) {
        return Pace.CALM;
      }
      if (isLeftAlone(current.get())) {
        publishEvents(current.get(), former.note(current.get().raw()).stream().toList());
        return Pace.CALM;
      }
      return turn(new Turn(current.get(), siblings.topology(key), memory(current.get())));
    } catch (ChangedMeanwhile e) {
      retrying = true;
      return pace.afterConflict();
    } catch (PluginDrainedException e) {
      retrying = true;
      LOG.debug("topology {}: {}", key, e.getMessage());
      return pace.afterConflict();
    } catch (KubernetesClientException e) {
      LOG.warn("topology {}: {}", key, e.getMessage());
      status.forget();
      return pace.afterFailure();
    } catch (RuntimeException e) {
      LOG.error("the reconciliation of topology {} failed", key, e);
      status.forget();
      return pace.afterFailure();
    }
  }

  /**
   * The legacy operator may manage these databases too, and the two would undo each other's work.
   */
  private boolean isLeftAlone(TopologyResource object) {
    return FormerNodes.isNamedIn(
        object.spec(), name -> tools.caches().isFormerUnit(object.namespace(), name));
  }

  private Duration turn(Turn turn) throws InterruptedException, ChangedMeanwhile {
    try {
      Finding finding = look(turn);
      nodes = finding.names();
      seat.post(finding.forFollowers(turn.topology().kind().name(), turn.memory()));
      journal.looked(observation(turn, finding), finding.decision());
      Duration pause = proceed(turn, finding, publish(turn, finding));
      saw(finding.nodes().engines());
      return pause;
    } catch (InvalidSpecException | PluginException | PluginFault e) {
      TopologyTrouble found = TopologyTrouble.of(e, turn.topology().plugin(), Optional.empty());
      log(found, e);
      seat.withdraw(found.message());
      write(turn, Looks.unobserved(turn.object(), turn.memory(), found), List.of());
      return pause(found);
    }
  }

  private void saw(SeenEngines engines) {
    SeenEngines before = seen;
    seen = engines;
    if (before == null || !before.sameAs(engines)) {
      siblings.sawEngines(key);
    }
  }

  private Finding look(Turn turn) throws InterruptedException {
    long began = System.nanoTime();
    String outcome = "failed";
    told = false;
    try {
      Finding finding = observer.look(turn.topology(), turn.object(), turn.memory(), () -> told);
      outcome = finding.report().ready() ? "ready" : "not-ready";
      return finding;
    } finally {
      tools.meters().look(turn.topology().kind().name(), outcome, since(began));
    }
  }

  private Duration proceed(Turn turn, Finding finding, List<String> unpublished)
      throws InterruptedException, ChangedMeanwhile {
    if (turn.object().paused().isPresent()) {
      write(turn, Looks.observed(turn, finding, unpublished, Optional.empty()), List.of());
      return rest(finding, Optional.empty());
    }
    // Both a step and a call can stop the primary.
    if (seat.awaitFollowers(FollowedTopology.FOLLOWER_TIMEOUT).compareTo(STALE_AFTER) > 0) {
      return pace.afterProgress();
    }
    return decided(turn, actions.follow(turn, finding), unpublished);
  }

  private Duration decided(Turn turn, Finding finding, List<String> unpublished)
      throws InterruptedException, ChangedMeanwhile {
    return switch (finding.decision()) {
      case Decision.Perform perform -> perform(turn, finding, unpublished, perform.step());
      case Decision.Remember remember -> remember(turn, finding, unpublished, remember);
      case Decision.WaitFor awaited -> {
        write(turn, Looks.observed(turn, finding, unpublished, Optional.empty()), List.of());
        yield turn.memory().intent().isPresent()
            ? underWay(awaited.deadline())
            : rest(finding, awaited.deadline());
      }
      case Decision.Nothing _, Decision.Call _ -> {
        write(turn, Looks.observed(turn, finding, unpublished, Optional.empty()), List.of());
        yield rest(finding, Optional.empty());
      }
    };
  }

  private Duration remember(
      Turn turn, Finding finding, List<String> unpublished, Decision.Remember remember)
      throws ChangedMeanwhile {
    Memory next = raised(remember.memory());
    Turn after = new Turn(turn.object(), turn.topology(), next);
    write(
        after,
        Looks.observed(after, finding, unpublished, Optional.empty()),
        List.of(Looks.note(remember)));
    journal.remembered(observation(turn, finding), new Decision.Remember(next, remember.reason()));
    return next.equals(turn.memory()) ? rest(finding, Optional.empty()) : pace.afterProgress();
  }

  /** Performs a step. If it failed before, status keeps showing that until it succeeds. */
  private Duration perform(Turn turn, Finding finding, List<String> unpublished, Step step)
      throws InterruptedException, ChangedMeanwhile {
    String kind = turn.topology().kind().name();
    Optional<TopologyTrouble> before =
        Optional.ofNullable(trouble).filter(last -> last.step().equals(Optional.of(step.kind())));
    // The memory is already persisted, and clients are waiting, so the rest of the status can be
    // written after the step. But status must not still say ready, because others rely on that.
    Turn written =
        before.isEmpty() && !turn.object().ready() && status.hasJustWritten(turn.object())
            ? turn
            : write(turn, Looks.observed(turn, finding, unpublished, before), List.of());

    LOG.info("topology {}: {} on {}: {}", key, step.kind(), step.node(), step.reason());
    long began = System.nanoTime();
    try {
      observer.act(turn.topology(), step, finding);
    } catch (PluginException | PluginFault e) {
      TopologyTrouble now =
          TopologyTrouble.of(e, turn.topology().plugin(), Optional.of(step.kind()));
      journal.tried(observation(turn, finding), step, since(began), Optional.of(now.message()));
      log(now, e);
      trouble = now;
      tools.meters().step(kind, step.kind(), false);
      write(
          written,
          Looks.observed(written, finding, unpublished, Optional.of(now)),
          List.of(Looks.note(step, Optional.of(now.message()))));
      return pause(now);
    }
    trouble = null;
    journal.tried(observation(turn, finding), step, since(began), Optional.empty());
    tools.meters().step(kind, step.kind(), true);
    publishEvents(turn.object(), List.of(Looks.note(step, Optional.empty())));
    return pace.afterStep(step);
  }

  private Duration rest(Finding finding, Optional<Instant> until) {
    trouble = null;
    return finding.nodes().hasEnding()
        ? underWay(until)
        : pace.afterLook(finding.calm(), until, now());
  }

  private Duration underWay(Optional<Instant> until) {
    trouble = null;
    return pace.afterLookUnderWay(until, now());
  }

  private Duration pause(TopologyTrouble trouble) {
    return switch (trouble.kind()) {
      case SPEC -> pace.afterLook(true, Optional.empty(), now());
      case INPUT -> pace.afterLook(false, Optional.empty(), now());
      case TRANSIENT, FAULT -> pace.afterFailure();
    };
  }

  private void log(TopologyTrouble trouble, RuntimeException failure) {
    LOG.warn("topology {}: {}", key, trouble.message());
    LOG.debug("topology {}", key, failure);
  }

  private List<String> publish(Turn turn, Finding finding) throws InterruptedException {
    if (finding.endpoints().isEmpty() || !finding.services().enabled()) {
      return List.of();
    }
    return tools
        .publisher()
        .publish(
            new Publication(turn, finding)
                .request(siblings.names(turn.object().namespace()), trouble != null, now()));
  }

  /** Writes status if needed, publishes Events, and returns the context with the updated object. */
  private Turn write(Turn turn, Look look, List<Note> notes) throws ChangedMeanwhile {
    JsonNode before = turn.object().status();
    JsonNode after = StatusDocument.render(look, before, now());
    if (!status.write(turn.object(), after)) {
      return turn;
    }
    var all =
        new ArrayList<>(
            Looks.transitions(StatusDocument.conditions(before), StatusDocument.conditions(after)));
    all.addAll(notes);
    publishEvents(turn.object(), all);
    return new Turn(status.current().orElse(turn.object()), turn.topology(), turn.memory());
  }

  private void publishEvents(TopologyResource object, List<Note> notes) {
    tools.events().publish(object.raw(), notes, now());
  }

  private Memory memory(TopologyResource object) {
    return raised(MemoryFields.read(object.status()));
  }

  /** Keeps the epoch from decreasing, even if someone else writes an older status. */
  private Memory raised(Memory memory) {
    epoch = Math.max(epoch, memory.epoch());
    return memory.withEpoch(epoch);
  }

  private static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }

  private Instant now() {
    return tools.clock().instant();
  }

  private static FailoverObservation observation(Turn turn, Finding finding) {
    return new FailoverObservation(
        turn.object().raw(),
        turn.topology().kind().name(),
        turn.memory(),
        finding.report(),
        finding.unread());
  }
}
