package io.upm.plugin.kit.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.ReleasedRecords;
import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.capability.Accident;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the accident journals of each release, which has dropped a table in two engines. */
class ReleasedJournalTest {
  static List<ReleasedRecords> releases() throws IOException {
    return ReleasedRecords.since("0.4.0");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void eachJournalHasTheDroppedTable(ReleasedRecords release) throws IOException {
    MemoryBucket bucket = release.manifestsOf("bucket.zip");
    ObjectStore store = AuthenticatedStore.of(bucket, "backups", bucket);
    List<Place> archives =
        bucket.list("").stream()
            .filter(key -> key.contains("/accidents/"))
            .map(key -> new Place("backups", key.substring(0, key.indexOf("accidents/"))))
            .distinct()
            .toList();

    assertThat(archives).hasSize(2);
    for (Place archive : archives) {
      var collector = new AccidentCollector(one -> one.kind() == Accident.Kind.DROP_TABLE);
      new AccidentJournal(archive, store).read(Instant.EPOCH, (_, _) -> true, collector);

      assertThat(collector.result().incomplete()).isFalse();
      assertThat(collector.result().accidents())
          .as("%s", archive)
          .singleElement()
          .satisfies(accident -> {
            assertThat(accident.table().name()).isEqualTo("drafts");
            assertThat(List.of(accident.database(), accident.table().schema())).contains("shop");
            assertThat(accident.transaction()).isNotEmpty();
            assertThat(accident.target()).isNotEmpty();
          });
    }
  }
}
