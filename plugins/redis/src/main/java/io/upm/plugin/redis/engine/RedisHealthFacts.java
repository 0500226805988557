package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.instance.Health;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts a server's INFO to health facts, which rarely change, and gauges, which change
 * constantly.
 */
public final class RedisHealthFacts {
  /** Is {@code no} if the server's process is not running, so that it can't acknowledge writes. */
  public static final String LISTENING = "listening";

  /** The error reply of a running server that rejects the probe. */
  public static final String PROBE = "probe";

  /** Is {@code false} if the server accepts writes. */
  public static final String READ_ONLY = "readOnly";

  /** The run id of the process that the facts describe. */
  public static final String RUN_ID = "runId";

  /** The state of the data volume: {@link #USED}, {@link #STALE} or {@code new}. */
  public static final String VOLUME = "volume";

  public static final String USED = "used";

  /**
   * The volume has the server's data, but may lack the writes since its last snapshot or since its
   * AOF was disabled.
   */
  public static final String STALE = "old";

  /** When the data files were last written. Reported until the server has a role. */
  public static final String DATA_UNTIL = "dataUntil";

  /** Is {@code no} on a replica that has missed a ping from its source. */
  public static final String SOURCE_PINGS = "sourceHeard";

  /** The TLS port of a server at which the runtime must log in. */
  public static final String REQUIRED_TLS_PORT = "requiredTlsPort";

  /** Digests of the CAs that the server trusts, separated by commas. */
  public static final String AUTHORITIES = "authorities";

  private RedisHealthFacts() {}

  /**
   * The health of a server that answers.
   *
   * @param replicates whether it is part of a topology, and so has a role
   */
  static Health of(RedisInfo info, boolean replicates) {
    boolean master = info.is("role", "master");
    var facts = new TreeMap<String, String>();
    facts.put("version", info.version());
    facts.put(Health.RUNNING_VERSION, info.version());
    facts.put(RUN_ID, info.get("run_id"));
    facts.put(READ_ONLY, String.valueOf(!master));
    if (!master) {
      facts.put("sourceHost", info.get("master_host"));
      facts.put("sourcePort", info.get("master_port"));
      facts.put("sourceLink", info.get("master_link_status"));
    }
    String offset = info.get(master ? "master_repl_offset" : "slave_repl_offset");
    String notReadyReason = notReadyReason(info, master);
    return new Health(
        true,
        notReadyReason.isEmpty(),
        replicates ? role(info, master) : "",
        notReadyReason,
        facts,
        Map.of("offset", offset, "usedMemory", info.get("used_memory")));
  }

  /**
   * A cluster replica may have to take over at any time, so it is not ready before its first sync.
   * Only then may another server be stopped.
   */
  private static String notReadyReason(RedisInfo info, boolean master) {
    if (!info.is("loading", "0")) {
      return "it is loading its data: %s %%".formatted(info.get("loading_loaded_perc"));
    }
    boolean neverSynced =
        !master
            && info.is("cluster_enabled", "1")
            && info.is("master_link_status", "down")
            && info.is("master_link_down_since_seconds", "-1");
    return neverSynced ? "it has not synced with its master yet" : "";
  }

  private static String role(RedisInfo info, boolean master) {
    if (master || info.isImporting()) {
      return "source";
    }
    return info.is("master_link_status", "up") ? "replica" : "";
  }
}
