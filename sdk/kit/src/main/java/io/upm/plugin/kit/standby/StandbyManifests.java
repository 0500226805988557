package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.manifest.SignedManifests;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.store.BackupManifest;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the records in {@code <set>_standby/} to and from manifests. A record has one MAC for
 * each key of its writer, because two clusters don't rotate their keys at the same time. The
 * decoders throw a {@link RuntimeException} for a damaged record.
 */
final class StandbyManifests {
  private StandbyManifests() {}

  static BackupManifest seal(Place folder, BackupManifest manifest, ActionContext secret) {
    return ManifestAuthentication.sign(folder, manifest, Place.allKeys(secret));
  }

  /** Adds what every record says about its writer. */
  static Map<String, String> withWriter(Map<String, String> values) {
    var all = new HashMap<>(values);
    all.put(StoredClaimCodec.ANNOUNCES, "true");
    return all;
  }

  /** Whether a holder of one of the Secret's keys has written this record to this folder. */
  static boolean isAuthentic(Place folder, BackupManifest manifest, ActionContext secret) {
    return ManifestAuthentication.verify(folder, manifest, secret)
        == ManifestAuthentication.Verdict.AUTHENTIC;
  }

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
