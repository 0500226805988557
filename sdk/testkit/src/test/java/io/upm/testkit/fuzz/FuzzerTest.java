package io.upm.testkit.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FuzzerTest {

  @Test
  void reportsAnUndocumentedExceptionWithItsSeed() {
    assertThatThrownBy(() -> Fuzzer.of("12").runWithText(Integer::parseInt))
        .hasMessageContainingAll("NumberFormatException", "with seed ");
    Fuzzer.of("12").mayThrow(IllegalArgumentException.class).runWithText(Integer::parseInt);
  }

  @Test
  void reportsAnAllocationThatTheInputDoesNotJustify() {
    assertThatThrownBy(() ->
            Fuzzer.of("1")
                .including("+30000000")
                .runWithText(text ->
                    assertThat(new byte[text.equals("+30000000") ? Integer.parseInt(text) : 1])
                        .isNotEmpty()))
        .hasMessageContainingAll("allocates too much", "known input 0");
  }

  @Test
  void reportsARecursionOverTheInput() {
    assertThatThrownBy(() ->
            Fuzzer.of("ab")
                .including("ab".repeat(20_000))
                .runWithText(text -> assertThat(text.matches("(?s)(a|b|.)*")).isTrue()))
        .hasMessageContaining("StackOverflowError");
  }

  @Test
  void repeatsItsInputs() {
    var first = new ArrayList<String>();
    var second = new ArrayList<String>();

    Fuzzer.of("one", "two").runWithText(first::add);
    Fuzzer.of("one", "two").runWithText(second::add);

    assertThat(first).isEqualTo(second);
    assertThat(Set.copyOf(first)).hasSizeGreaterThan(first.size() / 2);
  }
}
