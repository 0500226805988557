package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.workflows.definition.Condition;
import io.upm.hub.workflows.definition.Durations;
import io.upm.hub.workflows.definition.Template;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.run.RunProgress.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a run does next, and what it becomes after each outcome. Its static methods are pure
 * functions; an instance is only the draft of one result.
 *
 * <p>The invariants are: a write is only journaled while the run is cleared; a journal is only
 * dropped once all of its writes have happened, or none has; and a step that is done never runs
 * again, unless a user retries the run and the step's result has failed.
 */
final class RunDecide {
  /** How long a step without a timeout of its own waits for a cluster. */
  static final Duration OUTAGE_TIMEOUT = Duration.ofMinutes(30);

  /** How long a failed run keeps its parameters, so that it can be retried. */
  static final Duration RETRY_PERIOD = Duration.ofDays(7);

  private static final Duration CANCEL_TIMEOUT = Duration.ofMinutes(1);

  /** A decision wakes the run. This only catches what doesn't, such as a change of a group. */
  private static final Duration VERDICT_INTERVAL = Duration.ofMinutes(1);

  private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(10);

  /** The pieces of work. Each is safe to repeat. */
  enum Task {
    /** Confirms the approval, the window and the plan, and locks the targets. */
    CLEAR,
    /** Does what the current step says. For an apply, that is to journal its writes. */
    STEP,
    /** Sends the writes of the journal that have not happened. */
    SEND,
    CANCEL
  }

  /**
   * @param due when to go on; null if nothing is left to do
   */
  record Decision(Run run, @Nullable Instant due) {}

  private final Run run;
  private final Instant now;
  private final RunSecrets secrets;
  private final List<RunProgress.Step> steps;
  private final List<String> remains = new ArrayList<>();
  private final ObjectNode results;
  private RunPlan plan;
  private RunState state;
  private String message;
  private int attempt;
  private int index;
  private int stage;
  private boolean cleared;
  private boolean begun;
  private Map<String, String> uids;
  private @Nullable WriteJournal journal;
  private @Nullable Instant outageSince;
  private @Nullable Instant due;

  private RunDecide(Run run, Instant now) {
    RunProgress progress = run.progress();
    this.run = run;
    this.now = now;
    secrets = run.secrets();
    steps = new ArrayList<>(progress.steps());
    results = run.data().results().deepCopy();
    plan = run.plan();
    state = progress.state();
    message = progress.message();
    attempt = progress.attempt();
    index = progress.index();
    stage = progress.stage();
    cleared = progress.cleared();
    begun = progress.begun();
    uids = progress.uids();
    journal = run.data().journal();
    due = now;
  }

  /** Returns the progress of a run whose checks have passed and whose plan is made. */
  static RunProgress requested(Workflow workflow, Instant now) {
    int approval = workflow.approvalIndex();
    RunProgress.Step started = RunProgress.Step.pending(0).startedAt(now, null);
    return new RunProgress(
        RunState.REQUESTED,
        "",
        /* attempt= */ 1,
        approval,
        /* stage= */ 0,
        /* cleared= */ false,
        /* begun= */ false,
        null,
        Map.of(),
        IntStream.range(0, workflow.steps().size())
            .mapToObj(one ->
                one < approval
                    ? started.endedAs(Status.DONE, "", now)
                    : one == approval ? started : RunProgress.Step.pending(0))
            .toList(),
        List.of());
  }

  /** Returns the next task of a run that has not ended. */
  static Task nextTask(Run run) {
    RunProgress progress = run.progress();
    boolean hasJournal = run.data().journal() != null;
    if (run.isCancelling()) {
      return hasJournal && progress.cleared() ? Task.SEND : Task.CANCEL;
    }
    if (!progress.cleared() && progress.index() > run.workflow().windowIndex()) {
      return Task.CLEAR;
    }
    return hasJournal ? Task.SEND : Task.STEP;
  }

  static Decision after(Run run, RunOutcome outcome, Instant now) {
    var draft = new RunDecide(run, now);
    switch (outcome) {
      case RunOutcome.Done done -> draft.finishStep(done);
      case RunOutcome.Waiting waiting -> draft.keepWaiting(waiting.message());
      case RunOutcome.Sleeping sleeping -> draft.sleepUntil(sleeping.until());
      case RunOutcome.Unavailable unavailable -> draft.waitForCluster(unavailable.message());
      case RunOutcome.Held held -> draft.hold(held.verdict());
      case RunOutcome.Cleared clearance -> draft.clear(clearance);
      case RunOutcome.PlanChanged changed -> draft.returnToApproval(changed.plan());
      case RunOutcome.Journaled journaled -> draft.keepJournal(journaled);
      case RunOutcome.Discarded _ -> draft.journal = null;
      case RunOutcome.Failed failed -> draft.fail(failed.message(), failed.redo());
      case RunOutcome.Refused refused -> draft.failWrite(refused.message());
      case RunOutcome.Cancelled cancelled -> draft.cancel(cancelled.notes());
      case RunOutcome.Abandoned abandoned -> {
        draft.end(RunState.CANCELLED, Status.CANCELLED, abandoned.message());
        // The run may have gone further than the store says, so its advice could be wrong.
        draft.remains.clear();
      }
    }
    return draft.decision();
  }

