package io.upm.plugin.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Password;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgbouncerConfigTest {
  private final PgbouncerConfig config = new PgbouncerConfig();

  private static Instance instance(Path root, Map<String, String> environment) {
    return instance("1.24.1", root, environment);
  }

  private static Instance instance(String version, Path root, Map<String, String> environment) {
    return new Instance(
        new Instance.Identity("shop", "pool", "pool-0", 0, "pool-0"),
        EngineVersion.parse(version),
        "",
        Limits.NONE,
        new Layout(root, root, root, Map.of()),
        environment,
        Map.of(),
        List.of());
  }

  private static ConfigInput input(String name, String value) {
    return new ConfigInput(instance(Path.of("/data"), Map.of()), Map.of(name, value));
  }

  @ParameterizedTest
  @CsvSource({
    "Pool-Mode, ' Session ', pool_mode = session",
    "pool_mode, Session, default_pool_size = 0",
    "pool_mode, transaction, default_pool_size = 20",
    "logConnections, yes, log_connections = 1",
    "default_pool_size, 010, default_pool_size = 10",
    "pkt_buf, 8 KiB, pkt_buf = 8192",
    "server_reset_query, '', 'server_reset_query = '"
  })
  void writesValuesAsPgbouncerReadsThem(String name, String value, String line) {
    assertThat(config.check(input(name, value))).isEmpty();
    assertThat(config.render(input(name, value)).getFirst().content().lines()).contains(line);
  }

  @ParameterizedTest
  @CsvSource({
    "client_tls_sslmode, require, certificateSecret",
    "server_tls_sslmode, verify-full, server_tls_ca_file",
    "stats_users, 'a\nauth_type = trust', one line"
  })
  void refusesWhatWouldBreakLogins(String name, String value, String advice) {
    assertThat(config.check(input(name, value))).singleElement().asString().contains(name, advice);
  }

  @ParameterizedTest
  @CsvSource({"1.25.2, true", "1.26.1, false"})
  void writesSuspendTimeoutOnlyForVersionsThatHaveIt(String version, boolean written) {
    var input = new ConfigInput(instance(version, Path.of("/data"), Map.of()), Map.of());
    assertThat(config.render(input).getFirst().content().contains("suspend_timeout"))
        .isEqualTo(written);
  }

  @Test
  void aManifestForUnitOperatorUsesTheServiceAndAnyPassword(@TempDir Path root) throws IOException {
    var files =
        new PoolerFiles(
            instance(root, Map.of("POSTGRESQL_SERVICE_NAME", "orders", "ADM_USER", "postgres")),
            _ -> Optional.of(Password.of("a\" b")));
    files.writeConfiguration(Pooler.READ_WRITE, files.effectiveState());

    assertThat(Files.readAllLines(files.ini(Pooler.READ_WRITE)))
        .contains("* = host=orders-replication-readwrite port=5432", "auth_user = postgres");
    assertThat(files.directory().resolve("userlist.txt")).hasContent("\"postgres\" \"a\"\" b\"");
  }

  @Test
  void passesUnlistedSettingsOnWithAWarningAndReservesItsOwn() {
    ConfigInput input = input("Newer-Feature", "true");
    assertThat(config.check(input)).isEmpty();
    assertThat(config.render(input).getFirst().content().lines())
        .contains("newer_feature = 1")
        .noneMatch(line -> line.startsWith("*"));
    assertThat(config.warnings(input, 0)).singleElement().asString().contains("Newer-Feature");
    EngineVersion version = input.instance().version();
    for (String name : List.of("auth.type", "Listen-Port", "pool_size", "transaction_timeout")) {
      assertThat(PgbouncerConfig.insteadOf(name, version)).as(name).isPresent();
    }
  }

  @Test
  void requireTlsSetsTheClientsModeUnlessThatContradictsIt() {
    Instance plain = instance(Path.of("/data"), Map.of());
    var secured =
        new Instance(
            plain.identity(),
            plain.version(),
            "",
            Limits.NONE,
            new Layout(
                Path.of("/d"),
                Path.of("/d"),
                Path.of("/d"),
                Map.of("certificate", Path.of("/tls"))),
            Map.of(),
            Map.of(),
            List.of());
    var required = new ConfigInput(secured, Map.of("require_tls", "yes"));
    assertThat(config.check(required)).isEmpty();
    assertThat(config.render(required).getFirst().content())
        .contains("client_tls_sslmode = require\n")
        .doesNotContain("require_tls =");
    assertThat(
            config.check(
                new ConfigInput(
                    secured, Map.of("require_tls", "on", "client_tls_sslmode", "prefer"))))
        .singleElement()
        .asString()
        .contains("because require_tls is on");
    assertThat(config.check(input("require_tls", "on")))
        .singleElement()
        .asString()
        .contains("no certificate");
  }

  @Test
  void clientsConnectToTheReadWritePoolAndTheAdministratorToTheConsole() {
    ConnectionProfile app =
        PgbouncerConnection.profile(
            new ConnectionRequest(
                "pool", Map.of(), "proxy", Map.of("require_tls", "ON"), true, "app", "my shop"));
    assertThat(app.entries())
        .containsEntry("uri", "postgresql://pool:6432/my%20shop?sslmode=require");
    assertThat(app.requiresTls()).isTrue();
    ConnectionProfile admin =
        PgbouncerConnection.profile(
            new ConnectionRequest(
                "pool",
                Map.of(),
                "proxy",
                Map.of("client_tls_sslmode", "disable"),
                true,
                "pgbouncer_admin",
                ""));
    assertThat(admin.entries()).containsEntry("jdbc-url", "jdbc:postgresql://pool:6432/pgbouncer");
    assertThat(admin.requiresTls()).isFalse();
  }

  @Test
  void aLeadingZeroIsMisreadInAnUnlistedSetting() {
    var values = Map.of("max_client_conn", "0100", "future_limit", "0200");

    assertThat(new PgbouncerPlugin().misreadParameters(values, EngineVersion.parse("1.24.1")))
        .extracting(Problem::value)
        .containsExactly("0200");
  }
}
