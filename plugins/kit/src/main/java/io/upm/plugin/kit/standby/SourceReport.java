package io.upm.plugin.kit.standby;

import io.upm.spi.store.BackupManifest;
import java.time.Instant;

/** What a primary publishes for its standbys every few seconds. */
public record SourceReport(BackupManifest manifest) {
  static final String EPOCH = "upm:epoch";

  /** The folder in the source's own {@code spec.standbyOf}. */
  static final String SUCCESSOR = "upm:successor";

  static final String CA = "upm:ca";

  /** Returns a value of {@link StandbyEngine#describePrimary}, or an empty string. */
  public String value(String key) {
    return manifest.position().getOrDefault(key, "");
  }

  /** Returns a time just before the values were read, by the source's clock. */
  public Instant time() {
    return Instant.parse(manifest.began());
  }

  long epoch() {
    return Long.parseLong(value(EPOCH));
  }
}
