package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.FastChecksums;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.config.MissingLocale;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates a new data directory. */
public final class Initdb {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private Initdb() {}

  /**
   * Creates it with the unit's locale, encoding, checksums and accounts. The directory must not
   * exist yet.
   */
  public static void create(
      Instance instance, ProcessRunner processes, Accounts accounts, Path directory) {
    String roles = String.join("\n", SystemRoles.statements(instance, accounts)) + "\n";
    PostgresPrograms programs = PostgresPrograms.of(instance);
    var arguments =
        new ArrayList<>(
            List.of("--pgdata=" + directory, "--username=" + instance.user(PostgresEngine.ADMIN)));
    // The generated pg_hba.conf is never used. If something does use it, it rejects all logins.
    arguments.addAll(List.of("--auth=reject", "--no-sync", "--no-instructions"));
    Map<String, String> settings = SettingsFile.read(PostgresLayout.of(instance).configuration());
    arguments.addAll(options(instance, settings));
    try {
      programs.run(processes, "initdb", arguments, "", TIMEOUT);
    } catch (PluginException e) {
      throw explainMissingLocale(e, settings);
    }
    programs.run(
        processes,
        "postgres",
        List.of(
            "--single",
            "-D",
            directory.toString(),
            "--exit_on_error=on",
            "--shared_buffers=16MB",
            "--huge_pages=off",
            "--log_min_error_statement=panic",
            "postgres"),
        roles,
        TIMEOUT);
    FastChecksums.choose(directory);
  }

  /** initdb has one exit code for all errors, so only its output shows this one. */
  private static PluginException explainMissingLocale(
      PluginException failure, Map<String, String> settings) {
    String locale = settings.get("locale");
    if (locale == null || !String.valueOf(failure.getMessage()).contains("invalid locale name")) {
      return failure;
    }
    String allowed = MissingLocale.alternatives(locale, "locale_provider");
    return PluginException.user(
        new Problem("spec.parameters.locale", locale, allowed).sentence(), failure);
  }

  private static List<String> options(Instance instance, Map<String, String> settings) {
    String locale = settings.getOrDefault("locale", "C.UTF-8");
    String provider = settings.getOrDefault("locale_provider", "libc");
    var options =
        new ArrayList<>(
            List.of(
                "--encoding=" + settings.getOrDefault("encoding", "UTF8"),
                "--locale-provider=" + provider));
    options.addAll(
        provider.equals("libc")
            ? List.of("--locale=" + locale)
            : List.of("--locale=C.UTF-8", "--%s-locale=%s".formatted(provider, locale)));
    if (!"off".equals(settings.get("data_checksums"))) {
      options.add("--data-checksums");
    } else if (PostgresEngine.majorVersion(instance) >= 18) {
      options.add("--no-data-checksums");
    }
    return options;
  }
}
