package io.upm.plugin.redis.config;

import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineVersion;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Advises on {@code redis.conf} settings that users can't set in {@code spec.parameters} under that
 * name.
 */
public final class ReservedSettings {
  private static final Set<String> MANAGED_BY_UPM =
      Set.of(
          "aclfile",
          "always-show-logo",
          "appenddirname",
          "bind",
          "cluster-allow-replica-migration",
          "cluster-announce-hostname",
          "cluster-config-file",
          "cluster-enabled",
          "cluster-port",
          "daemonize",
          "dbfilename",
          "dir",
          "disable-thp",
          "include",
          "logfile",
          "min-replicas-max-lag",
          "min-replicas-to-write",
          "pidfile",
          "port",
          "protected-mode",
          "replica-announce-ip",
          "replica-announce-port",
          "replica-read-only",
          "replicaof",
          "supervised",
          "unixsocket",
          "unixsocketperm");

  private static final Set<String> CREDENTIALS =
      Set.of("masterauth", "masteruser", "requirepass", "user");

  /** Renamed settings, other than those in which only "slave" or "ziplist" was replaced. */
  private static final Map<String, String> RENAMED =
      Map.of("lua-time-limit", "busy-reply-threshold");

  private ReservedSettings() {}

  /** Returns what to do instead, or empty for an unknown name. */
  public static Optional<String> alternativeTo(String name, EngineVersion version) {
    String setting = name.strip().toLowerCase(Locale.ROOT).replace('_', '-');
    if (CREDENTIALS.contains(setting)) {
      return Optional.of("leave it out: passwords are in the Secret that spec.secret names");
    }
    String currentName =
        RENAMED.getOrDefault(
            setting, setting.replace("slave", "replica").replace("ziplist", "listpack"));
    if (MANAGED_BY_UPM.contains(currentName)) {
      return Optional.of("leave it out, as UPM sets it");
    }
    return currentName.equals(setting)
        ? Optional.empty()
        : RedisParameters.of(version).find(currentName).map(Parameter::name).map("write "::concat);
  }
}
