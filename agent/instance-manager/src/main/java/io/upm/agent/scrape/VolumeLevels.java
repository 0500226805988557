package io.upm.agent.scrape;

import io.upm.agent.protocol.v1.VolumeLevel;
import java.util.List;

/**
 * Reports the volumes' free space in steps, so that not every write causes a report. Has no side
 * effects.
 */
public final class VolumeLevels {
  private static final int STEP_PERCENT = 2;

  private VolumeLevels() {}

  public static List<VolumeLevel> of(List<VolumeUsage> usage, List<VolumeLevel> reported) {
    return usage.stream()
        .map(now ->
            reported.stream()
                .filter(level -> isAccurate(level, now))
                .findFirst()
                .orElseGet(() ->
                    VolumeLevel.newBuilder()
                        .setName(now.name())
                        .setSizeBytes(now.sizeBytes())
                        .setFreeBytes(now.availableBytes())
                        .build()))
        .toList();
  }

  private static boolean isAccurate(VolumeLevel level, VolumeUsage now) {
    long step = now.sizeBytes() / 100 * STEP_PERCENT;
    return level.getName().equals(now.name())
        && Math.abs(level.getSizeBytes() - now.sizeBytes()) <= step
        && Math.abs(level.getFreeBytes() - now.availableBytes()) <= step;
  }
}
