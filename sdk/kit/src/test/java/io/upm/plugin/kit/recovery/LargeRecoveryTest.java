package io.upm.plugin.kit.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what keeps a recovery of many tables within an agent's heap and stack. */
class LargeRecoveryTest {
  @Test
  void sectionsAreReadOnDemandAlsoAfterTheFileIsDeleted(@TempDir Path folder) throws IOException {
    List<String> tables = IntStream.range(0, 20_000).mapToObj("table é%d"::formatted).toList();
    Path path =
        Files.writeString(folder.resolve("plan"), String.join("\nkey a b\n", tables) + "\nbare\n");

    try (SectionFile file = SectionFile.open(path)) {
      Files.delete(path);

      assertThat(file.lines("table")).isEqualTo(tables);
      assertThat(file.lines("key")).hasSize(19_999);
      assertThat(file.lines("bare")).containsExactly("bare");
      assertThat(file.lines("absent")).isEmpty();
    }
  }

  @Test
  void indexTellsKeysWithOneHashApart() {
    // "Aa" and "BB" have the same hash.
    Function<String, Stream<String>> index =
        LazyList.of(List.of("Aa 1", "BB 2", "Aa 3", "payments_2024 4"))
            .indexBy(item -> item.split(" ", -1)[0]);

    assertThat(index.apply("Aa")).containsExactly("Aa 1", "Aa 3");
    assertThat(index.apply("BB")).containsExactly("BB 2");
    assertThat(index.apply("payments_2024")).containsExactly("payments_2024 4");
    assertThat(index.apply("absent")).isEmpty();
  }

  @Test
  void viewsCanBeCombined() {
    assertThat(LazyList.of(List.of(1, 2, 3, 4, 5)).filter(n -> n != 2).map(n -> 10 * n).batches(3))
        .containsExactly(List.of(10, 30, 40), List.of(50));
  }

  @Test
  void longCycleOfReferencesIsOrdered() {
    var references = new LinkedHashMap<Integer, List<Integer>>();
    IntStream.range(0, 20_000)
        .forEach(table -> references.put(table, List.of(-1, (table + 1) % 20_000)));

    assertThat(ReferencedFirst.order(references))
        .isEqualTo(List.copyOf(references.keySet()).reversed());
  }
}
