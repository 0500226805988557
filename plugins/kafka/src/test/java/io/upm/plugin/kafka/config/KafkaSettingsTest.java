package io.upm.plugin.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaSettingsTest {
  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl.client.auth",
        "sasl_enabled_mechanisms",
        "sasl.oauthbearer.jwks.endpoint.url",
        "listener.name.tls.ssl.client.auth",
        "listener.name.controller.max.connections",
        "controller.quorum.voters",
        "zookeeper_connect"
      })
  void aSettingThatUpmDoesNotApplyIsCalledUnsupported(String name) {
    assertThat(problems(Map.of(name, "x"))).contains("not supported").doesNotContain("UPM sets");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "advertised.listeners",
        "log_dirs",
        "Node.Id",
        "ssl.keystore.location",
        "upm.superuser.name"
      })
  void aSettingOfUpmsOwnIsCalledThat(String name) {
    assertThat(problems(Map.of(name, "x"))).contains("leave it out, as UPM sets it");
  }

  @Test
  void listedParametersKeepTheirChecksAndSpellingHints() {
    assertThat(problems(Map.of("num.io.threads", "0"))).contains("1 to 1024");
    assertThat(problems(Map.of("num.io.treads", "4"))).contains("num_io_threads");
  }

  @Test
  void aSpecWithoutTheNewerParametersRendersNoneOfThem() throws IOException {
    Path rendered = render(Map.of());

    assertThat(rendered.toFile().list())
        .containsExactlyInAnyOrder(
            "parameters.properties", "jvm.args", "logging.properties", "requested.properties");
    assertThat(PropertiesFile.read(rendered.resolve("parameters.properties"))).hasSize(42);
  }

  @Test
  void unlistedValuesStayText() throws IOException {
    String value = "a\\b\tlog.dirs=/tmp ü {{ id }}\\";

    assertThat(
            UnlistedBrokerSettings.read(
                render(Map.of("rsm.config.key_prefix", value, "Fetch_Max_Bytes", "2 MiB"))))
        .isEqualTo(Map.of("rsm.config.key_prefix", value, "fetch.max.bytes", "2097152"));
    assertThat(problems(Map.of("fetch.max.bytes", "1", "fetch_max_bytes", "2")))
        .contains("only one spelling");
  }

  @Test
  void aSecretIsRefusedWithoutBeingRepeated() {
    assertThat(problems(Map.of("delegation.token.secret.key", "hunter2")))
        .contains("config.providers")
        .doesNotContain("hunter2");
    assertThat(problems(Map.of("delegation.token.secret.key", "${dir:/SECRET_MOUNT:tokens}")))
        .isEmpty();
  }

  @Test
  void synonymsBecomeTheSettingInMilliseconds() throws IOException {
    assertThat(
            KafkaSettings.read(render(Map.of("log.retention.minutes", "2", "log.roll.hours", "1"))))
        .containsEntry("log_retention_ms", "120000")
        .containsEntry("log_roll_ms", "3600000");
    assertThat(KafkaSettings.read(render(Map.of("log.retention.ms", "-1"))))
        .containsEntry("log_retention_ms", "-1");
    assertThat(KafkaSettings.read(render(Map.of()))).containsEntry("log_retention_ms", "604800000");
    assertThat(problems(Map.of("log.retention.ms", "1", "log_retention_hours", "1")))
        .contains("only one of");
  }

  @Test
  void requireTlsNeedsACertificate() {
    assertThat(problems(Map.of("require_tls", "Yes")))
        .contains("require_tls", "has no certificate");
    assertThat(problems(Map.of("require_tls", "off"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.0/33", "10.0.0.256", "example.com", "10/8", ","})
  void anInvalidNetworkIsRefused(String networks) {
    assertThat(problems(Map.of("superuser_networks", networks))).contains("such as 10.0.0.0/8");
  }

  @Test
  void theSuperuserCanBeLimitedOnlyIfOthersAre() {
    assertThat(problems(Map.of("superuser_networks", " 10.0.0.0/8 , fd00::/8 10.1.2.3"))).isEmpty();
    assertThat(problems(Map.of("superuser_from_outside", "false", "require_sasl", "false")))
        .contains("require_sasl");
    assertThat(
            problems(Map.of("superuser_networks", "::1", "allow_everyone_if_no_acl_found", "true")))
        .contains("allow.everyone");
  }

  private String problems(Map<String, String> parameters) {
    return new KafkaSettings()
        .check(input(parameters)).stream().map(Problem::sentence).collect(Collectors.joining("\n"));
  }

  private Path render(Map<String, String> parameters) throws IOException {
    assertThat(problems(parameters)).isEmpty();
    Path folder = Files.createTempDirectory(root, "conf");
    for (ConfigFile file : new KafkaSettings().render(input(parameters))) {
      Files.writeString(folder.resolve(file.path()), file.content());
    }
    return folder;
  }

  private ConfigInput input(Map<String, String> parameters) {
    return new ConfigInput(
        new Instance(
            new Instance.Identity("shop", "kf", "kf-0", 0, "host"),
            EngineVersion.parse("4.4.0"),
            "combined",
            Limits.NONE,
            new Layout(root, root, root, Map.of()),
            Map.of(),
            Map.of(),
            List.of()),
        parameters);
  }

  @ParameterizedTest
  @CsvSource({
    "1.5Gi, 1610612736",
    "2 gigabytes, 2147483648",
    "10G, 10737418240",
    "500m, 524288000",
    "0Mi, 0",
    "-1, -1",
    "1000, 1000"
  })
  void aSizeReachesKafkaInBytes(String typed, String sent) {
    assertThat(UnlistedBrokerSettings.kafkaValue("retention.bytes", typed)).isEqualTo(sent);
  }
}
