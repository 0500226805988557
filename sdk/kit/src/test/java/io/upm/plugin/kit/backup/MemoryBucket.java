package io.upm.plugin.kit.backup;

import io.upm.plugin.kit.KitInstances;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * An in-memory object store of keys and manifests, which is also the action's context. The plugins
 * test the data transfer itself with real programs.
 */
public final class MemoryBucket implements ObjectStore, ActionContext {
  final SortedSet<String> keys = new TreeSet<>();
  final SortedSet<String> uploads = new TreeSet<>();
  final Map<String, String> secrets = new HashMap<>();
  final List<String> read = new ArrayList<>();
  boolean losesAnswers;

  /** The number of objects that can still be deleted before the store becomes unreachable. */
  int removable = Integer.MAX_VALUE;

  private final Map<String, BackupManifest> manifests = new HashMap<>();

  public static MemoryBucket withEncryptionKey(String key) {
    var bucket = new MemoryBucket();
    bucket.secrets.put(Place.ENCRYPTION_KEY, key);
    return bucket;
  }

  @Override
  public Stored put(String key, Encoding encoding, Feed writer, LongConsumer progress) {
    keys.add(key);
    return new Stored(new StoredObject(key, 3, "a", 10, "b"), "");
  }

  @Override
  public StoredObject pack(String key, Encoding encoding, Path directory, LongConsumer progress) {
    keys.add(key);
    return new StoredObject(key, 3, "a", 10, "b");
  }

  @Override
  public void get(StoredObject object, Encoding encoding, Feed reader, LongConsumer progress) {
    check(object, encoding, progress);
  }

  @Override
  public void unpack(StoredObject object, Encoding encoding, Path to, LongConsumer progress) {
    check(object, encoding, progress);
  }

  @Override
  public void check(StoredObject object, Encoding encoding, LongConsumer progress) {
    read.add(object.key());
    progress.accept(object.bytes());
  }

  @Override
  public void publish(String prefix, BackupManifest manifest) {
    keys.add(prefix + BackupManifest.NAME);
    manifests.put(prefix, manifest);
    if (losesAnswers) {
      throw PluginException.retryable("no answer", null);
    }
  }

  @Override
  public Optional<BackupManifest> manifest(String prefix) {
    return Optional.ofNullable(manifests.get(prefix))
        .filter(one -> keys.contains(prefix + BackupManifest.NAME));
  }

  @Override
  public List<String> list(String prefix) {
    return keys.stream().filter(key -> key.startsWith(prefix)).toList();
  }

  @Override
  public List<String> unfinished(String prefix) {
    return uploads.stream().filter(key -> key.startsWith(prefix)).toList();
  }

  @Override
  public void remove(String prefix) {
    for (String key : list(prefix)) {
      if (removable-- <= 0) {
        throw PluginException.retryable("out of reach", null);
      }
      keys.remove(key);
    }
    uploads.removeIf(key -> key.startsWith(prefix));
  }

  @Override
  public Instance instance() {
    return KitInstances.with(0, Map.of());
  }

  @Override
  public Accounts accounts() {
    return user -> Optional.empty();
  }

  @Override
  public ProcessRunner processes() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<Password> secret(String key) {
    return Optional.ofNullable(secrets.get(key)).map(Password::of);
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return this;
  }

  @Override
  public void progress(Progress progress) {}

  @Override
  public boolean cancelled() {
    return false;
  }
}
