package io.upm.plugin.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Password;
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
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgbouncerConfigTest {
  private final PgbouncerConfig config = new PgbouncerConfig();

  private static Instance instance(Path root, Map<String, String> environment) {
    return new Instance(
        new Instance.Identity("shop", "pool", "pool-0", 0, "pool-0"),
        EngineVersion.parse("1.24.1"),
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
}
