package io.upm.runtime.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.agent.UnitKey;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RolloutVerdictTest {
  private static UnitFinding failure(String namespace, String unit) {
    return new UnitFinding(new UnitKey(namespace, unit), "%s/%s failed".formatted(namespace, unit));
  }

  @Test
  void aVersionWithoutFailuresHoldsNothingBack() {
    RolloutVerdict verdict = RolloutVerdict.of(List.of(), Set.of("shop"));

    assertThat(verdict).isEqualTo(new RolloutVerdict.NoFailure());
    assertThat(verdict.holdsBack("shop")).isFalse();
  }

  @Test
  void anyNumberOfFailuresInOneNamespaceHoldsBackOnlyThatNamespace() {
    List<UnitFinding> failures =
        IntStream.range(0, 100).mapToObj(number -> failure("shop", "db-" + number)).toList();

    RolloutVerdict verdict = RolloutVerdict.of(failures, Set.of("shop", "blog"));

    assertThat(verdict).isEqualTo(new RolloutVerdict.HeldBack("shop", "shop/db-0 failed"));
    assertThat(verdict.failureForAll()).isEmpty();
    assertThat(verdict.holdsBack("shop")).isTrue();
    assertThat(verdict.holdsBack("blog")).isFalse();
  }

  @Test
  void failuresInTwoNamespacesFailTheVersionForAll() {
    RolloutVerdict verdict =
        RolloutVerdict.of(
            List.of(failure("shop", "db-1"), failure("shop", "db-0"), failure("blog", "db-0")),
            Set.of("shop", "blog", "wiki"));

    assertThat(verdict.failureForAll()).contains("blog/db-0 failed; shop/db-0 failed");
    assertThat(verdict.holdsBack("wiki")).isTrue();
  }

  @Test
  void oneFailureIsEnoughIfNoOtherNamespaceShouldHaveTheVersion() {
    assertThat(RolloutVerdict.of(List.of(failure("shop", "db-0")), Set.of("shop")).failureForAll())
        .contains("shop/db-0 failed");
  }

  @Test
  void aNamespaceThatPinsTheVersionCannotFailItForTheOnlyOneThatFollowsIt() {
    assertThat(RolloutVerdict.of(List.of(failure("shop", "db-0")), Set.of("blog")))
        .isInstanceOf(RolloutVerdict.HeldBack.class);
  }
}
