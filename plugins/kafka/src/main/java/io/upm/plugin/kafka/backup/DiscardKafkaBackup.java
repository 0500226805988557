package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveIndex;
import io.upm.plugin.kafka.archive.WorkFolders;
import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes a backup, and then what no remaining backup needs: its objects that no other refers to,
 * and the rounds before the oldest one. A repetition finishes an interrupted deletion.
 */
public final class DiscardKafkaBackup implements AgentAction<SourceParameters> {
  /** A restore also reads the rounds shortly before its backup. */
  private static final Duration KEPT_BEFORE_BACKUP = Duration.ofHours(1);

  private static final DateTimeFormatter NAME_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX", Locale.ROOT);

  private final DiscardBackup backups =
      new DiscardBackup(Set.of(ArchiveIndex.NAME, KafkaBackup.METADATA)::contains);

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return backups.descriptor();
  }

  @Override
  public String description() {
    return "Deletes a backup, and the records that no other backup needs.";
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    ActionResult result = backups.run(parameters, context);
    ObjectStore store = AuthenticatedStore.forHousekeeping(parameters.store(context));
    Place discarded = Place.of("source", parameters.source());
    String name = ArchiveFolder.nameOf(discarded);
    if (!name.matches("[1-9]\\d{7}T\\d{6}Z-.+")) {
      return result;
    }
    Place set = discarded.parent();
    Map<String, List<Place>> remaining = new HashMap<>();
    for (Place backup : ArchiveFolder.backupsIn(set, store)) {
      store
          .manifest(backup.prefix())
          .map(manifest -> manifest.position().getOrDefault(CatalogKeys.GENERATION, ""))
          .ifPresent(generation ->
              remaining.computeIfAbsent(generation, _ -> new ArrayList<>()).add(backup));
    }
    try (var work = new WorkFolders(context.instance(), "discard")) {
      for (String generation : ArchiveFolder.generationsIn(set, store)) {
        var folder = new ArchiveFolder(set, generation, store, context);
        List<Place> kept = remaining.getOrDefault(generation, List.of());
        removeData(folder, name, kept, work.scratch());
        removeRounds(folder, kept);
      }
    }
    return result;
  }

  /** A backup that began after the discarded one may still be running, so its objects stay. */
  private static void removeData(
      ArchiveFolder folder, String discarded, List<Place> kept, Path scratch) {
    var needed = new HashSet<String>();
    for (Place backup : kept) {
      Optional<FoundBackup> found = folder.findTrusted(backup);
      if (found.isEmpty()) {
        folder
            .context()
            .log(
                "No records are deleted, because backup %s can't be read and may need them."
                    .formatted(backup));
        return;
      }
      ArchiveFolder.indexOf(found.get(), scratch)
          .objects()
          .forEach(object -> needed.add(folder.root().prefix() + object.stored().key()));
    }
    String prefix = folder.data().prefix();
    Map<String, List<String>> byBackup =
        Stream.concat(
                folder.store().list(prefix).stream(), folder.store().unfinished(prefix).stream())
            .collect(Collectors.groupingBy(key -> key.substring(prefix.length()).split("/", 2)[0]));
    byBackup.forEach((backup, keys) -> {
      if (backup.compareTo(discarded) > 0) {
        return;
      }
      if (keys.stream().noneMatch(needed::contains)) {
        folder.store().remove(folder.dataOf(backup).prefix());
      } else {
        keys.stream().filter(key -> !needed.contains(key)).forEach(folder.store()::remove);
      }
    });
  }

  /** A cluster without backups keeps the rounds of its last day, as its next one may be running. */
  private static void removeRounds(ArchiveFolder folder, List<Place> kept) {
    Optional<Instant> oldest = folder.oldestRounds();
    Instant needed =
        kept.isEmpty()
            ? Instant.now().minus(Duration.ofDays(1))
            : timeOf(ArchiveFolder.nameOf(kept.getFirst())).minus(KEPT_BEFORE_BACKUP);
    if (kept.isEmpty()
        && oldest.filter(needed::isBefore).isEmpty()
        && folder.lastRound().filter(needed::isBefore).isEmpty()
        && folder.store().list(folder.data().prefix()).isEmpty()) {
      folder.removeAll();
      return;
    }
    if (oldest.isPresent()) {
      Instant end = needed.truncatedTo(ChronoUnit.HOURS);
      for (Instant hour = oldest.get(); hour.isBefore(end); hour = hour.plus(Duration.ofHours(1))) {
        folder.store().remove(folder.hourOf(hour).prefix());
      }
      if (oldest.get().isBefore(end)) {
        folder.publishOldestRounds(end);
      }
    }
  }

  private static Instant timeOf(String backup) {
    return NAME_TIME.parse(backup.substring(0, backup.indexOf('-')), Instant::from);
  }
}
