package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SourceWishTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

  private final Memory failedOver = new SourceWish(Memory.EMPTY).noting("a").withSource("b");

  @Test
  void nothingFailsBackUntilThePreferenceIsChanged() {
    var wish = new SourceWish(failedOver);
    assertThat(wish.isContent("a", "b")).isTrue();
    assertThat(wish.standing("a")).contains("b");
    assertThat(wish.isContent("c", "b")).isFalse();
    assertThat(wish.standing("c")).isEmpty();
  }

  @Test
  void anAbandonedAttemptIsStoredAsEverAndPausesThatServerAlone() {
    var intent = new Intent("switchover", "c", 3, NOW, NOW, Map.of());
    Memory after =
        ((Remember) new SourceWish(failedOver.withIntent(intent)).abandon(intent, "late", NOW))
            .memory();
    var wish = new SourceWish(after);

    assertThat(after)
        .isEqualTo(
            new Memory(
                3,
                Optional.of("b"),
                Optional.empty(),
                Map.of(
                    "wish",
                    "a",
                    "abandonedSwitchover",
                    "c",
                    "abandonedAt",
                    NOW.toString(),
                    "abandonedWhy",
                    "late")));
    assertThat(wish.pause("c", NOW.plus(SourceWish.RETRY).minusSeconds(1))).isPresent();
    assertThat(wish.pause("c", NOW.plus(SourceWish.RETRY))).isEmpty();
    assertThat(wish.pause("a", NOW)).isEmpty();
    assertThat(wish.settled("b").facts()).isEqualTo(Map.of("wish", "b"));
  }

  @Test
  void aChosenSourceStaysUnlessItRestartsOrIsGone() {
    SetView set =
        SetView.of(
                "demo",
                "any",
                Stream.of("a", "b", "c").map(name -> new Endpoint(name, name, 1)).toList())
            .build();
    assertThat(preferred(set, "b", "c")).isEqualTo("b");
    assertThat(preferred(set.withRestarting("b"), "b", "c")).isEqualTo("c");
    assertThat(preferred(set.withRestarting("b"), "b", "gone")).isEqualTo("b");
    assertThat(preferred(set, "gone", "c")).isEqualTo("a");
    assertThat(SourceWish.successor(ListedServer.of(set), "a")).contains("b");
    assertThat(SourceWish.successor(ListedServer.of(set), "b")).isEmpty();
  }

  private static String preferred(SetView set, String chosen, String heir) {
    return SourceWish.preferred(set, Optional.of(chosen), _ -> Optional.of(heir)).name();
  }
}
