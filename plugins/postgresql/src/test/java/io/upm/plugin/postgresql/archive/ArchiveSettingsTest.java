package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ArchiveSettingsTest {
  private static List<String> wrong(Map<String, String> variables) {
    Path root = Path.of("/data");
    var instance =
        new Instance(
            new Instance.Identity("shop", "pg", "pg-0", 0, "host"),
            EngineVersion.parse("17.10"),
            "",
            new Limits(0, 0),
            new Layout(root, root, root, Map.of()),
            variables,
            Map.of(),
            List.of());
    return ArchiveSettings.of(instance).problems().stream().map(Problem::field).toList();
  }

  @Test
  void needsNothingButADestination() {
    assertThat(wrong(Map.of())).isEmpty();
    assertThat(wrong(Map.of("WAL_DESTINATION", " s3://backups/pg "))).isEmpty();
  }

  @Test
  void refusesWhatWouldArchiveNothing() {
    assertThat(wrong(Map.of("WAL_ENDPOINT", "https://s3.example.com")))
        .containsExactly("spec.env.WAL_DESTINATION");
    assertThat(wrong(Map.of("WAL_DESTINATION", "backups", "WAL_ENCRYPTION", "aes256")))
        .containsExactly("spec.env.WAL_DESTINATION", "spec.env.WAL_SECRET_MOUNT");
  }
}
