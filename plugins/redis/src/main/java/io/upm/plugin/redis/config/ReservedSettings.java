package io.upm.plugin.redis.config;

import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineVersion;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Advises on {@code redis.conf} settings that users can't set in {@code spec.parameters} under that
 * name.
 */
public final class ReservedSettings {
  private static final Set<String> MANAGED_BY_UPM =
      Set.of(
          "acl-pubsub-default",
          "aclfile",
          "appendfilename",
          "bind-source-addr",
          "cluster-replica-no-failover",
          "enable-debug-command",
          "enable-module-command",
          "enable-protected-configs",
          "rename-command",
          "replica-announced",
          "replica-priority",
          "sentinel",
          "shutdown-on-sigint",
          "shutdown-on-sigterm",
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

  /** UPM configures TLS and announced addresses, apart from these options of the protocol. */
  private static final Pattern MANAGED_GROUPS =
      Pattern.compile(
          "cluster-announce-.*|tls-(?!protocols$|ciphers$|prefer-server-ciphers$|session-).*");

  private static final Set<String> CREDENTIALS =
      Set.of("masterauth", "masteruser", "primaryauth", "primaryuser", "requirepass", "user");

  /** Renamed settings, other than those in which only "slave" or "ziplist" was replaced. */
  private static final Map<String, String> RENAMED =
      Map.of("lua-time-limit", "busy-reply-threshold");

  private ReservedSettings() {}

  /** Returns what to do instead, or empty for an unknown name. */
  public static Optional<String> alternativeTo(String name, EngineVersion version) {
    String setting = name.strip().toLowerCase(Locale.ROOT).replace('_', '-').replace('.', '-');
    if (CREDENTIALS.contains(setting)) {
      return Optional.of("leave it out: passwords are in the Secret that spec.secret names");
    }
    String currentName =
        RENAMED.getOrDefault(
            setting, setting.replace("slave", "replica").replace("ziplist", "listpack"));
    if (setting.equals("loadmodule")) {
      return Optional.of("leave it out, and set spec.env.REDIS_MODULES to \"image\"");
    }
    if (MANAGED_BY_UPM.contains(currentName) || MANAGED_GROUPS.matcher(currentName).matches()) {
      return Optional.of("leave it out, as UPM sets it");
    }
    return currentName.equals(setting)
        ? RedisParameters.hintForOtherVersion(name, version)
        : RedisParameters.of(version).find(currentName).map(Parameter::name).map("write "::concat);
  }
}
