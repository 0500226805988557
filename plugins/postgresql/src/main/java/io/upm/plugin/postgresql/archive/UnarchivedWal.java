package io.upm.plugin.postgresql.archive;

import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The WAL on a unit's volume that continues the archive. A server that crashed never completed its
 * last segment, so the commits in it are nowhere else.
 *
 * @param files the segments that directly follow the archived ones, in order
 * @param gap why the volume has newer WAL that can't be reached from the archive
 */
public record UnarchivedWal(List<Path> files, Optional<String> gap) {
  public static final UnarchivedWal NONE = new UnarchivedWal(List.of(), Optional.empty());

  /** Searches the unit's data directory, then the replaced ones, starting with the newest. */
  public static UnarchivedWal after(WalReplayPath replayPath, Instance instance) {
    if (replayPath.gap().isPresent() || !ArchiveSettings.of(instance).isEnabled()) {
      return NONE;
    }
    var directories = new ArrayList<>(List.of(ReadyWal.of(instance)));
    directories.addAll(ReadyWal.inReplacedData(instance).reversed());
    for (ReadyWal directory : directories) {
      var local = new LocalWal(directory.data());
      List<String> newer =
          local.writtenSegments().stream()
              .filter(name -> name.compareTo(replayPath.nameAfterEnd(0)) >= 0)
              .toList();
      if (!newer.isEmpty()
          && local
              .generation(newer.getLast())
              .equals(Optional.of(replayPath.base().generation()))) {
        return continuing(replayPath, local, newer);
      }
    }
    return NONE;
  }

  private static UnarchivedWal continuing(
      WalReplayPath replayPath, LocalWal local, List<String> newer) {
    var files = new ArrayList<Path>();
    for (String name : newer) {
      String expected = replayPath.nameAfterEnd(files.size());
      if (!name.equals(expected)) {
        String gap = "this unit has WAL up to %s, but neither it nor the archive has %s";
        return new UnarchivedWal(files, Optional.of(gap.formatted(newer.getLast(), expected)));
      }
      files.add(local.file(name));
    }
    return new UnarchivedWal(files, Optional.empty());
  }
}
