package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/** An object store in a folder, which can be stopped, and which counts its expensive requests. */
final class LocalBucket implements ObjectStore {
  /** The requests that write or list, which cost twelve times as much as those that read. */
  final AtomicInteger writesAndListings = new AtomicInteger();

  final AtomicInteger reads = new AtomicInteger();
  volatile boolean isDown;

  private final Path folder;
  private final Map<String, Object> objects = new ConcurrentSkipListMap<>();

  LocalBucket(Path folder) {
    this.folder = folder;
  }

  private void request(AtomicInteger kind) {
    kind.incrementAndGet();
    if (isDown) {
      throw PluginException.retryable("the bucket doesn't answer", null);
    }
  }

  @Override
  public StoredObject putFile(String key, Encoding encoding, Path file, LongConsumer progress) {
    request(writesAndListings);
    Path copy = folder.resolve(UUID.randomUUID().toString());
    long size = FileWork.get("copy", () -> Files.size(Files.copy(file, copy)));
    objects.put(key, copy);
    return new StoredObject(key, size, encoding.context(), size, encoding.compression().name());
  }

  /** The digests stand for the encoding, which a download must repeat. */
  @Override
  public void getFile(StoredObject object, Encoding encoding, Path file, LongConsumer progress) {
    request(reads);
    if (!(objects.get(object.key()) instanceof Path stored)) {
      throw PluginException.user(object.key() + " is missing");
    }
    assertThat(List.of(encoding.context(), encoding.compression().name()))
        .containsExactly(object.storedSha256(), object.sha256());
    FileWork.run("copy", () -> Files.copy(stored, file, StandardCopyOption.REPLACE_EXISTING));
  }

  @Override
  public void publish(String prefix, BackupManifest manifest) {
    request(writesAndListings);
    objects.put(prefix + BackupManifest.NAME, manifest);
  }

  @Override
  public Optional<BackupManifest> manifest(String prefix) {
    request(reads);
    return Optional.ofNullable((BackupManifest) objects.get(prefix + BackupManifest.NAME));
  }

  @Override
  public List<String> list(String prefix) {
    request(writesAndListings);
    return objects.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
  }

  @Override
  public void remove(String prefix) {
    list(prefix).forEach(objects::remove);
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
  public StoredObject pack(String key, Encoding encoding, Path directory, LongConsumer progress) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void unpack(
      StoredObject object, Encoding encoding, Path directory, LongConsumer progress) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void check(StoredObject object, Encoding encoding, LongConsumer progress) {
    throw new UnsupportedOperationException();
  }
}
