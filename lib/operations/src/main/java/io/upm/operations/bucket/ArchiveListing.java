package io.upm.operations.bucket;

import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.catalog.CatalogKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Finds the end and the recorded gaps of a log archive with a few requests for each generation. A
 * generation has an index of its groups of files, and marks each backup after which logs are
 * missing with a folder that is named after the backup's time.
 *
 * @param folders lists the folders below a prefix
 * @param manifests reads the manifest of a folder, given its parent and its name
 */
record ArchiveListing(
    Function<String, List<String>> folders,
    BiFunction<String, String, Optional<StoredBackup>> manifests) {
  /**
   * Reads the archives of a history.
   *
   * @param roots the folders with generations, starting with that of the last primary
   */
  ArchiveReport read(List<String> roots, List<StoredBackup> backups) {
    List<StoredBackup> bases =
        backups.stream().filter(base -> base.generation().matches("[-\\w]+")).toList();
    var marks = new HashMap<String, List<String>>();
    var gaps = new ArrayList<Gap>();
    for (int index = 0; index < bases.size(); index++) {
      StoredBackup base = bases.get(index);
      List<String> generation = roots.stream().map(root -> root + base.generation() + "/").toList();
      String mark = String.valueOf(base.time().toEpochMilli());
      boolean isMarked =
          generation.stream()
              .map(folder -> marks.computeIfAbsent(folder + CatalogKeys.GAPS + "/", folders))
              .anyMatch(names -> names.contains(mark));
      if (index == bases.size() - 1) {
        Instant end = isMarked ? null : endOf(generation).orElse(null);
        return new ArchiveReport(
            isMarked ? State.FAILING : end == null ? State.UNKNOWN : State.STORED, end, gaps);
      }
      StoredBackup next = bases.get(index + 1);
      if (isMarked) {
        gaps.add(new Gap(base.completeUntil(), next.time()));
      } else if (!next.generation().equals(base.generation())) {
        gaps.add(new Gap(endOf(generation).orElse(base.time()), next.time()));
      }
    }
    return ArchiveReport.of(State.UNKNOWN);
  }

  private Optional<Instant> endOf(List<String> generation) {
    return generation.stream().flatMap(folder -> endOf(folder).stream()).findFirst();
  }

  /** A group is indexed before its first file is published, so the last one may be empty. */
  private Optional<Instant> endOf(String generation) {
    for (String group : newestFirst(generation + CatalogKeys.INDEX + "/")) {
      List<String> files = newestFirst(generation + group + "/");
      if (!files.isEmpty()) {
        return manifests
            .apply(generation + group + "/", files.getFirst())
            .flatMap(CatalogCodec::endOfLogFile);
      }
    }
    return Optional.empty();
  }

  private List<String> newestFirst(String parent) {
    return folders.apply(parent).stream()
        .filter(name -> name.matches("[-\\w]+"))
        .sorted(Comparator.reverseOrder())
        .toList();
  }
}
