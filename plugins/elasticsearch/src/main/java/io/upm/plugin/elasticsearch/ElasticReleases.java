package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.EngineVersion;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/** The default version and the end-of-life dates, which Elasticsearch and Kibana share. */
final class ElasticReleases {
  static final String DEFAULT_VERSION = "9.5.3";

  /** By minor version, from https://endoflife.date/elasticsearch. OpenSearch 2 and 3 have none. */
  private static final Map<String, String> END_OF_LIFE =
      Map.of(
          "7.17", "2026-01-15",
          "8.19", "2027-07-15",
          "9.0", "2025-10-23",
          "9.1", "2026-02-03",
          "9.2", "2026-05-05",
          "9.3", "2026-08-04");

  private ElasticReleases() {}

  static Optional<LocalDate> endOfLife(EngineVersion version) {
    return Optional.ofNullable(END_OF_LIFE.get(version.at(0) + "." + version.at(1)))
        .map(LocalDate::parse);
  }
}
