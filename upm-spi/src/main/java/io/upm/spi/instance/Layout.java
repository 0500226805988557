package io.upm.spi.instance;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * The directories of an instance, as absolute paths. The agent creates them, and owns {@code
 * state}, {@code run} and {@code config}.
 *
 * @param data the mount point of the data volume
 * @param config the directory of the rendered configuration; it is on the data volume, so that it
 *     survives the Pod
 * @param run the directory for sockets and pid files. It is empty after each start of the
 *     container. So a plugin's file there distinguishes a restarted engine from a new container, in
 *     which a pid file on the data volume is stale
 * @param volumes the mount points of all volumes by name, including the data volume; {@code
 *     certificate} has {@code tls.crt}, {@code tls.key} and {@code ca.crt} if the UnitSet has a
 *     certificate
 */
public record Layout(Path data, Path config, Path run, Map<String, Path> volumes) {
  public Layout {
    Objects.requireNonNull(data, "data");
    Objects.requireNonNull(config, "config");
    Objects.requireNonNull(run, "run");
    volumes = Map.copyOf(volumes);
  }

  /**
   * Returns the mount point of a volume, or a directory of that name on the data volume if it isn't
   * mounted.
   */
  public Path volumeOrData(String name) {
    Path mounted = volumes.get(name);
    return mounted != null ? mounted : data.resolve(name);
  }
}
