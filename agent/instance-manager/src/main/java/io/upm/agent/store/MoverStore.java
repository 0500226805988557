package io.upm.agent.store;

import io.upm.host.document.BackupStoreSettings;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.Feed;
import io.upm.spi.store.FileRange;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** An object store that is accessed through the mover. */
public final class MoverStore implements ObjectStore {
  private static final LongConsumer NO_PROGRESS = bytes -> {};

  private final Mover mover;
  private final MoverTask.Store store;
  private final @Nullable String manifestKind;

  MoverStore(Mover mover, StoreLocation location, String options) {
    this.mover = mover;
    this.manifestKind = null;
    this.store =
        new MoverTask.Store(
            location.endpoint(),
            location.region(),
            location.bucket(),
            location.authority().getBytes(StandardCharsets.UTF_8),
            location.accessKey(),
            location.secretKey().reveal(),
            location.sessionToken().reveal(),
            isMounted(location) ? BackupStoreSettings.MOUNT_PATH : "",
            parse(options),
            /* fastChecksums= */ false,
            /* attempts= */ 0);
  }

  private MoverStore(Mover mover, MoverTask.Store store, @Nullable String manifestKind) {
    this.manifestKind = manifestKind;
    this.mover = mover;
    this.store = store;
  }

  @Override
  public ObjectStore withFastChecksums() {
    return new MoverStore(mover, store.withFastChecksums(), manifestKind);
  }

  @Override
  public ObjectStore forSignedManifests() {
    return new MoverStore(mover, store, "signed");
  }

  @Override
  public ObjectStore forUnsignedManifests() {
    return new MoverStore(mover, store, "unsigned");
  }

  /**
   * Whether these are temporary credentials that the mover can read again after they have expired.
   */
  private static boolean isMounted(StoreLocation location) {
    try {
      return !location.sessionToken().isEmpty()
          && Files.readString(Path.of(BackupStoreSettings.MOUNT_PATH, "accessKey"))
              .equals(location.accessKey());
    } catch (IOException notMounted) {
      return false;
    }
  }

  private static Map<String, String> parse(String options) {
    try {
      return options.isEmpty()
          ? Map.of()
          : MoverProcess.JSON.readerForMapOf(String.class).readValue(options);
    } catch (IOException e) {
      throw PluginException.user(
          "Remove %s from spec.env, because UPM sets it.".formatted(BackupStoreSettings.VARIABLE),
          e);
    }
  }

  /**
   * Writes, reads and deletes an object. Returns the error of each step by its name, or an empty
   * string.
   */
  public Map<String, String> probe(String key) {
    return Objects.requireNonNull(
        done(MoverTask.of("probe", store.withoutRetries(), key), NO_PROGRESS).outcomes());
  }

  @Override
  public StoredObject putFile(String key, Encoding encoding, Path file, LongConsumer progress) {
    return stored(key, done(putTask(key, encoding).withFile(file), progress));
  }

  @Override
  public StoredObject putRanges(
      String key, Encoding encoding, List<FileRange> ranges, LongConsumer progress) {
    return stored(key, done(putTask(key, encoding).withRanges(ranges), progress));
  }

  @Override
  public void getFile(StoredObject object, Encoding encoding, Path file, LongConsumer progress) {
    done(readTask("get", object, encoding).withFile(file), progress);
  }

  @Override
  public Optional<StoredObject> putTar(
      String key, Encoding encoding, Feed writer, Path member, LongConsumer progress) {
    return Optional.of(
        stored(
            key,
            done(
                putTask(key, encoding).withPrograms(program(writer), null).withMember(member),
                progress)));
  }

  @Override
  public Stored put(String key, Encoding encoding, Feed writer, LongConsumer progress) {
    MoverReport.Done done =
        done(putTask(key, encoding).withPrograms(program(writer), null), progress);
    return new Stored(stored(key, done), Objects.requireNonNullElse(done.head(), ""));
  }

