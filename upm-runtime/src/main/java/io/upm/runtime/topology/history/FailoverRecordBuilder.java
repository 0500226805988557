package io.upm.runtime.topology.history;

import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.ObservedNode;
import io.upm.api.FailoverRecordSpec.Phase;
import io.upm.api.FailoverRecordSpec.RecordedStep;
import io.upm.api.FailoverRecordSpec.Result;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the FailoverRecord of one change of primary while it is in progress. Does no I/O, and is
 * not thread-safe.
 */
public final class FailoverRecordBuilder {
  static final String WAIT = "wait";
  public static final String REMEMBER = "remember";

  /** The phase from the last step until a node is observed to be writable. */
  static final String AWAIT_WRITABLE = "see-it-open";

  /** Later steps are dropped, so that an endless retry doesn't make the record grow. */
  private static final int MAX_STEPS = 200;

  private static final int MAX_CONSECUTIVE_WAITS = 5;

  private static final int MAX_POSITION_LENGTH = 4096;

  /** What is known when the change starts. */
  private record Start(
      String kind,
      String topology,
      long epoch,
      String intent,
      String reason,
      String from,
      Optional<Instant> lastSeen,
      Instant at,
      Map<String, ObservedNode> nodes) {}

  private final Start start;
  private final Map<String, String> notes = new TreeMap<>();
  private final List<RecordedStep> steps = new ArrayList<>();
  private @Nullable String to;
  private String message;
  private Result result = Result.UNDER_WAY;
  private @Nullable Instant ended;

  private FailoverRecordBuilder(Start start) {
    this.start = start;
    this.message = start.reason();
  }

  /**
   * Whether the next memory starts a change of primary, which is a new intent at a higher epoch. An
   * existing intent may raise the epoch again, and that starts no new change. A failover that needs
   * no fencing has no intent.
   */
  static boolean startsPrimaryChange(Memory before, Memory next) {
    return before.source().isPresent()
        && next.epoch() > before.epoch()
        && next.intent()
            .map(intent -> !isSameIntent(before, intent))
            .orElse(
                before.intent().isEmpty()
                    && next.source().isPresent()
                    && !next.source().equals(before.source()));
  }

  private static boolean isSameIntent(Memory before, Intent next) {
    return before
        .intent()
        .filter(intent -> intent.kind().equals(next.kind()))
        .filter(intent -> intent.began().equals(next.began()))
        .isPresent();
  }

  /**
   * Starts a new record.
   *
   * @param lastSeen when the old primary was last observed to be writable
   */
  static FailoverRecordBuilder begin(
      FailoverObservation observed, Remember remembered, Optional<Instant> lastSeen, Instant now) {
    Memory next = remembered.memory();

    var builder =
        new FailoverRecordBuilder(
            new Start(
                observed.kind(),
                observed.owner().getMetadata().getName(),
                next.epoch(),
                kindOf(next),
                remembered.reason(),
                observed.memory().source().orElseThrow(),
                lastSeen,
                now,
                observedNodes(observed)));
    next.intent().ifPresent(builder::copyFromIntent);
    return builder;
  }

  private static String kindOf(Memory next) {
    return next.intent().map(Intent::kind).orElse("failover");
  }

  /** Continues a record that a previous runtime process started. */
  static FailoverRecordBuilder resume(FailoverRecordSpec spec) {
    var builder =
        new FailoverRecordBuilder(
            new Start(
                spec.kind(),
                spec.topology(),
                spec.epoch(),
                spec.intent(),
                spec.reason(),
                spec.from(),
                Optional.ofNullable(spec.lastSeen()).map(Instant::parse),
                Instant.parse(spec.began()),
                spec.before()));
    builder.notes.putAll(spec.notes());
    Optional.ofNullable(spec.loss()).ifPresent(loss -> builder.notes.put(Intent.LOSS, loss));
    builder.steps.addAll(spec.steps());
    builder.to = spec.to();
    builder.message = spec.message();
    return builder;
  }

  long epoch() {
    return start.epoch();
  }

  /**
   * Records an attempted step.
   *
   * @return whether the record should be written now
   */
  boolean recordStep(Step step, Duration duration, Optional<String> failure, Instant now) {
    message = step.node() + ": " + failure.orElse(step.reason());
    return addOrMerge(
        new RecordedStep(
            step.kind(),
            step.node(),
            step.reason(),
            millisSinceStart(now),
            duration.toMillis(),
            failure.orElse(null),
            null));
  }

  /**
   * Records a wait.
   *
   * @return whether the record should be written now
   */
  boolean recordWait(WaitFor awaited, Instant now) {
    message = "waiting until " + awaited.predicate();
    return addOrMerge(
        new RecordedStep(WAIT, null, awaited.predicate(), millisSinceStart(now), null, null, null));
  }

  void recordMemory(Memory next, String reason, Instant now) {
    message = reason;
    next.intent().ifPresent(this::copyFromIntent);
    if (next.intent().isEmpty()) {
      to = next.source().filter(source -> !source.equals(start.from())).orElse(to);
    }
    addOrMerge(new RecordedStep(REMEMBER, null, reason, millisSinceStart(now), null, null, null));
  }

