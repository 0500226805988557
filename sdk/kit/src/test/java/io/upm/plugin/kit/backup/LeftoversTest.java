package io.upm.plugin.kit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.Instance;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeftoversTest {
  private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
  private static final Instance.Identity WHO =
      new Instance.Identity("apps", "db", "db-0", 0, "db-0.db-headless-svc.apps.svc");
  private static final Place SET = Place.of("destination", "s3://backups/mysql/").of(WHO);

  @Test
  void areObjectsWithoutAManifestThatTheUnitBeganMoreThanADayAgo() {
    String left = at("2026-11-21T09:59:59Z");
    String twice = at("2026-10-21T10:00:00Z");
    String complete = at("2026-11-20T10:00:00Z");
    String fresh = at("2026-11-21T10:00:01Z");
    String another = left.replace(WHO.unit() + "/", "x" + WHO.unit() + "/");

    assertThat(
            find(
                left + "data.sql",
                twice + "binlog.000002",
                twice + "binlog.000003",
                complete + "binlog.000001",
                complete + "manifest.json",
                fresh + "data.sql",
                another + "data.sql",
                SET.prefix() + "databases/" + left.substring(SET.prefix().length()) + "data.sql",
                SET.prefix() + "of-mine"))
        .containsExactly(twice, left);
  }

  private static String at(String time) {
    return SET.at(Instant.parse(time), WHO).prefix();
  }

  private static List<String> find(String... keys) {
    return Leftovers.find(SET, List.of(keys), WHO, NOW);
  }
}
