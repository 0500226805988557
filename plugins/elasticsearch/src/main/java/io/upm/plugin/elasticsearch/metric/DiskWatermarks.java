package io.upm.plugin.elasticsearch.metric;

import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.config.Parameter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares a node's free disk space with the cluster's disk watermarks. */
record DiskWatermarks(Map<String, String> settings, long totalBytes, long availableBytes) {
  static final List<String> LEVELS = List.of("flood_stage", "high", "low");
  private static final String PREFIX = "cluster.routing.allocation.disk.";

  static DiskWatermarks of(Map<String, String> settings, JsonValue nodeStats) {
    return new DiskWatermarks(
        settings,
        nodeStats.number("fs", "total", "total_in_bytes"),
        nodeStats.number("fs", "total", "available_in_bytes"));
  }

  boolean exceeds(String level) {
    return !"false".equals(settings.get(PREFIX + "threshold_enabled"))
        && availableBytes < requiredFreeBytes(level);
  }

  Optional<String> advice() {
    return LEVELS.stream()
        .filter(this::exceeds)
        .findFirst()
        .map(level ->
            "The data volume is above the %s disk watermark (%s), so %s. Increase its size in spec.storages, add units, or delete indices"
                .formatted(
                    level,
                    settings.get(PREFIX + "watermark." + level),
                    switch (level) {
                      case "low" -> "this node gets no more replica shards";
                      case "high" -> "shards are moved off this node";
                      default -> "indices with a shard here become read-only";
                    }));
  }

  /**
   * Returns the free space that a watermark requires. A watermark is either a size of free space,
   * or a ratio of used space. For a ratio, {@code max_headroom} caps the result.
   */
  private double requiredFreeBytes(String level) {
    String value = settings.getOrDefault(PREFIX + "watermark." + level, "100%").strip();
    if (!value.matches("\\d*\\.?\\d+%?")) {
      return bytes(value).orElse(0d);
    }
    double used =
        value.endsWith("%")
            ? Double.parseDouble(value.replace("%", "")) / 100
            : Double.parseDouble(value);
    return Math.min(
        totalBytes * (1 - used),
        bytes(settings.getOrDefault(PREFIX + "watermark." + level + ".max_headroom", ""))
            .orElse(Double.MAX_VALUE));
  }

  private static Optional<Double> bytes(String size) {
    return Parameter.bytes(size.replaceFirst("(?<=\\d)[bB]$", "")).map(BigDecimal::doubleValue);
  }
}
