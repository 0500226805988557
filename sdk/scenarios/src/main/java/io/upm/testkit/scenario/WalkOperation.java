package io.upm.testkit.scenario;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lists what a user or the platform does to a running set in an {@link OverlapWalk}. */
enum WalkOperation {
  BACKUP,
  LOG_ARCHIVING,
  SWITCHOVER,
  RESTART,
  SCALE_OUT,
  SCALE_IN,
  HIBERNATION,
  REPLICA_STOP,
  REBUILD,
  PARAMETER_CHANGE,
  PASSWORD_ROTATION,
  CERTIFICATE_ROTATION,
  PRIMARY_POD_LOSS,
  REPLICA_POD_LOSS,
  DUMP,
  VOLUME_REPLACEMENT;

  static WalkOperation parse(String text) {
    return Stream.of(values())
        .filter(operation ->
            operation.toString().equalsIgnoreCase(text.strip().replaceAll("[_ ]+", "-")))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "There is no operation \"%s\". Choose from %s."
                    .formatted(text.strip(), List.of(values()))));
  }

  /** Whether the set stays in this state until the user starts it again. */
  boolean lastsUntilStarted() {
    return this == HIBERNATION || this == REPLICA_STOP;
  }

  /** These take minutes, so the short walk without bystanders omits them. */
  boolean isOnlyWithBystanders() {
    return this == DUMP || this == VOLUME_REPLACEMENT;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
