package io.upm.agent.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownPasswordsTest {
  private final KnownPasswords first =
      KnownPasswords.NONE
          .withRotationStarted(of("root", "a", "mon", "m"))
          .withRotationDone(of("root", "a", "mon", "m"), 5);

  @Test
  void theFirstProvenPasswordHasNoPredecessor() {
    assertThat(first.inForce()).isEqualTo(of("root", "a", "mon", "m"));
    assertThat(first.former()).isEmpty();
    assertThat(first.begun()).isEmpty();
    assertThat(first.secondary()).isEmpty();
  }

  @Test
  void aChangeRetainsWhatItReplaces() {
    KnownPasswords begun = first.withRotationStarted(of("root", "b", "mon", "m"));
    assertThat(begun.inForce()).isEqualTo(first.inForce());
    assertThat(begun.secondary()).as("should it be taken back").isEqualTo(of("root", "a"));

    KnownPasswords changed = begun.withRotationDone(of("root", "b", "mon", "m"), 7);
    assertThat(changed.inForce()).isEqualTo(of("root", "b", "mon", "m"));
    assertThat(changed.former()).isEqualTo(of("root", "a"));
    assertThat(changed.secondary()).isEqualTo(of("root", "a"));
    assertThat(changed.begun()).isEmpty();
    assertThat(changed.sinceMillis()).isEqualTo(7);
    assertThat(changed.withoutPrevious().former()).isEmpty();
    assertThat(changed.withoutPrevious().inForce()).isEqualTo(changed.inForce());
  }

  @Test
  void goingBackForgetsNothingOfWhatWasBegun() {
    KnownPasswords begun = first.withRotationStarted(of("root", "b", "mon", "m"));

    KnownPasswords back = begun.withRotationStarted(first.inForce());
    assertThat(back).isEqualTo(begun);

    KnownPasswords done = back.withRotationDone(first.inForce(), 9);
    assertThat(done.inForce()).isEqualTo(first.inForce());
    assertThat(done.former()).as("the engine may take it").isEqualTo(of("root", "b"));
  }

  @Test
  void aRevertRetainsTheOneBetween() {
    KnownPasswords changed = first.withRotationDone(of("root", "b", "mon", "m"), 7);

    KnownPasswords reverted = changed.withRotationDone(first.inForce(), 9);

    assertThat(reverted.inForce()).isEqualTo(first.inForce());
    assertThat(reverted.former()).isEqualTo(of("root", "b"));
  }

  @Test
  void whoHasNoKeyAnyMoreIsForgotten() {
    assertThat(first.withRotationDone(of("root", "b"), 7).former()).isEqualTo(of("root", "a"));
    assertThat(first.withRotationDone(of("root", "b"), 7).inForce()).isEqualTo(of("root", "b"));
  }

  @Test
  void itIsReadAsItWasWritten() {
    KnownPasswords all =
        first
            .withRotationDone(of("root", "b==", "mon", ""), 1_800_000_000_000L)
            .withRotationStarted(of("root", "c", "mon", "m"));

    assertThat(KnownPasswords.parse(all.text())).isEqualTo(all);
    assertThat(KnownPasswords.parse("")).isEqualTo(KnownPasswords.NONE);
    assertThat(KnownPasswords.parse("later thing x\n" + all.text())).isEqualTo(all);
  }

  @Test
  void itDoesNotPrintItself() {
    assertThat(first.toString()).isEqualTo("passwords of [mon, root]");
  }

  private static SortedMap<String, String> of(String... pairs) {
    var all = new TreeMap<String, String>();
    for (int place = 0; place < pairs.length; place += 2) {
      all.put(pairs[place], pairs[place + 1]);
    }
    return all;
  }
}
