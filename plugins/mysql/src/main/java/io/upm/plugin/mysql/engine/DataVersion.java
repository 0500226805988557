package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.VersionPath;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads which version has converted a data directory, and holds the start of an older server.
 *
 * <p>A server refuses data by the version in the header of the data dictionary's file. A conversion
 * changes that header just before it commits, and one that fails earlier leaves the data usable.
 * The header may reach the file later than the redo log, so the upgrade history counts too, which
 * is written at the same moment.
 */
public final class DataVersion {
  /** The offset of {@code FIL_PAGE_SRV_VERSION} in the first page. Its value is like 80402. */
  private static final int HEADER_OFFSET = 8;

  private static final String HISTORY = "mysql_upgrade_history";
  private static final Pattern HISTORY_ENTRY =
      Pattern.compile("\"version\"\\s*:\\s*\"(\\d+\\.\\d+\\.\\d+)");

  private final InstalledServer server;

  public DataVersion(InstalledServer server) {
    this.server = server;
  }

  /** Returns the oldest {@code spec.version} that opens the data; empty without data. */
  Optional<EngineVersion> oldestReader(Instance instance) {
    return lastWriter(instance)
        .map(VersionPath::oldestReaderOf)
        // The image may have a later release than its tag says.
        .map(oldest ->
            instance.version().compareTo(oldest) < 0 && !isTooNew(instance)
                ? instance.version()
                : oldest);
  }

  /** Whether the image's server can't open the data. */
  public boolean isTooNew(Instance instance) {
    return lastWriter(instance)
        .filter(writer -> installed(instance).compareTo(VersionPath.oldestReaderOf(writer)) < 0)
        .isPresent();
  }

  /** Returns the health to report while the data are too new, or empty if the server may start. */
  Optional<Health> holdStatus(Instance instance) {
    return lastWriter(instance)
        .filter(_ -> isTooNew(instance))
        .map(writer -> held(instance, writer));
  }

  private Health held(Instance instance, EngineVersion writer) {
    String remedy =
        MysqlEngine.sharesData(instance.mode()) && instance.peers().size() > 1
            ? "UPM re-clones the unit if the primary runs this version. Otherwise set"
            : "Set";
    Path directory = MysqlDataLayout.of(instance).server();
    return Health.down(
            "MySQL %s can't open the data, because %s has converted them. %s spec.version to %s, or restore a backup"
                .formatted(installed(instance), writer, remedy, writer))
        .withFact(MysqlHealthFacts.CONVERTED_DATA, DirectoryId.of(directory).orElse("0"))
        .withFact(MysqlHealthFacts.VERSION, installed(instance).toString());
  }

  private EngineVersion installed(Instance instance) {
    return server.version(instance).orElseGet(instance::version);
  }

  private static Optional<EngineVersion> lastWriter(Instance instance) {
    Path directory = MysqlDataLayout.of(instance).server();
    return FileWork.get(
        "the version of the data can't be read",
        () ->
            Stream.of(readHeader(directory), readHistory(directory))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder()));
  }

  private static Optional<EngineVersion> readHeader(Path directory) throws IOException {
    try (InputStream in = Files.newInputStream(directory.resolve(Initialization.DICTIONARY))) {
      byte[] start = in.readNBytes(HEADER_OFFSET + Integer.BYTES);
      int id =
          start.length < HEADER_OFFSET + Integer.BYTES
              ? 0
              : ByteBuffer.wrap(start).getInt(HEADER_OFFSET);
      // The server reports a damaged file best.
      return id < 80_000 || id > 999_999
          ? Optional.empty()
          : Optional.of(new EngineVersion(List.of(id / 10_000, id / 100 % 100, id % 100), ""));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /** The server may be rewriting the file, so it isn't parsed as JSON. */
  private static Optional<EngineVersion> readHistory(Path directory) throws IOException {
    try {
      return HISTORY_ENTRY
          .matcher(Files.readString(directory.resolve(HISTORY), StandardCharsets.ISO_8859_1))
          .results()
          .reduce((_, later) -> later)
          .flatMap(entry -> EngineVersion.tryParse(entry.group(1)));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }
}
