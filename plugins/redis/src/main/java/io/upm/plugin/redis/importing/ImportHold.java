package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a UnitSet's source read-only until an import has ended. Such a server replicates from the
 * {@link ImportRelay} of its own agent, and otherwise acts as the source of the other units.
 */
public final class ImportHold {
  static final String REPLICATION_TLS = "tls-replication";

  private static final String PORT = String.valueOf(RedisEngine.IMPORT_RELAY_PORT);

  private ImportHold() {}

  /** Whether the server's data are those of an import that hasn't been cut over. */
  public static boolean isRequired(RedisSession session) throws RedisFailure {
    return RedisImportMarker.read(session).filter(marker -> !marker.complete()).isPresent();
  }

  /**
   * Makes the server a replica of the relay. It is a master for an instant in which no client runs,
   * because only then does it ask to continue its own history, and not for a full sync.
   */
  public static void apply(RedisSession session) throws RedisFailure {
    disableReplicationTls(session);
    session.transaction(
        List.of(
            List.of("REPLICAOF", "NO", "ONE"),
            List.of("REPLICAOF", RedisEngine.NO_SOURCE_HOST, PORT)));
  }

  /** The relay is in the same Pod, and has no certificate. */
  static void disableReplicationTls(RedisSession session) throws RedisFailure {
    if (session.pairs("CONFIG", "GET", REPLICATION_TLS).containsValue("yes")) {
      session.call("CONFIG", "SET", REPLICATION_TLS, "no");
    }
  }

  /** The lines for the start file. A standalone server would otherwise start writable. */
  public static List<String> lines(Instance instance) {
    return !RedisEngine.replicates(instance.mode()) && Files.exists(file(instance))
        ? List.of("replicaof %s %s".formatted(RedisEngine.NO_SOURCE_HOST, PORT))
        : List.of();
  }

  /** Exists while the server is held. It is replaced together with the data. */
  static Path file(Instance instance) {
    return RedisDataLayout.of(instance).server().resolve("import-unfinished");
  }
}
