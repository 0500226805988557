package io.upm.plugin.kit.volume;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.Uninterrupted;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Swaps a complete new data directory with the current one, which is moved aside and not deleted.
 * After a crash or a cancellation one of the two is intact, and the instance is never empty:
 *
 * <ol>
 *   <li>The new directory is built in a {@link StagingFolder} and flushed.
 *   <li>A journal file records what will be moved where.
 *   <li>The current directory is moved aside, and then its companions.
 *   <li>The new directory is moved into place, and the journal is deleted.
 * </ol>
 *
 * <p><b>Call {@link #finish} before you check whether data exists</b>, in {@code isInitialized} and
 * {@code initialize}. An action uses it like this, with the engine stopped:
 *
 * <pre>{@code
 * return exchange.resume("restore", parameters.overwrite()).orElseGet(() -> {
 *   FoundBackup backup = FoundBackup.find(parameters.from(), ENGINE, context);
 *   return exchange.replace(DataExchange.REPLACED, backup.bytes(), clock, (newData, staging) -> {
 *     backup.getFile("snapshot", Files.createDirectory(newData).resolve("snapshot"), bytes -> {});
 *     return new ActionResult("backup is restored", backup.manifest().position());
 *   });
 * });
 * }</pre>
 *
 * @param data the data directory. The journal, the staging folder and the old data are its
 *     siblings, so it must be a direct child of the data volume.
 * @param companions other files and directories on the volume that belong to the current data, such
 *     as its logs; their names must differ
 * @param finished a sibling path that holds the new data while the current data is moved aside, for
 *     a plugin whose older versions look there and don't read the journal. It must not exist. The
 *     plugin must delete what a crash before the first move leaves there.
 */
public record DataExchange(Path data, List<Path> companions, Optional<Path> finished) {
  /** The name prefix of directories that were moved aside. {@link DiscardReplaced} deletes them. */
  public static final String REPLACED = "replaced-";

  /** Description of the parameter {@code overwrite}. */
  public static final String OVERWRITE =
      "Set to true to replace the unit's data. The old data is moved aside on its" + " volume.";

  private static final String STAGING = ".restore-";
  private static final String JOURNAL = "replacement";
  private static final String FAILED = "the data directory can't be replaced";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Builds the new data directory. */
  public interface Filler {
    /**
     * Builds and verifies the new data. If it throws, the current data is untouched.
     *
     * @param newData the new data directory, which doesn't exist yet
     * @param staging its parent, which may hold temporary files and is deleted afterwards
     * @return the action's result; the location of the old data is added to it
     */
    ActionResult fill(Path newData, Path staging) throws IOException;
  }

  public DataExchange {
    companions = List.copyOf(companions);
  }

  /** Creates a swap that moves the new data into place directly from the staging folder. */
  public DataExchange(Path data, List<Path> companions) {
    this(data, companions, Optional.empty());
  }

  /** Creates a swap for a data directory without companions. */
  public DataExchange(Path data) {
    this(data, List.of());
  }

  /**
   * Completes a swap that a crash interrupted after the old data was moved aside. If the data
   * directory exists, the swap had not started or is complete, and the journal is deleted. This is
   * cheap without a journal, and safe during a running swap.
   *
   * @return whether this call moved new data into place
   * @throws PluginException of kind USER if the new data was removed
   */
  public boolean finish() {
    return Files.exists(journal())
        && FileWork.get(FAILED, () -> Uninterrupted.run("exchange", this::resumeInterruptedSwap));
  }

  /**
   * Call this first in an action that replaces data. It completes an interrupted swap, whose new
   * data is valid and must not be discarded.
   *
   * @param action the action's name, for the result
   * @param overwrite the user's parameter
   * @return the action's result if nothing more needs to be done
   * @throws PluginException of kind USER if data exists and may not be replaced
   */
  public Optional<ActionResult> resume(String action, @Nullable String overwrite) {
    if (finish() && !"true".equals(overwrite)) {
      String message =
          "an interrupted %s was completed, and its data is in place".formatted(action);
      return Optional.of(new ActionResult(message, Map.of()));
    }
    checkOverwrite(overwrite);
    return Optional.empty();
  }

  /** Whether the data directory exists. */
  public boolean hasData() {
    return Files.exists(data);
  }

  /**
   * Checks that the user allows the replacement.
   *
   * @throws PluginException of kind USER if data exists and the parameter isn't {@code true}
   */
  public void checkOverwrite(@Nullable String overwrite) {
    if (hasData() && !"true".equals(overwrite)) {
      String given = overwrite == null ? "" : overwrite;
      String allowed = "\"true\", because the unit's data will be replaced";
      throw PluginException.user(
          new Problem("spec.parameters.overwrite", given, allowed).sentence());
    }
  }

  /**
   * Checks that the volume has enough disk space for the new data in addition to the current data.
   *
   * @throws PluginException of kind USER if it doesn't
   */
  public void checkRoom(long bytes) {
    VolumeSpace.check(
        bytes, FileWork.get("the volume's free space can't be read", this::freeBytes));
  }

  /** Whether new data of this size fit only after {@link #discardData}. */
  public boolean fitsOnlyInsteadOfData(long bytes) {
    long free = FileWork.get("the volume's free space can't be read", this::freeBytes);
    // A copy also brings the logs that are written meanwhile.
    return free < bytes + bytes / 10
        && free + paths().stream().mapToLong(Directories::size).sum() >= bytes;
  }

  /**
   * Deletes the current data, as if the volume were new. Call it only with a stopped engine, and if
   * another unit has everything in them.
   */
  public void discardData() {
    FileWork.run(
        "the outdated data can't be deleted",
        () -> {
          try (StagingFolder trash = StagingFolder.make(root(), STAGING)) {
            moveAside(trash.path());
          }
        });
  }

  /**
   * Returns advice for {@link io.upm.plugin.kit.PeriodicAdvice} if the volume can't hold a second
   * copy of the data.
   */
  public Map<String, String> recloneAdvice() {
    return FileWork.get(
        "the volume's free space can't be read",
        () -> {
          long free = freeBytes();
          // Most volumes are less than half full, and need no walk over their files.
          return free > Files.getFileStore(root()).getTotalSpace() / 2
                  || free >= Directories.size(data)
              ? Map.of()
              : Map.of(
                  "recloneSpace",
                  "A re-clone would not fit beside the data, so this unit can't be rebuilt automatically if it diverges. Expand the data volume to twice the size of the data.");
        });
  }

  private List<Path> paths() {
    return Stream.concat(Stream.of(data), companions.stream()).toList();
  }

  /**
   * Builds new data and swaps it with the current data. After the first move, a cancellation has no
   * effect.
   *
   * @param aside the name prefix of the directory for the old data: {@link #REPLACED}, or a prefix
   *     that you pass to {@link DiscardReplaced}
   * @param bytes the minimum disk space needed
   * @param clock gives the timestamp in that directory's name
   * @return the filler's result, with that name as {@code replaced} if there was old data
   * @throws PluginException of kind USER if the volume is too small
   */
  public ActionResult replace(String aside, long bytes, InstantSource clock, Filler filler) {
    // This must come before the staging folder is cleared, which may hold an interrupted swap's
    // data.
    finish();
    return FileWork.get(
        FAILED,
        () -> {
          StagingFolder staging = StagingFolder.make(root(), STAGING);
          try {
            checkRoom(bytes);
            Path newData = staging.path().resolve(data.getFileName());
            ActionResult result = fill(filler, newData, staging);
            Directories.flushFiles(newData);
            Directories.flushAll(staging.path());
            Instant now = clock.instant();
            return withReplacedDirectory(
                result, Uninterrupted.run("exchange", () -> swap(newData, aside, now)));
          } finally {
            clearStaging(staging);
          }
        });
  }

  private void clearStaging(StagingFolder staging) {
    if (!hasData() && Files.exists(journal())) {
      // The staging folder holds the instance's only data.
      return;
    }
    try {
      staging.close();
    } catch (IOException ignored) {
      // The next swap clears it. This error must not hide the outcome of the swap.
    }
  }

  private static ActionResult fill(Filler filler, Path newData, StagingFolder staging)
      throws IOException {
    try {
      return filler.fill(newData, staging.path());
    } catch (PluginException e) {
      throw VolumeSpace.explain(e, staging.free());
    }
  }

  private static ActionResult withReplacedDirectory(ActionResult result, Optional<String> aside) {
    if (aside.isEmpty()) {
      return result;
    }
    var values = new HashMap<>(result.values());
    values.put("replaced", aside.get());
    return new ActionResult(
        "%s; the previous data stays in %s until you run discard-replaced"
            .formatted(result.message(), aside.get()),
        values);
  }

  /** Returns a name with a timestamp for something that is moved aside. Names sort by time. */
  public static String asideName(String prefix, Instant now) {
    return prefix + TIME.format(now);
  }

  /** The lock keeps a concurrent {@link #finish} from mistaking the journal for that of a crash. */
  private Optional<String> swap(Path newData, String prefix, Instant now) throws IOException {
    synchronized (DataExchange.class) {
      String name = asideName(prefix, now);
      // A small data directory can be replaced twice within a second.
      for (int later = 1; Files.exists(root().resolve(name)); later++) {
        name = asideName(prefix, now.plusSeconds(later));
      }
      Path aside = Files.createDirectory(root().resolve(name));
      Path next = newData;
      if (finished.isPresent() && hasData()) {
        next = Files.move(newData, finished.get(), StandardCopyOption.ATOMIC_MOVE);
        Directories.flush(root());
      }
      Directories.write(journal(), root().relativize(next) + "\n" + name + "\n");
      try {
        move(next, aside);
      } catch (IOException e) {
        throw hasData()
            ? e
            : new IOException(
                e.getMessage() + "; the replacement will be completed when the engine starts", e);
      }
      return deleteIfEmpty(aside) ? Optional.empty() : Optional.of(name);
    }
  }

  private boolean resumeInterruptedSwap() throws IOException {
    synchronized (DataExchange.class) {
      if (hasData() || !Files.exists(journal())) {
        Files.deleteIfExists(journal());
        return false;
      }
      List<String> lines = Files.readAllLines(journal());
      Path newData = root().resolve(lines.get(0));
      Path aside = root().resolve(lines.get(1));
      if (!Files.isDirectory(newData)) {
        throw PluginException.user(
            ("%s names %s, which doesn't exist, and there is no data directory. The"
                        + " previous data is in")
                    .formatted(journal(), newData)
                + " %s: move it back, and delete %s".formatted(aside, journal()));
      }
      move(newData, Files.createDirectories(aside));
      deleteIfEmpty(aside);
      return true;
    }
  }

  private void moveAside(Path aside) throws IOException {
    for (Path each : paths()) {
      if (Files.exists(each)) {
        Files.move(each, aside.resolve(each.getFileName()), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    Directories.flush(aside);
    Directories.flush(root());
  }

  private void move(Path newData, Path aside) throws IOException {
    moveAside(aside);
    Files.move(newData, data, StandardCopyOption.ATOMIC_MOVE);
    Directories.flush(root());
    Files.delete(journal());
    Directories.flush(root());
  }

  /** Deletes the directory for the old data if it contains no files. */
  private static boolean deleteIfEmpty(Path aside) {
    try (Stream<Path> content = Files.walk(aside)) {
      if (!content.allMatch(Files::isDirectory)) {
        return false;
      }
      Directories.delete(aside);
      return true;
    } catch (IOException e) {
      // An empty directory that remains does no harm.
      return false;
    }
  }

  private long freeBytes() throws IOException {
    return Files.getFileStore(root()).getUsableSpace();
  }

  private Path journal() {
    return root().resolve(JOURNAL);
  }

  private Path root() {
    return data.resolveSibling("");
  }
}
