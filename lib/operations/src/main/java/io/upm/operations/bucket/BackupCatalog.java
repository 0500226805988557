package io.upm.operations.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.catalog.StoredSet.Skipped;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.store.BackupManifest;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Finds the backups in a bucket. Its listing is the only catalog: a backup is a folder {@code
 * <prefix>/<namespace>/<set>/<time>-<unit>/} with a manifest, and continuously archived logs are in
 * {@code <set>_wal/}. After a switchover, a set includes the other folders of its {@link
 * SetHistory}.
 */
public final class BackupCatalog {
  private static final String NAME = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String BACKUP_FOLDER = "\\d{8}T\\d{6}Z-[-a-z0-9.]+";

  private static final int READS_PER_MESSAGE = 200;

  private final BucketReader bucket;
  private final String prefix;
  private final PrintWriter progress;

  /**
   * Creates a catalog.
   *
   * @param prefix the store's key prefix
   */
  public BackupCatalog(BucketReader bucket, String prefix, PrintWriter progress) {
    this.bucket = bucket;
    this.prefix = prefix;
    this.progress = progress;
  }

  /**
   * Returns the sets that have backups.
   *
   * @param selector {@code SET}, {@code NAMESPACE/SET}, {@code NAMESPACE/}, or empty for all
   */
  public List<StoredSet> read(String selector) {
    int slash = selector.indexOf('/');
    String wanted = selector.substring(slash + 1);
    List<String> namespaces =
        slash > 0 ? List.of(selector.substring(0, slash)) : bucket.folders(prefix);
    var sets = new ArrayList<StoredSet>();
    for (String namespace : namespaces.stream().filter(name -> name.matches(NAME)).toList()) {
      List<String> folders = bucket.folders(prefix + namespace + "/");
      // A set that has just taken over has claims, but no backups of its own yet.
      folders.stream()
          .map(folder -> folder.replaceFirst(StoredClaimCodec.RECORDS_SUFFIX + "$", ""))
          .filter(set -> set.matches(NAME) && (wanted.isEmpty() || wanted.equals(set)))
          .distinct()
          .forEach(set -> sets.add(readSet(namespace, set, folders)));
    }
    return sets.stream()
        .filter(set -> !set.backups().isEmpty() || !set.skipped().isEmpty())
        .toList();
  }

  private StoredSet readSet(String namespace, String name, List<String> siblings) {
    String folder = prefix + namespace + "/" + name;
    var skipped = new ConcurrentSkipListSet<>(Comparator.comparing(Skipped::location));
    SetHistory history =
        siblings.contains(name + StoredClaimCodec.RECORDS_SUFFIX)
            ? SetHistory.of(bucket.location(folder + "/"), new ClaimListing(bucket, skipped)::read)
            : SetHistory.alone(bucket.location(folder + "/"));
    boolean hasArchive = siblings.contains(name + CatalogKeys.ARCHIVE_SUFFIX);
    var set =
        new StoredSet(
            namespace,
            name,
            backups(history, skipped),
            hasArchive,
            Optional.empty(),
            List.of(),
            Optional.of(history));
    Optional<ArchiveReport> archive =
        set.logsUntil().map(end -> new ArchiveReport(State.STORED, end, List.of()));
    if (hasArchive) {
      String root = folder + CatalogKeys.ARCHIVE_SUFFIX + "/";
      try {
        archive =
            Optional.of(
                new ArchiveListing(bucket::folders, (parent, id) -> backup(parent, id, skipped))
                    .read(archivesOf(history), basesIn(history, set)));
      } catch (ViewException e) {
        skipped.add(
            new Skipped(
                root,
                bucket.location(root),
                "The log archive can't be checked: " + e.getMessage()));
      }
    } else if (skipped.stream().anyMatch(one -> one.id().equals(CatalogKeys.LOG_HEAD))) {
      archive = Optional.of(ArchiveReport.of(State.UNKNOWN));
    }
    return new StoredSet(
        namespace,
        name,
        set.backups(),
        hasArchive,
        archive,
        List.copyOf(skipped),
        Optional.of(history).filter(one -> one.differsFromFolder() || one.fencedBy().isPresent()));
  }

