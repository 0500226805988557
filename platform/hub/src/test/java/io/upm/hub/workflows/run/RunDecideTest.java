package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.definition.WorkflowParser;
import io.upm.hub.workflows.run.RunSupervisor.Verdict;
import io.upm.hub.workflows.run.WriteJournal.Seen;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Drives both pure decisions through random histories, against a model of tickets and objects. Any
 * outcome may be lost after its task has had its effect, as it is when a replica dies.
 */
class RunDecideTest {
  private static final Workflow WORKFLOW =
      WorkflowParser.parse(
          """
          name: test
          title: A test
          steps:
            - {name: first, kind: apply, title: First, method: POST, path: /a, remains: First is kept., remainsUntil: second}
            - {name: wait, kind: await, title: Wait, get: /a, until: [{exists: true}], redo: first}
            - {name: never, kind: apply, title: Never, method: POST, path: /a, when: [{value: a, equals: b}]}
            - {name: again, kind: approve, title: Again}
            - {name: second, kind: apply, title: Second, method: POST, path: /a}
          """,
          WorkflowParser.Routes.UNCHECKED);
  private static final Seen ABSENT = Seen.of(HubJson.object());

  @Test
  void noHistoryRepeatsAWriteOrWritesWithoutApproval() {
    var endings = EnumSet.noneOf(RunState.class);
    for (int seed = 0; seed < 400; seed++) {
      var history = new History(new Random(seed));
      try {
        endings.add(history.play());
      } catch (AssertionError e) {
        throw new AssertionError("Seed " + seed, e);
      }
    }
    assertThat(endings).contains(RunState.DONE, RunState.CANCELLED, RunState.REJECTED);
  }

  private static RunPlan plan(int version) {
    return new RunPlan("digest-" + version, "", "", null, List.of());
  }

  private static final class History {
    private final Random random;
    private final Map<String, Seen> objects = new HashMap<>();
    private final List<String> writes = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private String approved = "";
    private int plans;
    private Run run;

    History(Random random) {
      this.random = random;
      objects.put("set", new Seen("uid", 1, "", "1", false));
      run =
          new Run(
              new Run.Identity(1, "id", "ada", "account"),
              WORKFLOW,
              plan(0),
              RunDecide.requested(WORKFLOW, now),
              Run.Data.empty(),
              "");
    }

    RunState play() {
      for (int turn = 0; turn < 2000; turn++) {
        RunState state = run.progress().state();
        if (state == RunState.FAILED) {
          run = RunDecide.retried(run, "ada", now);
        } else if (state.hasEnded()) {
          checkEnding();
          return state;
        } else {
          takeTurn();
        }
      }
      throw new AssertionError("The run doesn't end: " + run.progress());
    }

    private void takeTurn() {
      if (chance(60)) {
        run = new Run(run.identity(), WORKFLOW, run.plan(), run.progress(), run.data(), "bob");
      }
      now = now.plusSeconds(chance(20) ? 3600 : 1);
      RunOutcome outcome = perform(RunDecide.nextTask(run));
      if (chance(4)) {
        return;
      }
      RunOutcome seen = chance(6) ? new RunOutcome.Unavailable("It is down.") : outcome;
      RunDecide.Decision decision = RunDecide.after(run, seen, now);
      assertThat(decision).isEqualTo(RunDecide.after(run, seen, now));
      run = decision.run();
      RunState state = run.progress().state();
      assertThat(decision.due() == null).isEqualTo(state.hasEnded() && state != RunState.FAILED);
      assertThat(state.hasEnded() && run.progress().cleared()).as("A lock is kept").isFalse();
    }

    private RunOutcome perform(RunDecide.Task task) {
      return switch (task) {
        case CANCEL -> new RunOutcome.Cancelled(List.of());
        case SEND -> send(Objects.requireNonNull(run.data().journal()));
        case CLEAR ->
            !isApproved()
                ? askApprovers()
                : !run.progress().begun() && run.data().journal() == null && chance(4)
                    ? new RunOutcome.PlanChanged(plan(++plans))
                    : new RunOutcome.Cleared(HubJson.object(), Map.of());
        case STEP ->
            switch (run.step().action()) {
              case Workflow.Apply _ -> journal();
              case Workflow.Await _ ->
                  chance(2)
                      ? new RunOutcome.Waiting("It runs.")
                      : chance(4) ? new RunOutcome.Failed("No.", "first") : new RunOutcome.Done("");
              default -> isApproved() ? new RunOutcome.Done("") : askApprovers();
            };
      };
    }

