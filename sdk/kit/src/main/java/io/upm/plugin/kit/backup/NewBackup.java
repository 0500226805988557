package io.upm.plugin.kit.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A backup in progress, started by a {@link BackupAction}. Put its objects, then publish it.
 * Closing it unpublished deletes its objects. If that fails, a backup of the same unit deletes them
 * a day later. Several threads may put objects, but must have finished before any other call.
 */
public final class NewBackup implements AutoCloseable {
  /** The maximum number of backups of one unit that can start in the same second. */
  private static final int MAX_BACKUPS_PER_SECOND = 60;

  private final Origin origin;
  private final ActionContext context;
  private final WantedEncoding encoding;
  private final Instant startedAt;
  private ObjectStore store;
  private final Place place;
  private final List<StoredObject> objects = new ArrayList<>();
  private boolean unfinished;

  record Origin(String engine, String method, InstantSource clock) {}

  NewBackup(
      Origin origin,
      UnaryOperator<Place> below,
      BackupParameters parameters,
      ActionContext context) {
    this.origin = origin;
    this.context = context;
    this.encoding = WantedEncoding.of(parameters.compression(), parameters.encryption(), context);
    if (!isAuthenticated() && ManifestAuthentication.isRequired(context)) {
      throw Place.wrong(
          "encryption",
          parameters.encryption(),
          "AES256, unless the BackupStore's spec.requireAuthentication is false");
    }
    this.startedAt = origin.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    Instance.Identity identity = context.instance().identity();
    Place destination = Place.of("destination", parameters.destination());
    this.store = destination.openStore(parameters.endpoint(), parameters.region(), context);
    Place folder =
        below.apply(Place.ofSet("destination", parameters.destination(), identity, store));
    this.place = findUnusedLocation(folder, startedAt, identity, store);
    Leftovers.remove(folder, startedAt, store, context);
  }

  /**
   * Starts a dump that is no backup of the set, and that the caller must delete.
   *
   * @param method the method to record in the manifest
   * @param folder a folder below the destination, and outside the set's backup folder
   */
  public static NewBackup temporary(
      EngineDescriptor engine,
      String method,
      Place folder,
      BackupParameters parameters,
      InstantSource clock,
      ActionContext context) {
    return new NewBackup(
        new Origin(engine.engine(), method, clock), _ -> folder, parameters, context);
  }

  /** Returns the objects that were put so far. */
  public List<StoredObject> objects() {
    return List.copyOf(objects);
  }

  /**
   * Names contain the start time in seconds, so a backup takes the next second if its own is in
   * use.
   */
  private static Place findUnusedLocation(
      Place folder, Instant startedAt, Instance.Identity identity, ObjectStore store) {
    return IntStream.range(0, MAX_BACKUPS_PER_SECOND)
        .mapToObj(later -> folder.at(startedAt.plusSeconds(later), identity))
        .filter(place -> store.list(place.prefix()).isEmpty())
        .findFirst()
        .orElseThrow(() ->
            PluginException.retryable(
                "the backup location %s and the following ones are already in use"
                    .formatted(folder.at(startedAt, identity)),
                null));
  }

  /** Returns the backup's location. The set's other backups are in the same parent folder. */
  public Place place() {
    return place;
  }

  /** Whether its manifest gets a MAC, as that of every encrypted backup does. */
  public boolean isAuthenticated() {
    return encoding.key().isPresent();
  }

  /** Uploads further objects {@link ObjectStore#withFastChecksums}. */
  public void useFastChecksums() {
    store = store.withFastChecksums();
  }

  /** Returns the object store, for reading other backups. */
  public ObjectStore store() {
    return store;
  }

  /**
   * Stores a program's standard output.
   *
   * @param name the object's name within the backup
   * @param progress receives the number of bytes written so far
   * @return the start of the output, at most 64 KiB
   */
  public String put(String name, Feed writer, LongConsumer progress) {
    ObjectStore.Stored stored =
        store.put(place.prefix() + name, encoding.of(name), writer, progress);
    add(stored.object().at(name));
    return stored.head();
  }

