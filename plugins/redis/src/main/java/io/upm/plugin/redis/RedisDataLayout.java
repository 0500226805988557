package io.upm.plugin.redis;

import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The paths of one server's files.
 *
 * @param server the directory of RDB snapshots and AOF files
 * @param users the ACL file, with UPM's users and whatever {@code ACL SAVE} adds
 * @param nodes the cluster's {@code nodes.conf}, which Redis writes; without it the server gets a
 *     new node ID
 * @param socket the Unix socket for users in the container
 * @param pidFile the file with the process id
 * @param login the replication credentials; written before each start, because they include a
 *     password
 * @param configuration the configuration file
 * @param start the file that the server is started with, in its own directory
 * @param sentinel the directory of the Sentinel in the same Pod, if there is one
 */
public record RedisDataLayout(
    Path server,
    Path users,
    Path nodes,
    Path socket,
    Path pidFile,
    Path login,
    Path configuration,
    Path start,
    Path sentinel) {
  /** Name of the configuration file in its directory. */
  public static final String FILE = "redis.conf";

  /** Name of the RDB snapshot in the server's directory. */
  public static final String SNAPSHOT = "dump.rdb";

  /** Name of the AOF directory in the server's directory. */
  public static final String APPEND_ONLY = "appendonlydir";

  /** Name of the first base file of an AOF. */
  public static final String FIRST_BASE = "appendonly.aof.1.base.rdb";

  /** Name of the manifest that lists the AOF's files in order. */
  public static final String MANIFEST = "appendonly.aof.manifest";

  /**
   * Exists while the server has started with an empty volume and received no data since. It is on
   * the volume, because that can last for several starts.
   */
  public Path newVolumeMarker() {
    return server.resolveSibling("new-volume");
  }

  /** Holds data that only a newer release series can read, until the Unit has resynced. */
  public Path unreadable() {
    return server.resolveSibling("unreadable");
  }

  /**
   * Exists while the data files may lack acknowledged writes: the AOF is disabled, or the server
   * started from files without a current AOF and has not resynced since. It is in the data
   * directory, so that it is replaced together with the data.
   */
  public Path outdatedMarker() {
    return server.resolve("appendonly-outdated");
  }

  public void markOutdated() throws IOException {
    if (!Files.exists(outdatedMarker())) {
      Files.write(outdatedMarker(), new byte[0]);
    }
  }

  /** The AOF manifest, which exists once the AOF is complete. */
  public Path manifest() {
    return server.resolve(APPEND_ONLY).resolve(MANIFEST);
  }

  /**
   * Exists if the data was written with modules loaded. It is in the data directory, so that it is
   * replaced together with the data.
   */
  public Path modulesMarker() {
    return server.resolve("written-with-modules");
  }

  /** Holds the number of databases that the data requires. */
  public Path databases() {
    return server.resolveSibling("databases");
  }

  /**
   * Exists while the server's {@code appendonly} differs from its configuration. If a user has set
   * a value since the start, the file contains it.
   */
  public Path switchingMarker() {
    return start.resolveSibling("appendonly-differs");
  }

  /**
   * Records when the data files were last written before the server began waiting for its role. It
   * is kept until the server has a role, because the server may restart meanwhile.
   */
  public Path readUntilMarker() {
    return server.resolve("read-until");
  }

  /** Swaps in restored data. The ACL file and {@code nodes.conf} are kept. */
  public DataExchange exchange() {
    return new DataExchange(server, List.of(), Optional.of(restored()));
  }

  /**
   * Where plugin versions without {@link DataExchange} expect restored data, also after a rollback.
   */
  public Path restored() {
    return server.resolveSibling("restored");
  }

  public static RedisDataLayout of(Instance instance) {
    Path data = instance.layout().data();
    Path run = instance.layout().run();
    return new RedisDataLayout(
        data.resolve("redis"),
        data.resolve("users.acl"),
        data.resolve("nodes.conf"),
        run.resolve("redis.sock"),
        run.resolve("redis.pid"),
        run.resolve("login.conf"),
        instance.layout().config().resolve(FILE),
        run.resolve("redis").resolve(FILE),
        data.resolve("sentinel"));
  }
}
