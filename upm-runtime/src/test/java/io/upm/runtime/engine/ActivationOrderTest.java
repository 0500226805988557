package io.upm.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.upm.host.archive.PluginKey;
import io.upm.runtime.engine.ActivationOrder.Installed;
import io.upm.runtime.engine.ActivationOrder.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ActivationOrderTest {
  private static PluginKey key(String version, int build) {
    return new PluginKey("toy", version, "%064x".formatted(build));
  }

  @Test
  void newestBuiltInVersionComesFirst() {
    Order order =
        ActivationOrder.order(List.of(key("1.9.0", 1), key("1.10.0", 2)), Optional.empty());

    assertThat(order.candidates()).containsExactly(key("1.10.0", 2), key("1.9.0", 1));
    assertThat(order.selectable()).isEqualTo(order.candidates());
  }

  @Test
  void whatIsNamedComesBeforeANewerBuiltInVersion() {
    PluginKey old = key("1.0.0", 1);
    Order order =
        ActivationOrder.order(
            List.of(key("2.0.0", 2)), Optional.of(new Installed(Optional.of(old), List.of(old))));

    assertThat(order.candidates()).containsExactly(old);
    assertThat(order.selectable()).containsExactly(key("2.0.0", 2), old);
  }

  @Test
  void nothingTakesThePlaceOfWhatIsNamedAndNotHere() {
    Order order =
        ActivationOrder.order(
            List.of(key("1.0.0", 1)), Optional.of(new Installed(Optional.empty(), List.of())));

    assertThat(order.candidates()).isEmpty();
    assertThat(order.selectable()).containsExactly(key("1.0.0", 1));
  }

  @Test
  void whoAsksForAVersionGetsTheInstalledBuildOfIt() {
    PluginKey installed = key("1.0.0", 1);
    Order order =
        ActivationOrder.order(
            List.of(key("1.0.0", 9)),
            Optional.of(new Installed(Optional.of(installed), List.of(installed))));

    assertThat(order.selectable()).containsExactly(installed, key("1.0.0", 9));
  }

  @Test
  void holdsForAnyBuilds() {
    for (int seed = 0; seed < 500; seed++) {
      int one = seed;
      assertThatCode(() -> assertHolds(one)).as("seed %d", seed).doesNotThrowAnyException();
    }
  }

  private static void assertHolds(int seed) {
    var random = new Random(seed);
    List<PluginKey> builtIn = some(random, 0);
    List<PluginKey> here = some(random, 100);
    Optional<PluginKey> serving =
        here.isEmpty() || random.nextInt(4) == 0
            ? Optional.empty()
            : Optional.of(here.get(random.nextInt(here.size())));
    Optional<Installed> named =
        random.nextBoolean() ? Optional.of(new Installed(serving, here)) : Optional.empty();

    Order order = ActivationOrder.order(builtIn, named);

    var all = new ArrayList<>(builtIn);
    named.ifPresent(one -> all.addAll(one.available()));
    assertThat(order.selectable()).containsExactlyInAnyOrderElementsOf(all);
    assertThat(order.candidates())
        .containsExactlyInAnyOrderElementsOf(
            named.isPresent() ? serving.stream().toList() : builtIn);
    assertThat(order.selectable()).containsAll(order.candidates());
    assertThat(majors(order.selectable())).isSortedAccordingTo((one, two) -> two - one);
    var shuffled = new ArrayList<>(builtIn);
    java.util.Collections.shuffle(shuffled, random);
    assertThat(ActivationOrder.order(shuffled, named)).isEqualTo(order);
  }

  private static List<PluginKey> some(Random random, int builds) {
    var keys = new ArrayList<PluginKey>();
    for (int at = 0; at < random.nextInt(6); at++) {
      keys.add(key(random.nextInt(12) + ".0.0", builds + at));
    }
    return keys;
  }

  private static List<Integer> majors(List<PluginKey> keys) {
    return keys.stream()
        .map(one -> Integer.parseInt(one.version().substring(0, one.version().indexOf('.'))))
        .toList();
  }
}