  @Override
  public StoredObject pack(String key, Encoding encoding, Path directory, LongConsumer progress) {
    return stored(key, done(putTask(key, encoding).withDirectory(directory), progress));
  }

  private static StoredObject stored(String key, MoverReport.Done done) {
    MoverTask.Sums sums = Objects.requireNonNull(done.sums());
    return new StoredObject(
        key, sums.storedBytes(), sums.storedSha256(), sums.bytes(), sums.sha256());
  }

  @Override
  public void get(StoredObject object, Encoding encoding, Feed reader, LongConsumer progress) {
    done(
        readTask("get", object, encoding)
            .withPrograms(program(reader), reader.next().map(MoverStore::program).orElse(null)),
        progress);
  }

  @Override
  public void unpack(
      StoredObject object, Encoding encoding, Path directory, LongConsumer progress) {
    done(readTask("get", object, encoding).withDirectory(directory), progress);
  }

  @Override
  public void check(StoredObject object, Encoding encoding, LongConsumer progress) {
    done(readTask("check", object, encoding), progress);
  }

  @Override
  public void publish(String prefix, BackupManifest manifest) {
    byte[] content = StoredManifests.write(manifest);
    done(MoverTask.write(store, prefix + BackupManifest.NAME, content), NO_PROGRESS);
  }

  @Override
  public Optional<BackupManifest> manifest(String prefix) {
    String key = prefix + BackupManifest.NAME;
    MoverReport report = mover.run(MoverTask.of("read", store, key), NO_PROGRESS);
    MoverReport.Failure failure = report.error();
    return failure != null && failure.missing()
        ? Optional.empty()
        : Optional.of(StoredManifests.read(key, done(report).content()));
  }

  @Override
  public List<String> list(String prefix) {
    return keys("list", prefix);
  }

  @Override
  public List<String> unfinished(String prefix) {
    return keys("unfinished", prefix);
  }

  private List<String> keys(String verb, String prefix) {
    List<String> keys = done(MoverTask.of(verb, store, prefix), NO_PROGRESS).keys();
    return keys == null ? List.of() : keys;
  }

  @Override
  public void remove(String prefix) {
    done(MoverTask.of("remove", store, prefix), NO_PROGRESS);
  }

  private MoverTask putTask(String key, Encoding encoding) {
    return MoverTask.of("put", store, key).encoded(codec(encoding), null);
  }

  private MoverTask readTask(String verb, StoredObject object, Encoding encoding) {
    return MoverTask.of(verb, store, object.key())
        .encoded(
            codec(encoding),
            new MoverTask.Sums(
                object.storedBytes(), object.storedSha256(), object.bytes(), object.sha256()));
  }

  private MoverTask.Codec codec(Encoding encoding) {
    return new MoverTask.Codec(
        encoding.compression().name().toLowerCase(Locale.ROOT),
        encoding.key().map(EncryptionKey::bytes).orElse(null),
        encoding.context(),
        manifestKind);
  }

  private static MoverTask.Program program(Feed feed) {
    return program(feed.program(), feed.input());
  }

  private static MoverTask.Program program(ProcessSpec spec) {
    return program(spec, new byte[0]);
  }

  private static MoverTask.Program program(ProcessSpec spec, byte[] input) {
    return new MoverTask.Program(
        spec.command(), spec.environment(), spec.directory().toString(), input);
  }

  private MoverReport.Done done(MoverTask task, LongConsumer progress) {
    MoverReport.Done done = done(mover.run(task, progress));
    if (done.sums() != null) {
      progress.accept(done.sums().bytes());
    }
    return done;
  }

  private static MoverReport.Done done(MoverReport report) {
    MoverReport.Failure failure = report.error();
    if (failure == null) {
      return Objects.requireNonNull(report.done());
    }
    throw failure.retryable()
        ? PluginException.retryable(failure.message(), null)
        : PluginException.user(failure.message());
  }
}