  /** Returns a failed run as it continues. It is cleared again before anything else. */
  static Run retried(Run run, String user, Instant now) {
    var draft = new RunDecide(run, now);
    String redo = run.stepProgress().redo();
    int first = redo.isEmpty() ? draft.index : run.workflow().indexOf(redo);
    for (int one = first; one <= draft.index; one++) {
      draft.steps.set(
          one, RunProgress.Step.pending(draft.steps.get(one).round() + (redo.isEmpty() ? 0 : 1)));
      draft.results.remove(run.workflow().steps().get(one).name());
    }
    if (run.step().action() instanceof Workflow.Approve) {
      // It has its stage already, and the decisions of that stage still count.
      draft.steps.set(draft.index, draft.current().startedAt(now, null));
    }
    draft.index = first;
    draft.attempt++;
    draft.state = RunState.REQUESTED;
    draft.message = "%s has asked for a retry.".formatted(user);
    draft.enterStep();
    return draft.decision().run();
  }

  private void finishStep(RunOutcome.Done done) {
    begun |= step().action() instanceof Workflow.Apply;
    journal = null;
    results.set(step().name(), done.result());
    steps.set(index, current().endedAs(Status.DONE, secrets.message(done.message()), now));
    enterStep();
  }

  /** Moves on to the next step that has to run, and starts it. */
  private void enterStep() {
    for (; index < steps.size(); index++) {
      if (current().status() == Status.DONE) {
        continue;
      }
      // Its conditions may need the results of the checks, which the clearance brings.
      if (!cleared && index > run.workflow().windowIndex()) {
        return;
      }
      if (journal != null || current().status() == Status.RUNNING || isWanted()) {
        startStep();
        return;
      }
      steps.set(index, current().endedAs(Status.SKIPPED, "", now));
    }
    index = steps.size() - 1;
    state = RunState.DONE;
    message = "All steps are done.";
    cleared = false;
    due = null;
  }

  private boolean isWanted() {
    try {
      return Condition.allHold(step().when(), MissingNode.getInstance(), scope());
    } catch (ApiProblem _) {
      // A longer string with an absent value equals nothing.
      return false;
    }
  }

  private void startStep() {
    if (cleared) {
      state = RunState.RUNNING;
      message = step().title() + ".";
    }
    if (current().status() == Status.RUNNING) {
      return;
    }
    if (step().action() instanceof Workflow.Approve && index > run.workflow().approvalIndex()) {
      stage++;
    }
    Instant deadline =
        switch (step().action()) {
          case Workflow.Await await -> now.plus(await.timeout());
          case Workflow.AwaitEffect await -> now.plus(await.timeout());
          default -> null;
        };
    steps.set(index, current().startedAt(now, deadline));
  }

  private void keepWaiting(String reason) {
    Instant deadline = current().deadline();
    Instant started = Objects.requireNonNullElse(current().started(), now.minusSeconds(20));
    if (deadline != null && !now.isBefore(deadline)) {
      fail(
          "It did not end within %s. %s Retry the run to wait again."
              .formatted(Durations.format(Duration.between(started, deadline)), reason),
          "");
      return;
    }
    // The longer it has taken, the less a few seconds matter.
    Duration interval = Duration.between(started, now).dividedBy(10);
    report(RunState.RUNNING, reason);
    due =
        now.plus(
            interval.compareTo(MIN_POLL_INTERVAL) < 0
                ? MIN_POLL_INTERVAL
                : interval.compareTo(MAX_POLL_INTERVAL) > 0 ? MAX_POLL_INTERVAL : interval);
  }

  private void sleepUntil(Instant time) {
    report(RunState.RUNNING, "It waits until %s.".formatted(toSeconds(time)));
    due = time;
  }

  private void waitForCluster(String reason) {
    Instant since = Objects.requireNonNullElse(run.progress().outageSince(), now);
    Instant deadline =
        run.isCancelling()
            ? since.plus(CANCEL_TIMEOUT)
            : Objects.requireNonNullElse(current().deadline(), since.plus(OUTAGE_TIMEOUT));
    if (!now.isBefore(deadline)) {
      fail("%s The run has waited for it since %s.".formatted(reason, toSeconds(since)), "");
      return;
    }
    outageSince = since;
    report(
        RunState.RUNNING,
        "%s The run has waited since %s, and gives up at %s."
            .formatted(reason, toSeconds(since), toSeconds(deadline)));
    due = now.plus(MIN_POLL_INTERVAL.multipliedBy(2));
  }

