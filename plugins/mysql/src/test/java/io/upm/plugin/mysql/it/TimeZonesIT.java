package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.mysql.action.LoadTimeZones;
import io.upm.spi.PluginException;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.LiveParameters;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests named time zones on real servers. */
@ParameterizedClass(name = "{0}")
@MethodSource("images")
record TimeZonesIT(String image) {
  private static final String PRESENT = "SELECT @@GLOBAL.time_zone";

  static List<String> images() {
    return new LocalImages("mysql").oldestUnlessLong();
  }

  @Test
  void newDataKnowThemAndAServerStartsInTheOneThatIsConfigured() {
    var plan =
        MysqlUnit.Plan.of(image, MysqlEngine.ASYNC, 0)
            .withParameters(Map.of("default_time_zone", "Europe/Berlin"));
    try (MysqlUnit unit = MysqlUnit.make(plan).begin()) {
      assertThat(unit.value(PRESENT)).isEqualTo("Europe/Berlin");
      assertThat(unit.value("SELECT @@GLOBAL.gtid_executed")).isEmpty();
      assertThat(converted(unit, "2026-03-29 00:59:59", "Europe/Berlin")).endsWith(" 01:59:59");
      assertThat(converted(unit, "2026-03-29 01:00:00", "Europe/Berlin")).endsWith(" 03:00:00");
      assertThat(converted(unit, "2037-12-01 12:00:00", "America/New_York")).endsWith(" 07:00:00");
      assertThat(converted(unit, "1970-01-02 12:00:00", "Australia/Sydney")).endsWith(" 22:00:00");
      assertThat(converted(unit, "2026-07-01 12:00:00", "Asia/Kolkata")).endsWith(" 17:30:00");
      assertThat(unit.value("SELECT CONVERT_TZ('2026-10-25 03:00:00', 'Europe/Berlin', '+00:00')"))
          .contains(" 02:00:00");
      assertThat(unit.rows("SELECT name FROM mysql.time_zone_name")).hasSizeGreaterThan(500);
    }
  }

  /** Data that an earlier UPM version initialized have no time zones. */
  @Test
  void dataWithoutAnyAreServedAndCanBeGivenThem(@TempDir Path folder) throws IOException {
    try (MysqlUnit unit =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0).withMemory(1024))) {
      unit.run("TRUNCATE TABLE mysql.time_zone_name");
      Path former = unit.instance().layout().config();
      Path wanted = rendered(unit, folder);
      LiveParameters live = unit.lifecycle().live().orElseThrow();
      List<ParameterChange> changes = live.changes(unit.instance(), former, wanted);

      assertThatThrownBy(() -> live.apply(unit.instance(), changes))
          .isInstanceOfSatisfying(
              PluginException.class,
              refused -> assertThat(refused.kind()).isEqualTo(PluginException.Kind.TRANSIENT))
          .hasMessageContaining("default_time_zone could not be set to \"Asia/Tokyo\"")
          .hasMessageContaining("all variables have their previous values; to load the time zones")
          .hasMessageEndingWith("run load-time-zones on the source");

      Files.copy(
          wanted.resolve("my.cnf"), former.resolve("my.cnf"), StandardCopyOption.REPLACE_EXISTING);
      unit.stop();
      unit.start();
      assertThat(unit.value(PRESENT)).isEqualTo("SYSTEM");
      assertThat(live.drift(unit.instance(), wanted))
          .singleElement()
          .asString()
          .startsWith("default_time_zone is \"SYSTEM\" until the next start")
          .contains("load-time-zones");

      var context = new MysqlUnitContext(unit);
      new LoadTimeZones().run(new LoadTimeZones.Parameters(), context);
      assertThat(new LoadTimeZones().run(new LoadTimeZones.Parameters(), context).message())
          .matches("the server has \\d{3} named time zones; .*");
      live.apply(unit.instance(), changes);
      assertThat(unit.value(PRESENT)).isEqualTo("Asia/Tokyo");
      assertThat(live.drift(unit.instance(), wanted)).isEmpty();
      unit.stop();
      unit.start();
      assertThat(unit.value(PRESENT)).isEqualTo("Asia/Tokyo");
      assertThat(converted(unit, "2026-07-01 12:00:00", "Asia/Tokyo")).endsWith(" 21:00:00");
    }
  }

  private static String converted(MysqlUnit unit, String time, String zone) {
    return unit.value("SELECT CONVERT_TZ('%s', 'UTC', '%s')".formatted(time, zone))
        .replaceFirst("\\.0+$", "");
  }

  private static Path rendered(MysqlUnit unit, Path folder) throws IOException {
    for (ConfigFile file :
        new MysqlPlugin()
            .config()
            .render(new ConfigInput(unit.instance(), Map.of("default_time_zone", "Asia/Tokyo")))) {
      Files.writeString(folder.resolve(file.path()), file.content());
    }
    return folder;
  }
}
