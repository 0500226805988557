package io.upm.api;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Values of a Unit's {@code status.failureCause}. Programs read this instead of a message. */
public enum FailureCause {
  ENGINE_KILLED("EngineKilled"),
  VOLUME_ACCESS_DENIED("VolumeAccessDenied"),
  START_REFUSED("StartRefused"),
  LIMIT_RANGE_TOO_LOW("LimitRangeTooLow"),
  STORAGE_CLASS_MISSING("StorageClassMissing");

  private final String value;

  FailureCause(String value) {
    this.value = value;
  }

  /** Returns the value as it appears in status. */
  public String value() {
    return value;
  }

  /**
   * Parses a value. The result is empty for null, and for a value that only a newer runtime knows.
   */
  public static Optional<FailureCause> of(@Nullable String value) {
    return Arrays.stream(values()).filter(cause -> cause.value.equals(value)).findFirst();
  }
}
