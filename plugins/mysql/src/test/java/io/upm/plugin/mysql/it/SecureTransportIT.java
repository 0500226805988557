package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.instance.LiveParameters;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests TLS on real servers. */
class SecureTransportIT {
  static List<String> images() {
    return new LocalImages("mysql").newestUnlessLong();
  }

  /**
   * According to the manual, the server reads certificate and key at startup, or when told to
   * reload them.
   */
  @ParameterizedTest
  @MethodSource("images")
  void showTheCertificateOfTheirSetAndTheNextOneWhenItIsRenewed(String image, @TempDir Path folder)
      throws Exception {
    TestCertificate first = TestCertificate.make(folder, 30);
    TestCertificate renewed = TestCertificate.make(folder, 60);
    try (MysqlUnit unit = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, 0))) {
      Path files = unit.instance().layout().volumes().get("certificate");
      unit.run("SET GLOBAL super_read_only = ON");
      first.write(files);
      assertThat(unit.probe().facts()).doesNotContainKey("certificate");
      assertThat(shownBy(unit)).isEqualTo(first.ends());

      renewed.write(files);
      Files.writeString(files.resolve("tls.key"), "none");
      assertThat(unit.probe().facts().get("certificate")).startsWith("not loaded: ");
      assertThat(shownBy(unit)).as("one that works").isEqualTo(first.ends());

      renewed.write(files);
      Files.setLastModifiedTime(files.resolve("tls.crt"), FileTime.from(Instant.now()));
      assertThat(unit.probe().facts()).doesNotContainKey("certificate");
      assertThat(shownBy(unit)).isEqualTo(renewed.ends());

      unit.stop();
      unit.start();
      assertThat(shownBy(unit)).isEqualTo(renewed.ends());
    }
  }

  private static Instant shownBy(MysqlUnit unit) {
    String ends =
        unit.rows("SHOW SESSION STATUS LIKE 'Ssl_server_not_after'").getFirst().get("value");
    return DateTimeFormatter.ofPattern("MMM d HH:mm:ss yyyy z", Locale.ROOT)
        .parse(ends.replaceAll(" +", " "), Instant::from);
  }

  @ParameterizedTest
  @MethodSource("images")
  void secureTransportNeedsNoOtherSettingAndCanChangeAtRuntime(String image, @TempDir Path usual)
      throws IOException {
    MysqlUnit.Plan plan = MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, 0);
    try (MysqlUnit unit =
        MysqlUnit.running(plan.withParameters(Map.of("require_secure_transport", "ON")))) {
      assertThat(unit.value("SELECT @@GLOBAL.require_secure_transport")).isEqualTo("1");
      assertThat(unit.probe().ready()).as(unit.probe().toString()).isTrue();
      assertThat(unit.probe().facts()).as("the probe has logged in").containsKey("serverUuid");
      for (ConfigFile file :
          new MysqlPlugin().config().render(new ConfigInput(unit.instance(), Map.of()))) {
        Files.writeString(usual.resolve(file.path()), file.content());
      }
      LiveParameters live = unit.lifecycle().live().orElseThrow();

      live.apply(
          unit.instance(), live.changes(unit.instance(), unit.instance().layout().config(), usual));

      assertThat(unit.value("SELECT @@GLOBAL.require_secure_transport")).isEqualTo("0");
    }
  }
}
