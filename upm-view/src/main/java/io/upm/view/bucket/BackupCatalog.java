package io.upm.view.bucket;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.spi.store.BackupManifest;
import io.upm.view.ViewException;
import io.upm.view.backup.StoredBackup;
import io.upm.view.backup.StoredSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Finds the backups in a bucket. Its listing is the only catalog: a backup is a folder {@code
 * <prefix>/<namespace>/<set>/<time>-<unit>/} with a manifest, and continuously archived logs are in
 * {@code <set>_wal/}.
 */
public final class BackupCatalog {
  private static final String NAME = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String BACKUP_FOLDER = "\\d{8}T\\d{6}Z-[-a-z0-9.]+";
  private static final String LOG_ARCHIVE_SUFFIX = "_wal";

  private static final int READS_PER_MESSAGE = 200;

  /** Jackson would otherwise keep the field names of all manifests, which the bucket chooses. */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build());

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
      for (String set : folders) {
        if (set.matches(NAME) && (wanted.isEmpty() || wanted.equals(set))) {
          List<StoredBackup> backups = backups(prefix + namespace + "/" + set + "/");
          sets.add(
              new StoredSet(namespace, set, backups, folders.contains(set + LOG_ARCHIVE_SUFFIX)));
        }
      }
    }
    return sets.stream().filter(set -> !set.backups().isEmpty()).toList();
  }

  private List<StoredBackup> backups(String setPrefix) {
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
              .map(id -> CompletableFuture.supplyAsync(() -> backup(setPrefix, id), threads))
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
  private Optional<StoredBackup> backup(String setPrefix, String id) {
    String folder = setPrefix + id + "/";
    Optional<byte[]> manifest = bucket.read(folder + BackupManifest.NAME);
    Optional<StoredBackup> backup =
        manifest
            .flatMap(BackupCatalog::parse)
            .flatMap(json -> StoredBackup.of(id, bucket.location(folder), json));
    if (manifest.isPresent() && backup.isEmpty()) {
      report(
          "upm: %s is skipped, because its manifest is damaged".formatted(bucket.location(folder)));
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

  private static Optional<JsonNode> parse(byte[] manifest) {
    try {
      return Optional.of(JSON.readTree(manifest));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private void report(String message) {
    progress.println(message);
    progress.flush();
  }
}
