package io.upm.acceptance.standby;

import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The bucket that all sets share. It holds only manifests. */
final class ModelBucket {
  private final NavigableMap<String, Entry> objects = new TreeMap<>();
  private final VirtualTime time;

  private record Entry(BackupManifest manifest, Instant written) {}

  ModelBucket(VirtualTime time) {
    this.time = time;
  }

  /** Deletes old objects as a lifecycle rule does, and returns their keys. */
  List<String> expire(Duration age) {
    List<String> expired =
        objects.entrySet().stream()
            .filter(object -> !time.isWithin(age, object.getValue().written()))
            .map(Map.Entry::getKey)
            // A running set renews its registration more often than a rule can expire it.
            .filter(key -> !key.contains("_standby/sets/"))
            .toList();
    expired.forEach(objects::remove);
    return expired;
  }

  private Map<String, Entry> below(String prefix) {
    return objects.subMap(prefix, prefix + Character.MAX_VALUE);
  }

  /**
   * Returns a process's client.
   *
   * @param network runs before and after each request, and may sleep or throw
   */
  ObjectStore connect(Runnable network, BiConsumer<String, BackupManifest> onWrite) {
    return new ObjectStore() {
      private <T> T request(Supplier<T> operation) {
        network.run();
        T result = operation.get();
        network.run();
        return result;
      }

      @Override
      public void publish(String prefix, BackupManifest manifest) {
        network.run();
        objects.put(prefix + BackupManifest.NAME, new Entry(manifest, time.now()));
        onWrite.accept(prefix, manifest);
        network.run();
      }

      @Override
      public Optional<BackupManifest> manifest(String prefix) {
        return request(() ->
            Optional.ofNullable(objects.get(prefix + BackupManifest.NAME)).map(Entry::manifest));
      }

      @Override
      public List<String> list(String prefix) {
        return request(() -> List.copyOf(below(prefix).keySet()));
      }

      @Override
      public void remove(String prefix) {
        network.run();
        below(prefix).clear();
        network.run();
      }

      @Override
      public Stored put(String key, Encoding encoding, Feed writer, LongConsumer progress) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void get(StoredObject object, Encoding encoding, Feed reader, LongConsumer progress) {
        throw new UnsupportedOperationException();
      }

      @Override
      public StoredObject pack(String key, Encoding encoding, Path from, LongConsumer progress) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void unpack(StoredObject object, Encoding encoding, Path to, LongConsumer progress) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void check(StoredObject object, Encoding encoding, LongConsumer progress) {
        throw new UnsupportedOperationException();
      }
    };
  }
}
