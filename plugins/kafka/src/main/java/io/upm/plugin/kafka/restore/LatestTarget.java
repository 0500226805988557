package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ActionPause;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveWindow;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext.Progress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Finds the time that {@code latest} stands for. All units of a set must find the same one, also
 * while the archive grows, so none goes beyond the creation of their set.
 *
 * @param setCreated empty for a set of one unit
 */
record LatestTarget(ArchiveFolder folder, Optional<Instant> setCreated, InstantSource clock) {
  /** An archive without a round in this time has ended. */
  private static final Duration SILENCE = Duration.ofSeconds(45);

  private static final Duration MAX_LAG = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Returns the end of the recovery window, and refuses if most partitions reach much further. */
  Instant inAllPartitions() {
    while (true) {
      Instant lastRound = folder.lastRound().orElse(Instant.EPOCH);
      Instant end = ArchiveWindow.read(folder).map(ArchiveWindow::until).orElse(Instant.EPOCH);
      if (setCreated.filter(created -> !end.isBefore(created)).isPresent()) {
        return setCreated.get();
      }
      if (end.isAfter(Instant.EPOCH) && end.plus(MAX_LAG).isBefore(lastRound)) {
        throw PluginException.user(
            "Some partitions are archived only until %s, and others until %s. Restore to the first time, or %s"
                .formatted(end, lastRound, KafkaRestore.ACCEPT_GAPS_ADVICE));
      }
      if (setCreated.isEmpty() || lastRound.plus(SILENCE).isBefore(clock.instant())) {
        return end;
      }
      folder.context().progress(new Progress(0, 0, "the original is archiving its newest records"));
      ActionPause.pause(POLL_INTERVAL, folder.context());
    }
  }

  /** Returns how far any partition reaches. */
  Instant inAnyPartition() {
    Instant end = folder.lastRound().orElse(Instant.EPOCH).minus(ArchiveWindow.MARGIN);
    return setCreated.filter(end::isAfter).orElse(end);
  }
}
