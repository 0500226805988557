package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.records.manifest.SignedManifests;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.store.BackupManifest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the {@link StandbyRecords} to and from manifests. The decoders throw a {@link
 * RuntimeException} for a damaged record.
 */
final class StandbyManifests {
  private StandbyManifests() {}

  static PrimaryClaim decodeClaim(BackupManifest manifest) {
    return StandbyCodec.decodeClaim(manifest.position())
        .filter(claim -> claim.epoch() >= 0 && claim.primary().matches(Place.FORM))
        .orElseThrow();
  }

  static SourceReport decodeReport(BackupManifest manifest) {
    var report = new SourceReport(SignedManifests.without(BackupManifest.MAC, manifest));
    // A damaged value must fail here, and not at its first use.
    var _ =
        List.of(
            report.epoch(),
            report.highestEpoch(),
            report.time(),
            EngineVersion.parse(manifest.version()));
    return report;
  }

  static StandbyHeartbeat decodeHeartbeat(BackupManifest manifest) {
    Map<String, String> values = manifest.position();
    return new StandbyHeartbeat(
        values.getOrDefault("set", ""),
        Instant.parse(manifest.began()),
        values.getOrDefault("position", ""),
        Instant.parse(values.get("dataUntil")),
        Long.parseLong(values.get("epoch")),
        Long.parseLong(values.get("requestedAt")),
        values.getOrDefault("obstacle", ""),
        Optional.ofNullable(values.get("setId")).filter(id -> !id.isEmpty()));
  }

  static Map<String, String> encode(StandbyHeartbeat heartbeat) {
    return Map.of(
        "set",
        heartbeat.set(),
        "position",
        heartbeat.position(),
        "dataUntil",
        heartbeat.dataUntil().toString(),
        "epoch",
        Long.toString(heartbeat.epoch()),
        "requestedAt",
        Long.toString(heartbeat.requestedAt()),
        "obstacle",
        heartbeat.obstacle(),
        "setId",
        heartbeat.setId().orElse(""));
  }
}
