package io.upm.agent.scrape;

import io.upm.agent.report.Status.FullVolume;
import java.util.List;
import java.util.Optional;

/**
 * Decides which volumes are full, with hysteresis. A full volume stays full until it has clearly
 * more free space, and the reported space changes in large steps. An engine that writes and deletes
 * files therefore does not cause a report each time.
 */
public final class FullVolumes {
  /** A volume is full below this percentage of free space, as in the alert UpmVolumeFull. */
  private static final int FULL_PERCENT = 3;

  /** A full volume has recovered at this percentage of free space. */
  private static final int RECOVERED_PERCENT = 5;

  private static final long MEBI = 1L << 20;

  private FullVolumes() {}

  /**
   * Returns the full volumes.
   *
   * @param uses usage of all volumes
   * @param before the volumes that were full at the last check
   */
  public static List<FullVolume> among(List<VolumeUsage> uses, List<FullVolume> before) {
    return uses.stream().flatMap(use -> full(use, findPrevious(use, before)).stream()).toList();
  }

  private static Optional<FullVolume> findPrevious(VolumeUsage use, List<FullVolume> before) {
    return before.stream().filter(volume -> volume.name().equals(use.name())).findFirst();
  }

  private static Optional<FullVolume> full(VolumeUsage use, Optional<FullVolume> before) {
    int limit = before.isPresent() ? RECOVERED_PERCENT : FULL_PERCENT;
    // A file system that reports no size is never full.
    if (use.availableBytes() >= use.sizeBytes() / 100.0 * limit) {
      return Optional.empty();
    }
    return before
        .filter(volume -> isStillAccurate(volume, use))
        .or(() ->
            Optional.of(
                new FullVolume(use.name(), use.sizeBytes(), nextPowerOfTwo(use.availableBytes()))));
  }

  private static boolean isStillAccurate(FullVolume volume, VolumeUsage use) {
    long below = volume.belowBytes();
    return volume.sizeBytes() == use.sizeBytes()
        && use.availableBytes() < below
        && (below == MEBI || use.availableBytes() >= below / 4);
  }

  /** Returns the next power of two, and at least one MiB. */
  private static long nextPowerOfTwo(long bytes) {
    return Math.max(MEBI, 2 * Long.highestOneBit(bytes));
  }
}
