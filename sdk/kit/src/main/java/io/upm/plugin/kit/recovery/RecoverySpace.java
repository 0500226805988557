package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks that a load can't fill a unit's volumes. Its logs take about as much as its data. */
final class RecoverySpace {
  /** What stays free for the other clients: a tenth of a volume, up to this size. */
  private static final long MAX_RESERVE_BYTES = 2L << 30;

  private RecoverySpace() {}

  static void require(long diskBytes, Path logDirectory, Instance instance) {
    FileWork.run(
        "The free disk space can't be read",
        () -> {
          FileStore data = Files.getFileStore(instance.layout().data());
          FileStore logs = Files.getFileStore(logDirectory);
          long needed = data.equals(logs) ? 2 * diskBytes : diskBytes;
          require("data", needed, data.getUsableSpace(), data.getTotalSpace(), instance.identity());
          require("log", needed, logs.getUsableSpace(), logs.getTotalSpace(), instance.identity());
        });
  }

  static void require(String volume, long needed, long free, long size, Instance.Identity unit) {
    long withReserve = needed + Math.min(size / 10, MAX_RESERVE_BYTES);
    if (free < withReserve) {
      throw PluginException.user(
          "The %s volume of %s has %d MiB free, but the recovery needs at least %d MiB. Expand the volumes of UnitSet %s or free some disk space, and then repeat the recovery."
              .formatted(
                  volume, unit.unit(), free >> 20, Math.ceilDiv(withReserve, 1 << 20), unit.set()));
    }
  }
}
