package io.upm.runtime.topology;

import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.Deed;
import io.upm.api.FailoverRecordSpec.Phase;
import io.upm.api.FailoverRecordSpec.Result;
import io.upm.api.FailoverRecordSpec.SeenNode;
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
final class Chronicle {
  static final String WAIT = "wait";
  static final String REMEMBER = "remember";

  /** The phase from the last step until a node is observed to be writable. */
  static final String OPEN = "see-it-open";

  /** Later steps are dropped, so that an endless retry doesn't make the record grow. */
  private static final int MOST_STEPS = 200;

  private static final int LONGEST_POSITION = 4096;

  /** What is known when the change starts. */
  private record Beginning(
      String kind,
      String topology,
      long epoch,
      String intent,
      String reason,
      String from,
      Optional<Instant> lastSeen,
      Instant at,
      Map<String, SeenNode> nodes) {}

  private final Beginning beginning;
  private final Map<String, String> notes = new TreeMap<>();
  private final List<Deed> steps = new ArrayList<>();
  private @Nullable String to;
  private String message;
  private Result result = Result.UNDER_WAY;
  private @Nullable Instant ended;

  private Chronicle(Beginning beginning) {
    this.beginning = beginning;
    this.message = beginning.reason();
  }

  /**
   * Whether the next memory starts a change of primary, which is a new intent at a higher epoch. An
   * existing intent may raise the epoch again, and that starts no new change.
   */
  static boolean begins(Memory before, Memory next) {
    return before.source().isPresent()
        && next.epoch() > before.epoch()
        && next.intent().filter(intent -> !goesOn(before, intent)).isPresent();
  }

