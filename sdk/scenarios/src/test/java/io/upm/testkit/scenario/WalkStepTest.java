package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class WalkStepTest {
  @Test
  void theSeedAloneDecidesTheSteps() {
    assertThat(steps(7, 30)).isEqualTo(steps(7, 30)).isNotEqualTo(steps(8, 30));
  }

  @Test
  void oneRoundHasEveryOperation() {
    assertThat(steps(7, WalkOperation.values().length / 2))
        .flatMap(WalkStep::operations)
        .containsExactlyInAnyOrder(WalkOperation.values());
  }

  @Test
  void printedStepsCanBeReplayed() {
    List<WalkStep> steps = steps(7, 30);
    String printed = steps.stream().map(WalkStep::toString).collect(Collectors.joining(","));

    assertThat(WalkSettings.from(Map.of("UPM_WALK_STEPS", printed)).steps()).isEqualTo(steps);
    assertThat(WalkStep.parse(" Scale_In + log archiving + 2"))
        .hasToString("scale-in+log-archiving+2");
  }

  @Test
  void aWrongSettingIsRefusedWithWhatIsAllowed() {
    assertThatThrownBy(() -> WalkSettings.from(Map.of("UPM_WALK_MINUTES", "0")))
        .hasMessageContainingAll("UPM_WALK_MINUTES", "from 1");
    assertThatThrownBy(() -> WalkStep.parse("backup")).hasMessageContaining("backup+switchover+2");
    assertThatThrownBy(() -> WalkStep.parse("backup+reboot+1"))
        .hasMessageContainingAll("reboot", "restart");
  }

  @Test
  void theTextOfAStepDecidesWhatBystandersExpect() {
    assertThat(WalkStep.parse("restart+switchover+2").forBystanders().traits()).isEmpty();
    assertThat(WalkStep.parse("hibernation+restart+0").forBystanders().traits())
        .containsOnly(Bystander.Trait.STOPPED_UNITS);
    assertThat(WalkStep.parse("dump+primary-pod-loss+0").forBystanders().traits())
        .containsOnly(Bystander.Trait.BACKUP, Bystander.Trait.CRASH);
    assertThat(WalkStep.parse("restart+volume-replacement+5").forBystanders().traits())
        .containsOnly(Bystander.Trait.NEW_VOLUMES, Bystander.Trait.STOPPED_CONSUMERS);
  }

  private static List<WalkStep> steps(long seed, int count) {
    return WalkStep.random(seed, Set.of(WalkOperation.values())).limit(count).toList();
  }
}
