package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.EngineVersion;
import java.util.Optional;

/** Knows which upgrades Elasticsearch and OpenSearch support without a reindex. */
final class UpgradePaths {
  private UpgradePaths() {}

  /** Returns which version is allowed instead, or empty if the upgrade is supported. */
  static Optional<String> obstacle(EngineVersion from, EngineVersion to) {
    if (Distribution.of(from) != Distribution.of(to)) {
      return Optional.of(
          "a version of the same edition, because Elasticsearch and OpenSearch can't read each other's data; reindex into a new UnitSet");
    }
    if (to.compareTo(from) < 0) {
      return Optional.of(
          "%s or later, because there is no downgrade; restore a backup of the older version into a new UnitSet"
              .formatted(from));
    }
    if (to.at(0) - from.at(0) > 1) {
      return Optional.of(
          "a version of 8.19, because an upgrade from %s can't skip a major version"
              .formatted(from));
    }
    if (from.at(0) == 8 && to.at(0) == 9 && to.before("9.1")) {
      return Optional.of("9.1.0 or later, because 9.0 is older than 8.19");
    }
    return ElasticReleases.isReleasedBefore(to, from)
        ? Optional.of(
            "a version that was released after %s, because Elastic supports no upgrade to an earlier release"
                .formatted(from))
        : Optional.empty();
  }
}