  private static boolean goesOn(Memory before, Intent next) {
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
  static Chronicle begin(
      FailoverObservation observed, Remember remembered, Optional<Instant> lastSeen, Instant now) {
    Memory next = remembered.memory();
    Intent intent = next.intent().orElseThrow();
    var chronicle =
        new Chronicle(
            new Beginning(
                observed.kind(),
                observed.owner().getMetadata().getName(),
                next.epoch(),
                intent.kind(),
                remembered.reason(),
                observed.memory().source().orElseThrow(),
                lastSeen,
                now,
                seen(observed)));
    chronicle.learn(intent);
    return chronicle;
  }

  /** Continues a record that a previous runtime process started. */
  static Chronicle resume(FailoverRecordSpec spec) {
    var chronicle =
        new Chronicle(
            new Beginning(
                spec.kind(),
                spec.topology(),
                spec.epoch(),
                spec.intent(),
                spec.reason(),
                spec.from(),
                Optional.ofNullable(spec.lastSeen()).map(Instant::parse),
                Instant.parse(spec.began()),
                spec.before()));
    chronicle.notes.putAll(spec.notes());
    Optional.ofNullable(spec.loss()).ifPresent(loss -> chronicle.notes.put(Intent.LOSS, loss));
    chronicle.steps.addAll(spec.steps());
    chronicle.to = spec.to();
    chronicle.message = spec.message();
    return chronicle;
  }

  long epoch() {
    return beginning.epoch();
  }

  /**
   * Records an attempted step.
   *
   * @return whether the record should be written now
   */
  boolean did(Step step, Duration took, Optional<String> failure, Instant now) {
    message = step.node() + ": " + failure.orElse(step.reason());
    return add(
        new Deed(
            step.kind(),
            step.node(),
            step.reason(),
            after(now),
            took.toMillis(),
            failure.orElse(null),
            null));
  }

  /**
   * Records a wait.
   *
   * @return whether the record should be written now
   */
  boolean awaits(WaitFor awaited, Instant now) {
    message = "waiting until " + awaited.predicate();
    return add(new Deed(WAIT, null, awaited.predicate(), after(now), null, null, null));
  }

  void remembered(Memory next, String reason, Instant now) {
    message = reason;
    next.intent().ifPresent(this::learn);
    if (next.intent().isEmpty()) {
      to = next.source().filter(source -> !source.equals(beginning.from())).orElse(to);
    }
    add(new Deed(REMEMBER, null, reason, after(now), null, null, null));
  }

  /** Completes the record, once a node is observed to be writable and no intent is left. */
  void over(String writer, Instant now) {
    ended = now;
    // Some intents, such as a restart, are meant to keep the same primary.
    boolean same = writer.equals(beginning.from()) && !writer.equals(notes.get(Intent.SUCCESSOR));
    result = same ? Result.ABANDONED : Result.DONE;
    to = same ? to : writer;
    message =
        same
            ? "%s is the primary again: %s".formatted(writer, lastWords())
            : "%s is the primary".formatted(writer);
  }

  /** Abandons the record, because another intent started before this one finished. */
  void replacedBy(Intent next, Instant now) {
    ended = now;
    result = Result.ABANDONED;
    message = "superseded by %s at epoch %d".formatted(next.kind(), next.epoch());
  }

  FailoverRecordSpec spec() {
    var told = new TreeMap<>(notes);
    String loss = told.remove(Intent.LOSS);
    Instant end = ended;
    return new FailoverRecordSpec(
        beginning.kind(),
        beginning.topology(),
        beginning.epoch(),
        beginning.intent(),
        beginning.reason(),
        beginning.from(),
        to,
        result,
        message,
        loss,
        beginning.lastSeen().map(Chronicle::time).orElse(null),
        time(beginning.at()),
        end == null ? null : time(end),
        end == null ? null : after(end),
        beginning.nodes(),
        told,
        phases(),
        steps);
  }

  private void learn(Intent intent) {
    notes.putAll(intent.notes());
    if (!intent.target().isEmpty() && !intent.target().equals(beginning.from())) {
      to = intent.target();
    }
  }

  private String lastWords() {
    return steps.reversed().stream()
        .filter(step -> step.kind().equals(REMEMBER))
        .map(Deed::reason)
        .findFirst()
        .orElse(beginning.reason());
  }

  /** Adds a step, or merges it with an identical previous one. Returns whether it was added. */
  private boolean add(Deed next) {
    if (steps.isEmpty() || !isSame(steps.getLast(), next)) {
      boolean room = steps.size() < MOST_STEPS;
      if (room) {
        steps.add(next);
      }
      return room;
    }
    Deed last = steps.removeLast();
    boolean waits = next.kind().equals(WAIT);
    steps.add(
        new Deed(
            next.kind(),
            next.node(),
            next.reason(),
            next.after(),
            next.millis() == null || last.millis() == null ? null : last.millis() + next.millis(),
            next.failure(),
            waits ? null : (last.times() == null ? 1 : last.times()) + 1));
    return false;
  }

  private static boolean isSame(Deed last, Deed next) {
    return last.kind().equals(next.kind())
        && Objects.equals(last.node(), next.node())
        && withoutDetails(last.reason()).equals(withoutDetails(next.reason()))
        && Objects.equals(last.failure(), next.failure());
  }

  /**
   * Drops the text after a semicolon, which often changes between reconciliations (for example, how
   * much is left to apply).
   */
  private static String withoutDetails(String sentence) {
    int end = sentence.indexOf(';');
    return end < 0 ? sentence : sentence.substring(0, end);
  }

  private List<Phase> phases() {
    var phases = new ArrayList<Phase>();
    long until = 0;
    for (Deed step : steps) {
      long took = step.after() - until;
      until = step.after();
      if (!phases.isEmpty() && phases.getLast().name().equals(step.kind())) {
        took += phases.removeLast().millis();
      }
      phases.add(new Phase(step.kind(), took));
    }
    if (ended != null) {
      phases.add(new Phase(OPEN, after(ended) - until));
    }
    return phases;
  }

  private long after(Instant now) {
    return Math.max(0, Duration.between(beginning.at(), now).toMillis());
  }

  private static Map<String, SeenNode> seen(FailoverObservation observed) {
    var nodes = new TreeMap<String, SeenNode>();
    for (NodeReport node : observed.report().nodes()) {
      String position = node.position();
      nodes.put(
          node.name(),
          new SeenNode(
              !observed.unreachable().contains(node.name()),
              node.role(),
              node.problem(),
              position.length() > LONGEST_POSITION
                  ? position.substring(0, LONGEST_POSITION) + "…"
                  : position,
              node.lagSeconds().isPresent() ? node.lagSeconds().getAsLong() : null));
    }
    return nodes;
  }

  private static String time(Instant at) {
    return at.truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
