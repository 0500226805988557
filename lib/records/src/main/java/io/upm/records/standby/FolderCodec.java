package io.upm.records.standby;

import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Converts what the runtime and an agent exchange about the ownership of a backup folder. */
public final class FolderCodec {
  /** The action that a plugin offers if its sets register in their backup folders. */
  public static final String TAKE_OVER_ACTION = "take-over-backup-folder";

  private static final String CLUSTER = StandbyCodec.settingName("cluster");
  private static final String CREATED = StandbyCodec.settingName("created");
  private static final String CONFLICT = Health.ADVICE + "backupFolder";

  private FolderCodec() {}

  public static Map<String, String> encodeClusterId(String id) {
    return Map.of(CLUSTER, id);
  }

  public static Optional<String> decodeClusterId(Map<String, String> settings) {
    return Optional.ofNullable(settings.get(CLUSTER));
  }

  public static Map<String, String> encodeUnitCreation(Instant time) {
    return Map.of(CREATED, time.toString());
  }

  public static Optional<Instant> decodeUnitCreation(Map<String, String> settings) {
    return Optional.ofNullable(settings.get(CREATED)).map(Instant::parse);
  }

  /** Adds the warning that another set has the same folder. */
  public static Health withConflict(Health health, String message) {
    return health.withFact(CONFLICT, message);
  }

  public static boolean hasConflict(Health health) {
    return health.facts().containsKey(CONFLICT);
  }
}