  /** The backups of a past drill say nothing about the logs of the history around it. */
  private static List<StoredBackup> basesIn(SetHistory history, StoredSet set) {
    return set.bases().stream()
        .filter(
            base -> !history.differsFromFolder() || history.includes(base.folder(), base.time()))
        .toList();
  }

  private List<String> archivesOf(SetHistory history) {
    return history.terms().reversed().stream()
        .map(term -> bucket.prefixOf(term.folder()))
        .map(set -> set.replaceFirst("/$", CatalogKeys.ARCHIVE_SUFFIX + "/"))
        .distinct()
        .toList();
  }

  /** Returns all of the set's own backups, and those of other sets that are in its history. */
  private List<StoredBackup> backups(SetHistory history, Set<Skipped> skipped) {
    var all = new ArrayList<>(backups(bucket.prefixOf(history.set()), skipped));
    for (String other : history.folders()) {
      if (!other.equals(history.set())) {
        backups(bucket.prefixOf(other), skipped).stream()
            .filter(backup -> history.includes(other, backup.time()))
            .forEach(all::add);
      }
    }
    return all;
  }

  private List<StoredBackup> backups(String setPrefix, Set<Skipped> skipped) {
    var ids = new ArrayList<String>();
    for (String folder : bucket.folders(setPrefix)) {
      if (folder.matches(BACKUP_FOLDER)) {
        ids.add(folder);
      } else if (folder.matches(NAME)) {
        bucket.folders(setPrefix + folder + "/").stream()
            .filter(name -> name.matches(BACKUP_FOLDER))
            .forEach(name -> ids.add(folder + "/" + name));
      }
    }
    ExecutorService threads =
        Executors.newFixedThreadPool(
            bucket.limits().concurrentReads(), Thread.ofVirtual().factory());
    try {
      var reads =
          ids.stream()
              .map(id ->
                  CompletableFuture.supplyAsync(() -> backup(setPrefix, id, skipped), threads))
              .toList();
      var backups = new ArrayList<StoredBackup>();
      for (int done = 1; done <= reads.size(); done++) {
        reads.get(done - 1).join().ifPresent(backups::add);
        if (done % READS_PER_MESSAGE == 0) {
          report(
              "read %d of %d manifests in %s"
                  .formatted(done, reads.size(), bucket.location(setPrefix)));
        }
      }
      return backups;
    } catch (CompletionException e) {
      throw e.getCause() instanceof ViewException failure ? failure : e;
    } finally {
      threads.shutdownNow();
    }
  }

  /** A folder without a manifest is a backup that is still running, or has failed. */
  private Optional<StoredBackup> backup(String setPrefix, String id, Set<Skipped> skipped) {
    String folder = setPrefix + id + "/";
    Optional<JsonNode> manifest =
        bucket.readManifest(folder + BackupManifest.NAME).map(CatalogCodec::parse);
    if (manifest.isEmpty()) {
      return Optional.empty();
    }
    String location = bucket.location(folder);
    var verification = bucket.verifier().verify(location, manifest.get());
    Optional<StoredBackup> backup =
        CatalogCodec.fromManifest(id, location, manifest.get(), verification.authenticated());
    Optional<String> problem =
        backup.isPresent()
            ? verification.refusal()
            : Optional.of(
                location
                    + " is skipped, because its manifest is damaged. Use another backup, or put back an earlier version of its manifest.json.");
    if (problem.isPresent()) {
      bucket.limits().admitText(problem.get());
      skipped.add(new Skipped(id, location, problem.get()));
      return Optional.empty();
    }
    backup.stream().flatMap(BackupCatalog::textsOf).forEach(bucket.limits()::admitText);
    return backup;
  }

  private static Stream<String> textsOf(StoredBackup backup) {
    return Stream.of(
            List.of(
                backup.location(),
                backup.type(),
                backup.version(),
                backup.action(),
                backup.keyId(),
                backup.generation()),
            backup.position().keySet(),
            backup.position().values())
        .flatMap(Collection::stream);
  }

  private void report(String message) {
    progress.println(message);
    progress.flush();
  }
}
