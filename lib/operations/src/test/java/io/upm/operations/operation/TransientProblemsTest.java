package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.operations.Snapshots;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransientProblemsTest {
  private final WaitMessages messages = new WaitMessages("orders");
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");

  @Test
  void aNewReasonOfAnOldConditionIsNotShown() {
    assertThat(after(0, Reasons.BUILDING_IMAGE, "building")).isEqualTo("building");
    assertThat(after(90, "PodNotRunning", "ImagePullBackOff")).isEqualTo("orders has 1 of 2 ready");
    assertThat(after(20, "PodNotRunning", "ImagePullBackOff")).isEmpty();
    assertThat(after(20, "Unreachable", "check the network policies")).isEmpty();
  }

  @Test
  void aProblemThatRecursWithOtherNumbersIsShownOnce() {
    after(0, "PodNotRunning", "back-off 10s");
    after(20, "PodNotRunning", "back-off 20s");
    after(1, "PodNotRunning", "ErrImagePull");

    assertThat(after(1, "PodNotRunning", "back-off 40s")).isEmpty();
    assertThat(after(10, "PodNotRunning", "back-off 40s")).endsWith("back-off 40s");
    assertThat(after(60, "PodNotRunning", "back-off 80s")).isEmpty();
  }

  @Test
  void aPollerPrintsTheStepUntilAProblemHasLastedOrTheTimeIsOver() throws InterruptedException {
    assertThat(poll(Duration.ofHours(1), "brief", "brief", "stuck", "stuck", "stuck"))
        .containsExactly("waiting: step", "waiting: stuck");
    assertThat(poll(Duration.ZERO, "brief")).containsExactly("waiting: brief");
  }

  private List<String> poll(Duration timeout, String... problems) throws InterruptedException {
    var out = new StringWriter();
    var next = List.of(problems).iterator();
    new Poller(() -> now = now.plusSeconds(6), new PrintWriter(out), () -> now)
        .pollUntilDone(
            timeout,
            () ->
                next.hasNext()
                    ? Poller.Result.blocked(0, "step", next.next())
                    : new Poller.Result<>(0, /* done= */ true, ""));
    return out.toString().lines().toList();
  }

  private String after(int seconds, String reason, String message) {
    UnitSet set = Snapshots.set("set-unready.yaml");
    Condition ready = set.getStatus().conditions().getFirst();
    ready.setReason(reason);
    ready.setMessage(message);
    now = now.plusSeconds(seconds);
    return messages.next(Snapshots.of(set), now);
  }
}