  /** Stores a file and reports the progress. The file must not change meanwhile. */
  public void putFile(String name, Path file) {
    long size = size(file);
    putFile(name, file, bytes -> context.progress(new Progress(bytes, size, "uploading")));
  }

  /**
   * Stores a file, which must not change meanwhile.
   *
   * @param progress receives the number of bytes read so far
   */
  public void putFile(String name, Path file, LongConsumer progress) {
    add(store.putFile(place.prefix() + name, encoding.of(name), file, progress).at(name));
  }

  /** Stores a program's tar stream, and extracts the member with a file's name into that file. */
  public void putTar(String name, Feed writer, Path member, LongConsumer progress) {
    add(
        store
            .putTar(place.prefix() + name, encoding.of(name), writer, member, progress)
            .orElseThrow(
                () -> new IllegalStateException("this object store can't read a tar stream"))
            .at(name));
  }

  private static long size(Path file) {
    return FileWork.get(file.getFileName() + " can't be read", () -> Files.size(file));
  }

  /**
   * Stores a directory as one tar stream. The directory must not change meanwhile.
   *
   * @param progress receives the number of bytes read so far
   */
  public void pack(String name, Path directory, LongConsumer progress) {
    add(store.pack(place.prefix() + name, encoding.of(name), directory, progress).at(name));
  }

  private synchronized void add(StoredObject object) {
    objects.add(object);
    unfinished = true;
  }

  /**
   * Writes the manifest, which completes the backup.
   *
   * @param position the backup's log position in the engine's terms, without secrets
   */
  public void publish(Map<String, String> position) {
    publish(position, origin.clock().instant());
  }

  /**
   * Writes the manifest of a backup whose data is from an earlier time.
   *
   * @param ended that time; it is truncated to seconds
   */
  public void publish(Map<String, String> position, Instant ended) {
    Instance instance = context.instance();
    Instance.Identity identity = instance.identity();
    var values = new HashMap<>(position);
    context
        .secret(BackupDescriptor.DEFINITION)
        .map(Password::reveal)
        .filter(text -> text.startsWith("{"))
        .ifPresent(text -> values.put(BackupDescriptor.DEFINITION, text));
    // The manifest may be stored even if the response is lost.
    unfinished = true;
    store.publish(
        place.prefix(),
        new BackupManifest(
            BackupManifest.FORMAT,
            origin.engine(),
            instance.version().toString(),
            origin.method(),
            identity.namespace(),
            identity.set(),
            identity.unit(),
            startedAt.toString(),
            ended.truncatedTo(ChronoUnit.SECONDS).toString(),
            values,
            encoding.compression(),
            encoding.keyId(),
            objects));
    unfinished = false;
  }

  /** Returns the action's result with the standard message for a complete backup. */
  public ActionResult result(Map<String, String> values) {
    return result("backup %s is complete".formatted(place), values);
  }

  /**
   * Returns the action's result, with the location and sizes that {@link BackupDescriptor}
   * requires.
   *
   * @param values other values to show to users
   * @throws IllegalStateException if objects were put but not published
   */
  public ActionResult result(String message, Map<String, String> values) {
    if (unfinished) {
      throw new IllegalStateException("backup %s is not published".formatted(place));
    }
    var all = new HashMap<>(values);
    all.put(BackupDescriptor.LOCATION, place.toString());
    all.put(BackupDescriptor.BYTES, sum(StoredObject::bytes));
    all.put(BackupDescriptor.STORED_BYTES, sum(StoredObject::storedBytes));
    if (isAuthenticated()) {
      all.put(BackupDescriptor.AUTHENTICATED, "true");
    }
    return new ActionResult(message, all);
  }

  private String sum(ToLongFunction<StoredObject> size) {
    return String.valueOf(objects.stream().mapToLong(size).sum());
  }

  /** Deletes the objects of an unpublished backup, which nobody could find without a manifest. */
  @Override
  public void close() {
    if (unfinished) {
      DiscardBackup.remove(place, store);
    }
  }
}
