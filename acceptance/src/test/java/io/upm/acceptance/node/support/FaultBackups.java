package io.upm.acceptance.node.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Turns on the default backups of a set in a benchmark, so that its faults hit servers that archive
 * their logs. The property {@code upm.failover.store} names the object store's directory. Without
 * it, the set gets no backups.
 */
final class FaultBackups implements AutoCloseable {
  private Optional<HostStore> store = Optional.empty();

  /** Starts and declares the object store, and returns the set's manifest with its backups. */
  String addTo(Cluster cluster, String manifest) {
    String directory = System.getProperty("upm.failover.store", "");
    if (directory.isEmpty()) {
      return manifest;
    }
    try {
      // A set that replaces a broken one must not find that one's archive.
      Path folder = Path.of(directory, String.valueOf(System.nanoTime()));
      store = Optional.of(HostStore.start(cluster.client.getMasterUrl().getHost(), folder));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    store.orElseThrow().declareIn(cluster);
    return manifest.replace("\nspec:\n", "\nspec:\n  backup: {store: s3}\n");
  }

  /** Waits for the first backup, because a switchover would wait for it. */
  void awaitFirst(Cluster cluster, String set) {
    if (store.isPresent()) {
      cluster.await(
          "the first backup",
          () -> cluster.is("BackupSchedule", set + "-backup", "LastBackupSucceeded"));
    }
  }

  @Override
  public void close() {
    store.ifPresent(HostStore::close);
  }
}
