package io.upm.plugin.elasticsearch.health;

import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.spi.instance.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The kernel's {@code vm.max_map_count}, which only a privileged process can raise. */
public record MemoryMaps(long limit) {
  private static final long REQUIRED = 262_144;

  public static MemoryMaps ofThisNode() {
    // Files.readString reads one byte first, after which this file reports its end.
    try (Stream<String> lines = Files.lines(Path.of("/proc/sys/vm/max_map_count"))) {
      return new MemoryMaps(lines.findFirst().map(Long::parseLong).orElse(0L));
    } catch (IOException e) {
      return new MemoryMaps(0);
    }
  }

  public boolean suffice() {
    return limit >= REQUIRED;
  }

  /** Empty if the user has chosen whether to use mmap. */
  public Optional<String> advice(Map<String, String> parameters) {
    return suffice() || parameters.containsKey(ServerSettings.ALLOW_MMAP)
        ? Optional.empty()
        : Optional.of(
            ("vm.max_map_count is %s on node %s, and mmap needs %s. The server runs without mmap, which slows down searches."
                    + " Raise the value on the node and restart the unit, or set the parameter %s to false")
                .formatted(limit, Health.NODE_NAME, REQUIRED, ServerSettings.ALLOW_MMAP));
  }
}
