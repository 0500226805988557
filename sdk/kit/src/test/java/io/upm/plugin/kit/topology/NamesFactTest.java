package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NamesFactTest {
  @Test
  void namesAreKeptSortedAndNoneAsNoFact() {
    var late = new NamesFact("late");
    Memory two = Memory.EMPTY.with("late", "a,b");
    assertThat(late.note(Memory.EMPTY, Set.of("b", "a"), "nobody", "late: "))
        .contains(new Remember(two, "late: a,b"));
    assertThat(late.note(two, Set.of("b", "a"), "nobody", "late: ")).isEmpty();
    assertThat(late.note(two, Set.of(), "nobody", "late: "))
        .contains(new Remember(Memory.EMPTY, "nobody"));
  }
}