    private boolean isApproved() {
      return approved.equals(run.plan().digest() + run.progress().stage());
    }

    private RunOutcome askApprovers() {
      if (chance(2)) {
        approved = run.plan().digest() + run.progress().stage();
      }
      Verdict.Kind kind = chance(40) ? Verdict.Kind.REJECTED : Verdict.Kind.AWAIT_APPROVAL;
      return new RunOutcome.Held(new Verdict(kind, "", null));
    }

    private RunOutcome journal() {
      if (!run.progress().begun() && chance(4)) {
        assertThat(writes).as("A run that has written is not planned again").isEmpty();
        return new RunOutcome.PlanChanged(plan(++plans));
      }
      var kind = new ResourcePath("v1", "Thing", "things");
      var patch = new ClusterWrite(ClusterWrite.Verb.MERGE, kind, "a", "set", HubJson.object());
      var creation = new ClusterWrite(ClusterWrite.Verb.CREATE, kind, "a", "", HubJson.object());
      List<ClusterWrite> all = List.of(patch, WriteJournal.named(creation, run, "set", 0), patch);
      return new RunOutcome.Journaled(
          new WriteJournal(
              WriteJournal.markerOf(run),
              now,
              run.progress().attempt(),
              1,
              new AuditTrail.Intent("change", "local", "a", "set", "Change it.", ""),
              true,
              Map.of(),
              (random.nextBoolean() ? all : List.of(all.get(1), patch, patch))
                  .stream()
                      .map(one ->
                          new WriteJournal.Entry(one, objects.getOrDefault(one.name(), ABSENT)))
                      .toList(),
              0));
    }

    private RunOutcome send(WriteJournal journal) {
      String name = journal.next().write().name();
      int attempt = run.progress().attempt();
      Seen live = objects.getOrDefault(name, ABSENT);
      switch (WriteDecide.decide(journal, live, attempt, run.isCancelling(), now)) {
        case WriteDecide.Discard _ -> {
          return new RunOutcome.Discarded();
        }
        case WriteDecide.Refuse refusal -> {
          return new RunOutcome.Refused(refusal.message());
        }
        case WriteDecide.Send _ -> {
          if (journal.attempt() != attempt) {
            return new RunOutcome.Journaled(journal.renewed(now, attempt, 2));
          }
          assertThat(isApproved() && run.progress().cleared()).isTrue();
          assertThat(run.progress().stage()).isEqualTo(run.step().name().equals("first") ? 0 : 1);
          assertThat(writes).doesNotContain(journal.nextMarker());
          writes.add(journal.nextMarker());
          live = new Seen("uid", live.generation() + 1, journal.nextMarker(), "1", false);
          objects.put(name, live);
        }
        case WriteDecide.Happened _ -> assertThat(writes).contains(journal.nextMarker());
      }
      WriteJournal advanced = journal.afterWrite(live);
      return advanced.hasUnsentWrites()
          ? new RunOutcome.Journaled(advanced)
          : new RunOutcome.Done("", advanced.result());
    }

    private void checkEnding() {
      RunProgress progress = run.progress();
      assertThat(writes).noneMatch(marker -> marker.contains("never"));
      if (writes.stream().anyMatch(marker -> marker.contains("second"))) {
        assertThat(progress.remains()).doesNotContain("First is kept.");
      }
      if (progress.state() == RunState.DONE) {
        assertThat(Stream.of("first", "second"))
            .allMatch(step -> writes.stream().filter(one -> one.contains(step)).count() >= 3);
        assertThat(writes.size() % 3).isZero();
        assertThat(progress.remains()).isEmpty();
      } else if (progress.message().contains("Nothing was changed")) {
        assertThat(writes).isEmpty();
      } else if (writes.size() % 3 != 0) {
        assertThat(progress.remains()).anyMatch(text -> text.contains("may be incomplete"));
      }
    }

    private boolean chance(int oneIn) {
      return random.nextInt(oneIn) == 0;
    }
  }
}
