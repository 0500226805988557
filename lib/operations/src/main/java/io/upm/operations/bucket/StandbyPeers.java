package io.upm.operations.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.records.time.StoredTime;
import io.upm.spi.store.BackupManifest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Reads the records of a set's source and standbys, which are all that shows their release. */
public final class StandbyPeers {
  /** A running peer writes several records a minute. An older one is from a peer that is gone. */
  private static final Duration MAX_AGE = Duration.ofMinutes(10);

  private StandbyPeers() {}

  /** Returns the locations of the current records that a release before 0.4.0 has written. */
  public static List<String> findOutdated(BucketReader bucket, UnitSet set, Instant now) {
    String standbys =
        recordsOf(bucket, StandbyOfSpec.folderOf(bucket.store(), set))
            + StoredClaimCodec.STANDBYS
            + "/";
    return Stream.concat(
            bucket.folders(standbys).stream().map(name -> standbys + name + "/"),
            Stream.ofNullable(set.getSpec().standbyOf())
                .map(StandbyOfSpec::sourceFolder)
                .filter(source -> source.startsWith(bucket.location("")))
                .map(source -> recordsOf(bucket, source) + "source/"))
        .filter(record ->
            bucket
                .readManifest(record + BackupManifest.NAME)
                .map(CatalogCodec::parse)
                .filter(manifest -> isOutdated(manifest, now))
                .isPresent())
        .map(bucket::location)
        .toList();
  }

  static boolean isOutdated(JsonNode manifest, Instant now) {
    return !manifest.path("position").has(StoredClaimCodec.ANNOUNCES)
        && StoredTime.parse(manifest.path("began").asText())
            .filter(now.minus(MAX_AGE)::isBefore)
            .isPresent();
  }

  private static String recordsOf(BucketReader bucket, String set) {
    return StoredClaimCodec.recordsOf(bucket.prefixOf(set));
  }
}
