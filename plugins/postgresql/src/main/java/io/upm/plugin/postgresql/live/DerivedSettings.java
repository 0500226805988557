package io.upm.plugin.postgresql.live;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.HostRules;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.records.log.LogLiterals;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that are derived from the volume's size, the certificate, the server's role and its
 * output. All can change while the server runs.
 */
public final class DerivedSettings {
  private static final Duration RELOAD_TIMEOUT = Duration.ofMillis(700);

  private DerivedSettings() {}

  /** Writes the settings for a start. Every replicated server starts as a standby. */
  public static void writeForStart(Instance instance) throws IOException {
    write(instance, /* standby= */ true, Map.of());
  }

  /** Returns the files that the settings are derived from, and their own. */
  public static List<Path> inputs(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var files =
        new ArrayList<>(
            List.of(
                layout.configuration(),
                layout.liveSettings(),
                layout.derivedSettings(),
                layout.data().resolve("postgresql.auto.conf"),
                layout.data().resolve("postmaster.pid")));
    CertificateFiles.of(instance)
        .ifPresent(certificate -> {
          files.add(certificate.chain());
          files.add(certificate.key());
          certificate.authority().ifPresent(files::add);
        });
    return files;
  }

  /**
   * Writes the settings, and copies the certificate's files, because the server refuses a
   * group-readable key unless root owns it.
   *
   * @param ofProcess the settings that only a running server can have
   * @return whether anything has changed
   */
  private static synchronized boolean write(
      Instance instance, boolean standby, Map<String, String> ofProcess) throws IOException {
    Path file = PostgresLayout.of(instance).derivedSettings();
    var settings =
        new TreeMap<>(
            forVolume(
                instance.mode(), Files.getFileStore(instance.layout().data()).getTotalSpace()));
    settings.putAll(ofProcess);
    settings.putAll(QuorumFallback.settings(instance));
    // This detects a silent primary. On a primary only subscriptions would use it, and their
    // publishers are silent while they decode a large transaction.
    if (standby && PostgresEngine.isReplicated(instance.mode())) {
      settings.put("wal_receiver_timeout", "2s");
    }
    boolean changed = false;
    Optional<CertificateFiles> files = LastGoodCertificate.of(instance);
    if (files.isPresent()) {
      Path chain = file.resolveSibling("tls.crt");
      Path key = file.resolveSibling("tls.key");
      changed = copyIfChanged(files.get().chain(), chain);
      changed |= copyIfChanged(files.get().key(), key);
      settings.putAll(
          Map.of("ssl", "on", "ssl_cert_file", chain.toString(), "ssl_key_file", key.toString()));
      Optional<Path> authority = files.get().authority();
      // With a CA file the server asks every client for a certificate, so it is set only if needed.
      if (authority.isPresent()
          && HostRules.verifiesClientCertificates(PostgresLiveSettings.currentSettings(instance))) {
        changed |= copyIfChanged(authority.get(), file.resolveSibling("ca.crt"));
        settings.put("ssl_ca_file", file.resolveSibling("ca.crt").toString());
      }
    }
    if (!settings.equals(SettingsFile.read(file))) {
      SettingsFile.write(file, settings);
      changed = true;
    }
    return changed;
  }

  /**
   * The agent masks an output that goes to its file. A server that an agent of 0.4.0 has started
   * writes directly to the Pod's log, so it must leave out statements and details itself.
   */
  private static Map<String, String> forOutput(Instance instance) throws IOException {
    if (LogLiterals.SHOW.equals(instance.settings().get(LogLiterals.VARIABLE))) {
      return Map.of();
    }
    Path lock = PostgresLayout.of(instance).data().resolve("postmaster.pid");
    String pid = Files.readString(lock, StandardCharsets.ISO_8859_1).lines().findFirst().orElse("");
    return Files.isRegularFile(Path.of("/proc", pid, "fd", "2"))
        ? Map.of()
        : Map.of("log_min_error_statement", "panic", "log_error_verbosity", "terse");
  }

  /** WAL must not fill the volume, whatever a slot's consumer does. */
  private static Map<String, String> forVolume(String mode, long bytes) {
    long mib = bytes >> 20;
    var settings = new HashMap<String, String>();
    settings.put("max_wal_size", Math.clamp(mib / 10, 64, 16 << 10) + "MB");
    settings.put("max_slot_wal_keep_size", Math.min(mib / 4, Integer.MAX_VALUE) + "MB");
    if (PostgresEngine.isReplicated(mode)) {
      // A rewind reads the WAL from the last checkpoint before the fork.
      settings.put("wal_keep_size", Math.min(mib / 16, 1024) + "MB");
      settings.put("wal_retrieve_retry_interval", "500ms");
    }
    return settings;
  }

  private static boolean copyIfChanged(Path from, Path to) throws IOException {
    if (Files.exists(to) && Files.mismatch(from, to) < 0) {
      return false;
    }
    OwnerOnly.write(to, Files.readAllBytes(from));
    return true;
  }

  /**
   * Makes a running server reload when these settings or the rendered file change. Open sessions
   * stay open.
   */
  public static final class Reloader {
    private final Accounts accounts;
    private boolean reloadNeeded = true;
    private String rendered = "";

    public Reloader(Accounts accounts) {
      this.accounts = accounts;
    }

    /** Returns why the server doesn't have the current settings, or empty if it has them. */
    public synchronized Optional<String> refresh(Instance instance, String role) {
      try {
        String current = Files.readString(PostgresLayout.of(instance).configuration());
        reloadNeeded |=
            write(instance, role.equals("standby"), forOutput(instance))
                || !current.equals(rendered);
        rendered = current;
        if (reloadNeeded) {
          try (var session = PostgresSession.openLocal(instance, accounts, RELOAD_TIMEOUT)) {
            session.value("SELECT pg_reload_conf()");
          }
        }
        reloadNeeded = false;
        return Optional.empty();
      } catch (IOException | SQLException | PluginException e) {
        reloadNeeded = true;
        return Optional.of(String.valueOf(e.getMessage()));
      }
    }
  }
}