  private void hold(RunSupervisor.Verdict verdict) {
    switch (verdict.kind()) {
      case REJECTED -> end(RunState.REJECTED, Status.CANCELLED, verdict.message());
      case EXPIRED -> end(RunState.EXPIRED, Status.CANCELLED, verdict.message());
      default -> {
        // Between two changes it keeps its locks, so that no other run comes between them.
        cleared &= begun;
        report(
            verdict.kind() == RunSupervisor.Verdict.Kind.AWAIT_WINDOW
                ? RunState.AWAITING_WINDOW
                : RunState.AWAITING_APPROVAL,
            verdict.message());
        Instant latest = now.plus(VERDICT_INTERVAL);
        Instant until = Objects.requireNonNullElse(verdict.until(), latest);
        due = until.isAfter(latest) ? latest : until.isAfter(now) ? until : now.plusSeconds(1);
      }
    }
  }

  private void clear(RunOutcome.Cleared clearance) {
    cleared = true;
    results.setAll(clearance.results());
    uids = clearance.uids();
    enterStep();
  }

  private void returnToApproval(RunPlan changed) {
    Workflow workflow = run.workflow();
    plan = changed;
    cleared = false;
    index = workflow.approvalIndex();
    for (int one = index; one < steps.size(); one++) {
      if (one <= workflow.windowIndex() || steps.get(one).status() != Status.DONE) {
        steps.set(one, RunProgress.Step.pending(0));
      }
    }
    enterStep();
    report(RunState.REQUESTED, "The plan has changed, so earlier approvals no longer count.");
    // If no rule asks for an approval, a plan that keeps changing must not become a busy loop.
    due = now.plus(MIN_POLL_INTERVAL);
  }

  private void keepJournal(RunOutcome.Journaled journaled) {
    journal = journaled.journal();
    begun |= journaled.journal().sent() > 0;
    results.setAll(journaled.results());
  }

  private void failWrite(String reason) {
    if (journal != null && journal.sent() == 0) {
      journal = null;
    }
    fail(reason, "");
  }

  private void fail(String reason, String redo) {
    if (run.isCancelling()) {
      cancel(List.of(reason));
      return;
    }
    steps.set(index, current().withRedo(redo));
    end(RunState.FAILED, Status.FAILED, reason);
    message = secrets.message("The step \"%s\" has failed. %s".formatted(step().title(), reason));
    due = now.plus(RETRY_PERIOD);
  }

  private void cancel(List<String> notes) {
    notes.forEach(note -> remains.add(secrets.message(note)));
    end(
        RunState.CANCELLED,
        Status.CANCELLED,
        "%s has cancelled the run. %s"
            .formatted(
                run.cancelledBy(),
                begun || journal != null
                    ? "Completed steps are not undone."
                    : "Nothing was changed."));
  }

  private void end(RunState ending, Status ofStep, String reason) {
    if (journal != null) {
      remains.add(secrets.message(journal.describeUnfinished()));
      results.set(step().name(), journal.result());
    }
    IntStream.rangeClosed(0, index)
        .filter(this::hasLeftSomething)
        .mapToObj(one -> Template.message(run.workflow().steps().get(one).remains(), scope()))
        .forEach(text -> remains.add(secrets.message(text)));
    state = ending;
    message = secrets.message(reason);
    steps.set(index, current().endedAs(ofStep, message, now));
    cleared = false;
    due = null;
  }

  /**
   * A text ends when its later step has begun, not when that is done: its write may have happened,
   * and advice such as starting the source of a move would then be unsafe.
   */
  private boolean hasLeftSomething(int one) {
    Workflow.Step step = run.workflow().steps().get(one);
    return hasBegun(one)
        && !step.remains().isEmpty()
        && (step.remainsUntil().isEmpty()
            || !hasTakenEffect(run.workflow().indexOf(step.remainsUntil())));
  }

  private boolean hasBegun(int one) {
    Status status = steps.get(one).status();
    // After a retry, a step that had begun is pending until the run is cleared again.
    return run.workflow().steps().get(one).action() instanceof Workflow.Apply
        ? hasTakenEffect(one)
        : status == Status.DONE
            || status == Status.RUNNING
            || (status == Status.PENDING && attempt > 1);
  }

  /** Whether a step is done, or is an apply whose writes may have been sent. */
  private boolean hasTakenEffect(int one) {
    return steps.get(one).status() == Status.DONE || (one == index && journal != null);
  }

  private void report(RunState reported, String text) {
    state = reported;
    message = secrets.message(text);
    steps.set(index, current().withMessage(message));
  }

  private Decision decision() {
    var progress =
        new RunProgress(
            state,
            message,
            attempt,
            index,
            stage,
            cleared,
            begun,
            outageSince,
            uids,
            List.copyOf(steps),
            List.copyOf(remains));
    var data = new Run.Data(run.data().parameters(), results, journal);
    return new Decision(
        new Run(run.identity(), run.workflow(), plan, progress, data, run.cancelledBy()), due);
  }

  private Workflow.Step step() {
    return run.workflow().steps().get(index);
  }

  private RunProgress.Step current() {
    return steps.get(index);
  }

  private Template.Scope scope() {
    return Template.Scope.of(run.valuesWith(results));
  }

  private static Instant toSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
