package io.upm.runtime.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.agent.UnitKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutSlotsTest {
  private final RolloutSlots slots = new RolloutSlots(3);

  private boolean tryAcquire(String namespace, String set) {
    return slots.tryAcquire(new UnitKey(namespace, set), new UnitKey(namespace, set + "-0"));
  }

  @Test
  void namespacesShareTheLimit() {
    assertThat(tryAcquire("shop", "a")).isTrue();
    assertThat(tryAcquire("shop", "b")).isTrue();
    assertThat(tryAcquire("blog", "a")).isTrue();

    assertThat(tryAcquire("shop", "c")).isFalse();
    assertThat(tryAcquire("wiki", "a")).isFalse();
  }

  @Test
  void aNamespaceThatHoldsEverySlotLeavesOneMoreToTheOthers() {
    for (String set : List.of("a", "b", "c", "d", "e")) {
      slots.hold(new UnitKey("shop", set), new UnitKey("shop", set + "-0"));
    }

    assertThat(tryAcquire("shop", "f")).isFalse();
    assertThat(tryAcquire("blog", "a")).isTrue();
    assertThat(tryAcquire("wiki", "a")).isFalse();

    assertThat(slots.release(new UnitKey("blog", "a-0"))).isTrue();
    assertThat(tryAcquire("wiki", "a")).isTrue();
  }
}
