package io.upm.plugin.postgresql.live;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks the {@code ssl_*} settings with the server's own OpenSSL. A reload only logs that they are
 * wrong, and the next start then fails.
 *
 * <p>Before {@code postgres -C} prints a setting that is computed at run time, it initializes TLS
 * as a start does. It also locks the data directory, so it is given a scratch directory with a copy
 * of the control file.
 */
public record TlsCheck(Instance instance, ProcessRunner processes) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String CONTROL_FILE = "global/pg_control";

  static boolean isTlsSetting(String setting) {
    return setting.startsWith("ssl_");
  }

  /**
   * Checks nothing on a unit without a certificate or without data.
   *
   * @throws PluginException when the server starts with the default TLS settings but not with these
   */
  public void refuseUnusable(Map<String, String> settings) {
    var tls = new TreeMap<>(settings);
    tls.keySet().removeIf(name -> !isTlsSetting(name));
    if (tls.isEmpty() || !Files.exists(data().resolve(CONTROL_FILE))) {
      return;
    }
    LastGoodCertificate.of(instance)
        .ifPresent(certificate ->
            FileWork.run("the TLS settings can't be checked", () -> check(tls, certificate)));
  }

  private void check(Map<String, String> tls, CertificateFiles certificate) throws IOException {
    Path scratch = Files.createTempDirectory(instance.layout().run(), "tls-check");
    try {
      Files.createDirectory(scratch.resolve("global"));
      for (String file : List.of("PG_VERSION", CONTROL_FILE)) {
        Files.copy(data().resolve(file), scratch.resolve(file));
      }
      Files.copy(certificate.chain(), scratch.resolve("server.crt"));
      OwnerOnly.write(scratch.resolve("server.key"), Files.readAllBytes(certificate.key()));
      ProcessRunner.Result result = initializeTls(scratch, tls);
      // The defaults fail too if there is another cause, such as data that awaits a major upgrade.
      if (result.exitCode() == 1 && initializeTls(scratch, Map.of()).succeeded()) {
        throw PluginException.user(
            "The server would not start with %s: %s"
                .formatted(
                    tls.entrySet().stream()
                        .map(entry -> "%s \"%s\"".formatted(entry.getKey(), entry.getValue()))
                        .collect(Collectors.joining(" and ")),
                    PostgresPrograms.lastLines(result.output())));
      }
    } finally {
      Directories.delete(scratch);
    }
  }

  private ProcessRunner.Result initializeTls(Path scratch, Map<String, String> tls) {
    var settings = new TreeMap<>(tls);
    settings.putAll(Map.of("ssl", "on", "log_line_prefix", ""));
    settings.computeIfPresent(
        "ssl_dh_params_file", (_, file) -> file.isEmpty() ? file : data().resolve(file).toString());
    SettingsFile.write(scratch.resolve("postgresql.conf"), settings);
    List<String> arguments = List.of("-C", "shared_memory_size", "-D", scratch.toString());
    return processes.run(
        PostgresPrograms.of(instance).spec("postgres", arguments), new byte[0], TIMEOUT);
  }

  private Path data() {
    return PostgresLayout.of(instance).data();
  }
}
