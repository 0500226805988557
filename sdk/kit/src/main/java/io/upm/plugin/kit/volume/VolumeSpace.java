package io.upm.plugin.kit.volume;

import io.upm.spi.PluginException;

/** Checks whether a volume has enough disk space for new data in addition to the current data. */
final class VolumeSpace {
  /**
   * A volume with less free space counts as full, because a server extends its files by several MiB
   * at once.
   */
  private static final long FULL_BELOW_BYTES = 16 << 20;

  private VolumeSpace() {}

  static void check(long needed, long free) {
    if (free < needed) {
      throw PluginException.user(
          ("the data volume has %d MiB free, but the backup alone needs %d MiB: expand"
                      + " the volume, or delete")
                  .formatted(free >> 20, needed >> 20)
              + " what an earlier restore replaced (discard-replaced)");
    }
  }

  /**
   * Reports a failure as a full volume if that is the likely cause. The errors of servers, clients
   * and stores rarely say so.
   *
   * @param free the free bytes on the volume at the time of the failure
   */
  static PluginException explain(PluginException failure, long free) {
    return free >= FULL_BELOW_BYTES
        ? failure
        : PluginException.user(
            "the data volume is full: expand it, or delete what an earlier restore"
                + " replaced (discard-replaced). The error was: "
                + failure.getMessage(),
            failure);
  }
}
