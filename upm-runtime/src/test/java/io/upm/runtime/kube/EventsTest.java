package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EventsTest {
  @Test
  void aNoteHasAtMost1024BytesAndEndsWithAWholeCharacter() {
    assertThat(Events.truncate("größer")).isEqualTo("größer");
    assertThat(Events.truncate("a".repeat(2000))).hasSize(1024);
    assertThat(Events.truncate("库".repeat(900))).isEqualTo("库".repeat(341));
    assertThat(Events.truncate("a" + "😀".repeat(300))).isEqualTo("a" + "😀".repeat(255));
  }
}
