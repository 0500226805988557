package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.TestStore;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.workflows.run.WrittenObject.Progress;
import io.upm.hub.workflows.run.WrittenObject.State;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowedChangesTest {
  @AutoClose private final HubDatabase database;
  private final List<Outcome.State> audited = new ArrayList<>();
  private Instant now = Instant.parse("2027-01-04T09:00:00Z");

  FollowedChangesTest(@TempDir Path folder) {
    database = TestStore.in(folder).open(new ChangeFeed());
    database.change(afterRestart().insertion(7, "ada", HubJson.object()));
  }

  @Test
  void aDeferredChangeGetsTheOutcomeOfItsRolloutDaysLater() {
    observe(State.DEFERRED, Duration.ofSeconds(1));
    observe(State.DEFERRED, Duration.ofDays(6));
    observe(State.WAITING, Duration.ofMinutes(1));
    assertThat(audited).containsExactly(Outcome.State.DEFERRED);

    observe(State.DONE, Duration.ofMinutes(5));
    observe(State.FAILED, Duration.ofMinutes(5));

    assertThat(audited).containsExactly(Outcome.State.DEFERRED, Outcome.State.SUCCEEDED);
  }

  @Test
  void aRolloutThatHangsInTheWindowTimesOut() {
    observe(State.DEFERRED, Duration.ofSeconds(1));
    observe(State.WAITING, Duration.ofHours(25));

    assertThat(audited).containsExactly(Outcome.State.DEFERRED, Outcome.State.UNKNOWN);
  }

  @Test
  void aPauseDoesNotEndADeferredChangeAndALaterChangeIsNamed() {
    ObjectNode rollout = HubJson.object().put("done", true).put("generation", 5);

    assertThat(ChangeEffect.progressAfterDeferral(rollout, 5)).isEqualTo(Progress.DONE);
    assertThat(ChangeEffect.progressAfterDeferral(rollout, 4).message()).contains("changed again");
    assertThat(ChangeEffect.progressAfterDeferral(rollout.put("held", true), 5).state())
        .isEqualTo(State.DEFERRED);
  }

  private void observe(State state, Duration later) {
    now = now.plus(later);
    afterRestart().checkDue((_, _) -> Optional.of(new Progress(state, "")));
  }

  private FollowedChanges afterRestart() {
    return new FollowedChanges(database, () -> now, (_, outcome) -> audited.add(outcome.state()));
  }
}
