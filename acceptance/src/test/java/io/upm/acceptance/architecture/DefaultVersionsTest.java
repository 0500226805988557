package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.acceptance.author.LocalRepository;
import io.upm.api.UnitSet;
import io.upm.cli.UpmCli;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.connection.ClientEndpoint;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.unitset.ProxyPlan;
import io.upm.runtime.unitset.SetDefaulting;
import io.upm.runtime.unitset.SetValidation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the default versions and editions of the packaged plugins, in the runtime and the tool.
 */
class DefaultVersionsTest {
  @TempDir private static Path directory;
  private static PluginDirectory plugins;

  @BeforeAll
  static void loadPlugins() throws IOException {
    for (String id : List.of("redis", "elasticsearch", "postgresql", "pgbouncer")) {
      String zip = "upm-plugin-%s-%s-plugin.zip".formatted(id, LocalRepository.upmVersion());
      Files.copy(Path.of("..", "plugins", id, "target", zip), directory.resolve(zip));
    }
    Files.writeString(
        directory.resolve("default-versions.json"),
        """
        {"redis": "8.2.1", "redis/valkey": "8.1.1", "pgbouncer": "1.25.1", "redis/valky": "8.1.1"}
        """);
    Files.writeString(
        directory.resolve("image-overrides.json"),
        """
        {"redis": {"valkey-8": "r.example.com/valkey:{version}", "8.1.1": "r.example.com/redis:8.1.1"}}
        """);
    plugins = new PluginDirectory(directory, directory.resolve("work"), overrides());
  }

  private static ImageOverrides overrides() {
    return ImageOverrides.read(directory.resolve("image-overrides.json"));
  }

  @AfterAll
  static void close() {
    plugins.close();
  }

  @ParameterizedTest
  @CsvSource({
    "redis, '', docker.io/library/redis:8.2.1",
    "redis, community, docker.io/library/redis:8.2.1",
    "redis, ' Valkey ', r.example.com/valkey:8.1.1",
    "elasticsearch, OpenSearch, docker.io/opensearchproject/opensearch:3."
  })
  void aCreatedSetGetsTheDefaultOfItsEdition(String type, String edition, String image) {
    UnitSet set = withDefaults(create(0, type, "--edition=" + edition));
    Engine engine = plugins.find(type).orElseThrow();

    assertThat(engine.image(engine.supportedVersion(set.getSpec()).orElseThrow()))
        .startsWith(image);
  }

  @Test
  void aMisspelledEditionIsNamed() {
    assertThat(create(ExitCodes.USAGE, "redis", "--edition=valky"))
        .contains("valky", "community, valkey");
    assertThat(overrides().defaultVersions().warnings(plugins))
        .singleElement()
        .asString()
        .contains("defaultVersions.redis/valky");
  }

  @Test
  void theConnectionOfAnEditionsOwnVersionFollowsItsParameters() {
    UnitSet set = withDefaults(create(0, "redis", "--parameter=require_tls=ON"));
    UnitSet valkey =
        set.copyWith(set.getSpec().toBuilder().edition("valkey").version("9.1.0").build());

    var endpoint = new ClientEndpoint(valkey, plugins.find("redis").orElseThrow(), Map.of());

    assertThat(endpoint.profile("app", "").orElseThrow().requiresTls()).isTrue();
  }

  @Test
  void onlyANewProxyGetsTheDefault() {
    UnitSet database = withDefaults(create(0, "postgresql", "--proxy"));
    UnitSet created = proxyOf(database, Optional.empty());
    UnitSet older = created.copyWith(created.getSpec().toBuilder().version("1.24.1").build());

    assertThat(created.getSpec().version()).isEqualTo("1.25.1");
    assertThat(proxyOf(database, Optional.of(older)).getSpec().version()).isEqualTo("1.24.1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "REQUIRED | {} | 0 | true",
        "verify-full | {} | 0 | true",
        "PREFERRED | {} | 0 | false",
        "REQUIRED | {require_tls: false} | 0 | false",
        "REQUIRED | {} | 1 | false"
      })
  void sslModeRequiresTlsOnlyInANewSet(
      String mode, String parameters, int existingUnits, boolean required) {
    UnitSet set =
        withDefaults(
            """
            metadata: {name: db, namespace: demo}
            spec: {type: postgresql, version: "17.12", units: 1, env: [{name: SSL_MODE, value: %s}], parameters: %s}
            status: {units: %d}
            """
                .formatted(mode, parameters, existingUnits));
    var endpoint = new ClientEndpoint(set, plugins.find("postgresql").orElseThrow(), Map.of());

    assertThat(endpoint.profile("app", "").orElseThrow().requiresTls()).isEqualTo(required);
  }

  private static UnitSet proxyOf(UnitSet database, Optional<UnitSet> live) {
    return ((SetValidation.Verdict.Valid) ProxyPlan.plan(database, plugins, live)).plan().set();
  }

  private static UnitSet withDefaults(String manifest) {
    UnitSet set = new KubernetesSerialization().unmarshal(manifest, UnitSet.class);
    return SetDefaulting.effective(set, plugins.find(set.getSpec().type()));
  }

  private static String create(int exitCode, String type, String option) {
    var output = new StringWriter();
    int actual =
        UpmCli.commandLine()
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(
                "create",
                type,
                "db",
                option,
                "-n",
                "demo",
                "--dry-run",
                "--plugins",
                directory.toString());
    assertThat(actual).as("%s", output).isEqualTo(exitCode);
    return output.toString();
  }
}
