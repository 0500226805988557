package io.upm.acceptance.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.capability.PluginCapabilities;
import io.upm.plugin.elasticsearch.ElasticsearchPlugin;
import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.zookeeper.ZookeeperPlugin;
import io.upm.runtime.engine.DetachedAgentContext;
import io.upm.spi.EnginePlugin;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.engine.Mode;
import io.upm.testkit.EnginePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the manual's table of capabilities from the list that the Engine objects get. */
class CapabilityTableTest {
  private static final Path PAGE = Path.of("..", "docs", "engines.md");
  private static final String MARK = "<!-- Generated from the plugins' capabilities. -->\n";
  private static final List<EnginePlugin> PLUGINS =
      List.of(
          new MysqlPlugin(),
          new PostgresPlugin(),
          new RedisPlugin(),
          new KafkaPlugin(),
          new ZookeeperPlugin(),
          new ElasticsearchPlugin());

  @Test
  void theTableIsUpToDate() throws IOException {
    String page = Files.readString(PAGE);
    int start = page.indexOf(MARK) + MARK.length();
    String expected =
        page.substring(0, start) + table() + page.substring(page.indexOf("\n\n", start));
    if (Boolean.getBoolean(EnginePage.UPDATE)) {
      Files.writeString(PAGE, expected);
    }
    assertThat(Files.readString(PAGE))
        .as("Run it with -D%s=true, and commit the difference.", EnginePage.UPDATE)
        .contains(MARK)
        .isEqualTo(expected);
  }

  private static String table() {
    return Stream.concat(
            Stream.of(
                row("capability", PLUGINS.stream().map(one -> one.descriptor().displayName())),
                row("---", PLUGINS.stream().map(_ -> "---"))),
            Stream.of(Kind.values())
                .map(kind -> row(title(kind), PLUGINS.stream().map(one -> cell(one, kind)))))
        .collect(Collectors.joining("\n"));
  }

  private static String row(String first, Stream<String> cells) {
    return cells.collect(Collectors.joining(" | ", "| " + first + " | ", " |"));
  }

  private static String title(Kind kind) {
    return switch (kind) {
      case BACKUPS -> "[backups](operate/backup.md)";
      case LOG_ARCHIVE -> "[point-in-time recovery](operate/restore.md)";
      case RECOVERY -> "[recovery of tables or topics](operate/recover.md)";
      case IMPORT -> "[import](operate/import.md)";
      case STANDBY -> "[standby in another cluster](operate/standby.md)";
      case ACTIVITY -> "[activity](operate/activity.md)";
      case UPGRADE_CHECK -> "[upgrade check of the data](operate/upgrade.md#the-upgrade-check)";
      case ONLINE_UPGRADE -> "[online upgrade](operate/upgrade-online.md)";
      case SNAPSHOTS -> "[volume snapshots](operate/snapshots.md)";
    };
  }

  private static String cell(EnginePlugin plugin, Kind kind) {
    var capabilities = new PluginCapabilities(plugin, new DetachedAgentContext());
    List<String> all = plugin.descriptor().modes().stream().map(Mode::name).toList();
    List<String> modes =
        all.stream().filter(mode -> capabilities.kindsIn(mode).contains(kind)).toList();
    if (modes.isEmpty() || modes.equals(all)) {
      return modes.isEmpty() ? "no" : "yes";
    }
    return modes.stream().collect(Collectors.joining("`, `", "in `", "`"));
  }
}