  /** Completes the record, once a node is observed to be writable and no intent is left. */
  void complete(String primary, Instant now) {
    ended = now;
    // Some intents, such as a restart, are meant to keep the same primary.
    boolean same = primary.equals(start.from()) && !primary.equals(notes.get(Intent.SUCCESSOR));
    result = same ? Result.ABANDONED : Result.DONE;
    to = same ? to : primary;
    message =
        same
            ? "%s is the primary again: %s".formatted(primary, lastRememberedReason())
            : "%s is the primary".formatted(primary);
  }

  /** Abandons the record, because another intent started before this one finished. */
  void replacedBy(Memory next, Instant now) {
    ended = now;
    result = Result.ABANDONED;
    message = "superseded by %s at epoch %d".formatted(kindOf(next), next.epoch());
  }

  FailoverRecordSpec spec() {
    var otherNotes = new TreeMap<>(notes);
    String loss = otherNotes.remove(Intent.LOSS);
    Instant end = ended;
    return new FailoverRecordSpec(
        start.kind(),
        start.topology(),
        start.epoch(),
        start.intent(),
        start.reason(),
        start.from(),
        to,
        result,
        message,
        loss,
        start.lastSeen().map(FailoverRecordBuilder::formatTime).orElse(null),
        formatTime(start.at()),
        end == null ? null : formatTime(end),
        end == null ? null : millisSinceStart(end),
        start.nodes(),
        otherNotes,
        phases(),
        steps);
  }

  private void copyFromIntent(Intent intent) {
    notes.putAll(intent.notes());
    if (!intent.target().isEmpty() && !intent.target().equals(start.from())) {
      to = intent.target();
    }
  }

  private String lastRememberedReason() {
    return steps.reversed().stream()
        .filter(step -> step.kind().equals(REMEMBER))
        .map(RecordedStep::reason)
        .findFirst()
        .orElse(start.reason());
  }

  /** Adds a step, or merges it with the one that it continues. Returns whether it was added. */
  private boolean addOrMerge(RecordedStep next) {
    if (!continuesLastStep(next)) {
      boolean belowLimit = steps.size() < MAX_STEPS;
      if (belowLimit) {
        steps.add(next);
      }
      return belowLimit;
    }
    RecordedStep last = steps.removeLast();
    boolean waits = next.kind().equals(WAIT);
    steps.add(
        new RecordedStep(
            next.kind(),
            next.node(),
            next.reason(),
            next.after(),
            next.millis() == null || last.millis() == null ? null : last.millis() + next.millis(),
            next.failure(),
            waits ? null : (last.times() == null ? 1 : last.times()) + 1));
    return false;
  }

  /**
   * Whether the step replaces the previous one. A reason may contain values that change with each
   * reconciliation, such as how much is left to apply, and it is never parsed. So attempts are
   * identified by their kind, node and failure, and a long series of waits is reduced to the first
   * four and the latest.
   */
  private boolean continuesLastStep(RecordedStep next) {
    if (steps.isEmpty() || !steps.getLast().kind().equals(next.kind())) {
      return false;
    }
    RecordedStep last = steps.getLast();
    return switch (next.kind()) {
      case WAIT -> last.reason().equals(next.reason()) || endsWithMaxWaits();
      case REMEMBER -> last.reason().equals(next.reason());
      default ->
          Objects.equals(last.node(), next.node())
              && Objects.equals(last.failure(), next.failure());
    };
  }

  private boolean endsWithMaxWaits() {
    return steps.reversed().stream().takeWhile(step -> step.kind().equals(WAIT)).count()
        >= MAX_CONSECUTIVE_WAITS;
  }

  private List<Phase> phases() {
    var phases = new ArrayList<Phase>();
    long until = 0;
    for (RecordedStep step : steps) {
      long duration = step.after() - until;
      until = step.after();
      if (!phases.isEmpty() && phases.getLast().name().equals(step.kind())) {
        duration += phases.removeLast().millis();
      }
      phases.add(new Phase(step.kind(), duration));
    }
    if (ended != null) {
      phases.add(new Phase(AWAIT_WRITABLE, millisSinceStart(ended) - until));
    }
    return phases;
  }

  private long millisSinceStart(Instant now) {
    return Math.max(0, Duration.between(start.at(), now).toMillis());
  }

  private static Map<String, ObservedNode> observedNodes(FailoverObservation observed) {
    var nodes = new TreeMap<String, ObservedNode>();
    for (NodeReport node : observed.report().nodes()) {
      String position = node.position();
      nodes.put(
          node.name(),
          new ObservedNode(
              !observed.unreachable().contains(node.name()),
              node.role(),
              node.problem(),
              position.length() > MAX_POSITION_LENGTH
                  ? position.substring(0, MAX_POSITION_LENGTH) + "…"
                  : position,
              node.lagSeconds().isPresent() ? node.lagSeconds().getAsLong() : null));
    }
    return nodes;
  }

  private static String formatTime(Instant at) {
    return at.truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
