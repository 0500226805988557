package io.upm.runtime.call;

import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.runtime.agent.Following;
import io.upm.runtime.agent.Following.End;
import io.upm.runtime.agent.Following.Report;
import io.upm.runtime.call.CallDecision.Step;
import io.upm.runtime.call.CallView.Lacking;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides the next step for a GrpcCall. Pure.
 *
 * <ol>
 *   <li>The operation id is derived from the call and the attempt, and an agent never runs an id
 *       twice. Starting an operation is therefore idempotent.
 *   <li>Once the operation is known to have started, it is only watched. If the agent then does not
 *       know it, for example after losing its volume, the call fails with an unknown outcome.
 *   <li>A failed attempt is retried only if the plugin marks the failure as retryable.
 *   <li>A call that has not started is cancelled immediately. A running one is cancelled only if
 *       its action allows that.
 * </ol>
 */
final class DecideCall {
  /** The delay before a busy agent or a broken connection is retried. */
  static final Duration PAUSE = Duration.ofSeconds(5);

  private final CallView view;
  private final GrpcCallSpec spec;

  private DecideCall(CallView view) {
    this.view = view;
    this.spec = view.call().getSpec();
  }

  static CallDecision decide(CallView view) {
    return new DecideCall(view).decide();
  }

  private CallDecision decide() {
    GrpcCallStatus status = view.status();
    if (status != null && status.ended()) {
      return ended(status);
    }
    Optional<Following.Heard> heard = view.heard().map(CallView.Word::heard);
    Optional<Report> report = heard.flatMap(Following.Heard::report);
    if (report.filter(said -> said.phase() != Following.Phase.RUNNING).isPresent()) {
      return over(report.get());
    }
    End end = heard.map(Following.Heard::end).orElse(End.NONE);
    boolean begun = report.isPresent() || (status != null && status.phase() == Phase.RUNNING);
    if (begun && end == End.UNKNOWN) {
      return finish(
          Phase.FAILED,
          "the agent no longer knows operation %s, so its progress is unknown"
              .formatted(view.operation()),
          report);
    }
    return begun ? running(report, end) : pending(heard, end);
  }

  private CallDecision ended(GrpcCallStatus status) {
    String completed = status.completionTime();
    Optional<Duration> left =
        completed == null
            ? Optional.empty()
            : spec.timeToLive()
                .map(life -> Duration.between(view.now(), Instant.parse(completed).plus(life)));
    boolean over = left.filter(one -> !one.isPositive()).isPresent();
    return new CallDecision(
        over ? Step.DELETE : Step.FORGET,
        java.util.Objects.requireNonNull(status.phase()),
        "",
        view.attempt(),
        Optional.empty(),
        Optional.empty(),
        over ? Optional.empty() : left);
  }

  private CallDecision over(Report report) {
    return switch (report.phase()) {
      case SUCCEEDED -> finish(Phase.SUCCEEDED, report.message(), Optional.of(report));
      case CANCELLED ->
          spec.cancelled()
              ? finish(Phase.CANCELLED, report.message(), Optional.of(report))
              : finish(Phase.FAILED, overdue(), Optional.of(report));
      case FAILED, RUNNING -> failed(report);
    };
  }

  private CallDecision failed(Report report) {
    int attempt = view.attempt();
    boolean again =
        report.retryable() && attempt < spec.attempts() && !spec.cancelled() && !isOverdue();
    if (!again) {
      return finish(Phase.FAILED, report.message(), Optional.of(report));
    }
    return new CallDecision(
        Step.NONE,
        Phase.PENDING,
        "attempt %d of %d failed: %s".formatted(attempt, spec.attempts(), report.message()),
        attempt + 1,
        Optional.empty(),
        Optional.empty(),
        Optional.of(PAUSE));
  }

