package io.upm.plugin.kit.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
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
 * A backup that is being made; a {@link BackupAction} begins it. Put its objects, then publish it.
 * When it is closed unpublished its objects are removed; what can't be then, the unit's next backup
 * removes a day later. For one thread.
 */
public final class NewBackup implements AutoCloseable {
  /** Places for as many backups of a unit that begin in the same second. */
  private static final int SECONDS = 60;

  private final Maker maker;
  private final ActionContext context;
  private final WantedEncoding encoding;
  private final Instant began;
  private final ObjectStore store;
  private final Place place;
  private final List<StoredObject> objects = new ArrayList<>();
  private boolean unfinished;

  record Maker(String engine, String method, InstantSource clock) {}

  NewBackup(
      Maker maker, UnaryOperator<Place> below, BackupParameters wanted, ActionContext context) {
    this.maker = maker;
    this.context = context;
    this.encoding = WantedEncoding.of(wanted.compression(), wanted.encryption(), context);
    this.began = maker.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    Instance.Identity who = context.instance().identity();
    Place destination = Place.of("destination", wanted.destination());
    this.store = context.store(destination.location(wanted.endpoint(), wanted.region(), context));
    Place folder = below.apply(Place.ofSet("destination", wanted.destination(), who, store));
    this.place = free(folder, began, who, store);
    Leftovers.remove(folder, began, store, context);
  }

  /** Names tell the second, so one that begins in the same as the one before gets the next. */
  private static Place free(Place folder, Instant began, Instance.Identity who, ObjectStore store) {
    return IntStream.range(0, SECONDS)
        .mapToObj(later -> folder.at(began.plusSeconds(later), who))
        .filter(place -> store.list(place.prefix()).isEmpty())
        .findFirst()
        .orElseThrow(() ->
            PluginException.retryable(
                "%s and those after it are taken already".formatted(folder.at(began, who)), null));
  }

  /** Where it goes; the set's other backups are beside it. */
  public Place place() {
    return place;
  }

  /** To look at other backups. */
  public ObjectStore store() {
    return store;
  }

  /**
   * Stores what a program writes to its standard output.
   *
   * @param name of the object within the backup
   * @param progress told of the bytes that it has written so far
   * @return how that begins, at most 64 KiB
   */
  public String put(String name, Feed writer, LongConsumer progress) {
    ObjectStore.Stored stored =
        store.put(place.prefix() + name, encoding.of(name), writer, progress);
    add(stored.object().at(name));
    return stored.head();
  }

  /** Stores a file that doesn't change meanwhile, and tells the user how far that is. */
  public void putFile(String name, Path file) {
    long size = size(file);
    putFile(name, file, bytes -> context.progress(new Progress(bytes, size, "stores")));
  }

  /**
   * Stores a file that doesn't change meanwhile. The engine's image needs {@code cat}.
   *
   * @param progress told of the bytes that were read so far
   */
  public void putFile(String name, Path file, LongConsumer progress) {
    var reader =
        new ProcessSpec(
            List.of("cat", file.toString()), Map.of(), context.instance().layout().data());
    put(name, new Feed(reader, new byte[0], size(file)), progress);
  }

  private static long size(Path file) {
    return FileWork.get(file.getFileName() + " can't be read", () -> Files.size(file));
  }

  /**
   * Stores a directory that doesn't change meanwhile, as one tar stream.
   *
   * @param progress told of the bytes that were read so far
   */
  public void pack(String name, Path directory, LongConsumer progress) {
    add(store.pack(place.prefix() + name, encoding.of(name), directory, progress).at(name));
  }

  private void add(StoredObject object) {
    objects.add(object);
    unfinished = true;
  }

  /**
   * Writes the manifest, which makes a backup of what was put.
   *
   * @param position where it lies in the history of changes, in the engine's terms; no secrets
   */
  public void publish(Map<String, String> position) {
    publish(position, maker.clock().instant());
  }

  /**
   * The same for one whose data are of an earlier moment.
   *
   * @param ended that moment; fractions of a second are cut off
   */
  public void publish(Map<String, String> position, Instant ended) {
    Instance instance = context.instance();
    Instance.Identity who = instance.identity();
    // A manifest may arrive though the answer doesn't.
    unfinished = true;
    store.publish(
        place.prefix(),
        new BackupManifest(
            BackupManifest.FORMAT,
            maker.engine(),
            instance.version().toString(),
            maker.method(),
            who.namespace(),
            who.set(),
            who.unit(),
            began.toString(),
            ended.truncatedTo(ChronoUnit.SECONDS).toString(),
            position,
            encoding.compression(),
            encoding.keyId(),
            objects));
    unfinished = false;
  }

  /** The action's result, which says that it is complete. */
  public ActionResult result(Map<String, String> values) {
    return result("backup %s is complete".formatted(place), values);
  }

  /**
   * The action's result, with place and sizes as {@link BackupDescriptor} wants them.
   *
   * @param values what else users are to see of it
   * @throws IllegalStateException when objects were put that aren't published
   */
  public ActionResult result(String sentence, Map<String, String> values) {
    if (unfinished) {
      throw new IllegalStateException("backup %s is not published".formatted(place));
    }
    var all = new HashMap<>(values);
    all.put(BackupDescriptor.LOCATION, place.toString());
    all.put(BackupDescriptor.BYTES, sum(StoredObject::bytes));
    all.put(BackupDescriptor.STORED_BYTES, sum(StoredObject::storedBytes));
    return new ActionResult(sentence, all);
  }

  private String sum(ToLongFunction<StoredObject> size) {
    return String.valueOf(objects.stream().mapToLong(size).sum());
  }

  /** Without its manifest it is nothing that anybody would find, or want to pay for. */
  @Override
  public void close() {
    if (unfinished) {
      DiscardBackup.remove(place, store);
    }
  }
}
