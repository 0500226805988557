package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.spi.instance.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The kernel's {@code vm.max_map_count}, which only a privileged process can raise. */
public record MaxMapCount(long limit) {
  private static final long REQUIRED = 262_144;

  public static MaxMapCount ofThisNode() {
    // Files.readString doesn't work here: it reads one byte first, and this file then reports end
    // of file.
    try (Stream<String> lines = Files.lines(Path.of("/proc/sys/vm/max_map_count"))) {
      return new MaxMapCount(lines.findFirst().map(Long::parseLong).orElse(0L));
    } catch (IOException e) {
      return new MaxMapCount(0);
    }
  }

  public boolean isSufficient() {
    return limit >= REQUIRED;
  }

  /**
   * Returns a warning if the limit is too low, unless the user has set {@code
   * node.store.allow_mmap}.
   */
  public Optional<String> advice(Map<String, String> parameters) {
    return isSufficient() || parameters.containsKey(ServerSettings.ALLOW_MMAP)
        ? Optional.empty()
        : Optional.of(
            ("vm.max_map_count is %s on node %s, and mmap needs %s. The server runs without mmap, which slows down searches."
                    + " Raise the value on the node and restart the unit, or set the parameter %s to false")
                .formatted(limit, Health.NODE_NAME, REQUIRED, ServerSettings.ALLOW_MMAP));
  }
}