  private CallDecision running(Optional<Report> report, End end) {
    boolean unwanted = spec.cancelled() || isOverdue();
    boolean followed = view.heard().isPresent() && end == End.NONE;
    Step step =
        !followed && view.connected() && isDue()
            ? Step.FOLLOW
            : followed && unwanted ? Step.CANCEL : Step.NONE;
    Optional<Lacking> lacking =
        view.connected() || followed
            ? Optional.empty()
            : Optional.of(
                new Lacking("the agent of Unit %s is connected".formatted(spec.targetUnit()), ""));
    return new CallDecision(
        step,
        Phase.RUNNING,
        unwanted ? notCancelled() : report.map(Report::message).orElse(""),
        view.attempt(),
        report,
        lacking,
        soonest(step == Step.NONE && !followed ? Optional.of(PAUSE) : Optional.empty()));
  }

  /** Prefers the agent's message if the action cannot be cancelled. */
  private String notCancelled() {
    return view.heard()
        .map(word -> word.heard().problem())
        .filter(problem -> !problem.isEmpty())
        .orElse("cancelling");
  }

  private CallDecision pending(Optional<Following.Heard> heard, End end) {
    if (spec.cancelled()) {
      return finish(Phase.CANCELLED, "cancelled before it started", Optional.empty());
    }
    if (end == End.REFUSED) {
      return finish(Phase.FAILED, heard.orElseThrow().problem(), Optional.empty());
    }
    if (!view.problems().isEmpty()) {
      return finish(
          Phase.FAILED,
          view.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")),
          Optional.empty());
    }
    Optional<Lacking> lacking =
        view.lacking()
            .or(() ->
                heard
                    .map(Following.Heard::problem)
                    .filter(problem -> !problem.isEmpty())
                    .map(problem -> new Lacking("the agent can start it: " + problem, "")));
    if (isOverdue()) {
      return finish(
          Phase.FAILED,
          overdue() + lacking.map(one -> " while waiting until " + one.predicate()).orElse(""),
          Optional.empty());
    }
    boolean free = view.heard().isEmpty() || (end != End.NONE && isDue());
    boolean begins = view.lacking().isEmpty() && free;
    return new CallDecision(
        begins ? Step.BEGIN : Step.NONE,
        Phase.PENDING,
        lacking.map(one -> "waiting until " + one.predicate()).orElse("starting"),
        view.attempt(),
        Optional.empty(),
        lacking,
        soonest(begins && end == End.NONE ? Optional.empty() : Optional.of(PAUSE)));
  }

  /** Returns whether the last watch was started long enough ago to start another. */
  private boolean isDue() {
    return view.heard().map(word -> !view.now().isBefore(word.since().plus(PAUSE))).orElse(true);
  }

  /**
   * Returns the final status. The watch is released only by the next reconciliation, which sees
   * that status. Otherwise a reconciliation in between would start a new watch.
   */
  private CallDecision finish(Phase phase, String message, Optional<Report> report) {
    return new CallDecision(
        Step.NONE,
        phase,
        message,
        view.attempt(),
        report,
        Optional.empty(),
        spec.timeToLive().filter(life -> life.compareTo(PAUSE) < 0).or(() -> Optional.of(PAUSE)));
  }

  private Optional<Instant> deadline() {
    return spec.deadline()
        .map(after -> Instant.parse(view.call().getMetadata().getCreationTimestamp()).plus(after));
  }

  private boolean isOverdue() {
    return deadline().filter(deadline -> !view.now().isBefore(deadline)).isPresent();
  }

  private String overdue() {
    return "its deadline of %d s has expired".formatted(spec.deadline().orElseThrow().toSeconds());
  }

  private Optional<Duration> soonest(Optional<Duration> wanted) {
    Optional<Duration> left =
        deadline()
            .map(deadline -> Duration.between(view.now(), deadline))
            .filter(Duration::isPositive);
    if (left.isEmpty()) {
      return wanted;
    }
    return wanted.filter(one -> one.compareTo(left.get()) < 0).or(() -> left);
  }
}
