package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles data that a newer release series or the other edition wrote, as after a reverted upgrade.
 *
 * <p>Redis can't read a newer RDB format, from a file or from its source. In an AOF, it skips the
 * commands that it doesn't know, and starts without their data. So a Unit whose source runs the
 * same or an older series resyncs from it. Any other Unit is not started, and reports which version
 * can read its data.
 */
final class NewerFormatFiles {
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  /** The error of {@code redis-check-rdb} for an unknown format. */
  private static final Pattern UNKNOWN_FORMAT =
      Pattern.compile("RDB format version|Wrong signature");

  /** The version in the output of {@code redis-server --version}. */
  static final Pattern VERSION_OUTPUT = Pattern.compile(" v=(\\d+\\.\\d+(?:\\.\\d+)?)");

  /** How often the writer marker's timestamp is refreshed. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  /**
   * Data that was written this long after the marker was not written by the version that it names.
   */
  private static final Duration MARKER_VALIDITY = Duration.ofHours(1);

  /** The file with the run ids of the sources that had the data when it was moved aside. */
  private static final String DONORS_FILE = "givers";

  /**
   * The file with the version that last wrote the data. It is in the data directory, so that it is
   * replaced together with the data.
   */
  private static final String WRITER_FILE = "written-by";

  private final Accounts accounts;
  private final ProcessRunner processes;

  NewerFormatFiles(Accounts accounts, ProcessRunner processes) {
    this.accounts = accounts;
    this.processes = processes;
  }

  /**
   * Checks whether a newer release series wrote the data that the server would load.
   *
   * @return the writer's version, or an empty string if it is unknown; empty if the server can read
   *     the data, or if that can't be determined
   */
  Optional<String> findNewerWriter(Instance instance) throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (LatestDataFile.latest(layout) == LatestDataFile.AOF) {
      Optional<String> appended =
          recordedWriter(layout)
              .filter(writer -> RedisReleaseSeries.mayBeUnreadable(writer, instance.version()))
              .filter(writer -> RedisReleaseSeries.mayBeUnreadable(writer, binaryVersion(instance)))
              .map(EngineVersion::toString);
      if (appended.isPresent()) {
        return appended;
      }
    }
    Optional<Path> first = LatestDataFile.firstFileToLoad(layout);
    if (first.isEmpty()) {
      return Optional.empty();
    }
    RdbHeader header = RdbHeader.of(first.get());
    return header.format().length > 0
            && !isFromReadableSeries(header, instance.version())
            && !isReadableFormat(header, instance)
        ? Optional.of(header.writer())
        : Optional.empty();
  }

  /**
   * Records the version that writes the data files. An AOF doesn't show it, because its base file
   * may predate an upgrade. The marker is touched every minute, so a stale one reveals writes under
   * an older UPM version that keeps no marker.
   *
   * @param info the INFO of a server that has loaded its data
   */
  static void recordWriter(Instance instance, RedisInfo info, Instant now) throws IOException {
    Path marker = RedisDataLayout.of(instance).server().resolve(WRITER_FILE);
    String version = info.version();
    if (!Files.exists(marker) || !Files.readString(marker).strip().equals(version)) {
      OwnerOnly.write(marker, List.of(version));
    }
    if (Files.getLastModifiedTime(marker).toInstant().isBefore(now.minus(REFRESH_INTERVAL))) {
      Files.setLastModifiedTime(marker, FileTime.from(now));
    }
  }

  /**
   * Returns the newest release series that has written or loaded the data files; empty without any.
   * A server that has loaded them rewrites them at any time, at the latest when it stops.
   */
  static Optional<EngineVersion> dataVersion(RedisDataLayout layout) throws IOException {
    if (LatestDataFile.latest(layout) == LatestDataFile.NOTHING) {
      return Optional.empty();
    }
    Optional<Path> first = LatestDataFile.firstFileToLoad(layout);
    String header = first.isPresent() ? RdbHeader.of(first.get()).writer() : "";
    return Stream.concat(recordedWriter(layout).stream(), EngineVersion.tryParse(header).stream())
        .max(Comparator.naturalOrder())
        .map(writer -> new EngineVersion(List.of(writer.at(0), writer.at(1)), writer.suffix()));
  }

  private static Optional<EngineVersion> recordedWriter(RedisDataLayout layout) throws IOException {
    Path marker = layout.server().resolve(WRITER_FILE);
    if (!Files.exists(marker)) {
      return Optional.empty();
    }
    Instant validUntil = Files.getLastModifiedTime(marker).toInstant().plus(MARKER_VALIDITY);
    return LatestDataFile.lastWrite(layout).filter(validUntil::isBefore).isPresent()
        ? Optional.empty()
        : EngineVersion.tryParse(Files.readString(marker).strip());
  }

  /** The binary's own version. An image tag may be less precise, or wrong for a custom image. */
  private EngineVersion binaryVersion(Instance instance) {
    var command =
        new ProcessSpec(
            List.of(RedisEdition.program(instance, "server"), "--version"),
            Map.of(),
            instance.layout().data());
    try {
      String output = processes.run(command, new byte[0], CHECK_TIMEOUT).output();
      Matcher version = VERSION_OUTPUT.matcher(output);
      RedisEdition edition = output.contains("Valkey") ? RedisEdition.VALKEY : RedisEdition.REDIS;
      return version.find()
          ? EngineVersion.parse(edition.qualify(version.group(1)))
          : instance.version();
    } catch (PluginException e) {
      throw PluginException.retryable(
          "the server did not report its version: " + e.getMessage(), e);
    }
  }

  /**
   * A release series reads its own and older formats, so most starts don't need {@code
   * redis-check-rdb}.
   */
  static boolean isFromReadableSeries(RdbHeader header, EngineVersion own) {
    return EngineVersion.tryParse(header.writer())
        .filter(writer -> !RedisReleaseSeries.mayBeUnreadable(writer, own))
        .isPresent();
  }

  /**
   * Asks {@code redis-check-rdb}. It gets only the header, because it would read the whole file.
   */
  private boolean isReadableFormat(RdbHeader header, Instance instance) throws IOException {
    if (RedisEdition.of(instance.version()) == RedisEdition.VALKEY) {
      // Valkey's checker may accept formats that its server refuses.
      return header.writer().isEmpty() || isFromReadableSeries(header, binaryVersion(instance));
    }
    RedisDataLayout layout = RedisDataLayout.of(instance);
    Path sample = layout.start().resolveSibling("format.rdb");
    OwnerOnly.directory(layout.start().resolveSibling(""));
    Files.write(sample, header.format());
    try {
      var check =
          new ProcessSpec(
              List.of("redis-check-rdb", sample.toString()), Map.of(), sample.resolveSibling(""));
      return !UNKNOWN_FORMAT
          .matcher(processes.run(check, new byte[0], CHECK_TIMEOUT).output())
          .find();
    } catch (PluginException e) {
      // The server will report the problem when it starts.
      return true;
    } finally {
      Files.deleteIfExists(sample);
    }
  }

  /**
   * Moves the data aside if the Unit can resync. It is deleted after the resync ({@link
   * #deleteAfterResync}).
   *
   * @param writer the version that wrote the data; empty if unknown
   * @throws PluginException of kind USER if there is no source to resync from
   */
  void moveAsideForResync(Instance instance, String writer) throws IOException {
    List<RedisDonor> donors = RedisDonor.of(instance, accounts);
    Optional<String> resyncBlocker = resyncBlocker(binaryVersion(instance), donors, writer);
    if (resyncBlocker.isPresent()) {
      throw PluginException.user(
          "%s: %s".formatted(instance.identity().unit(), resyncBlocker.get()));
    }
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (Files.exists(layout.unreadable())) {
      throw PluginException.user(
          ("%s: %s has data that was moved aside earlier, and UPM can't verify that"
                  + " other units have it: delete that directory if they do")
              .formatted(instance.identity().unit(), layout.unreadable()));
    }
    Files.write(
        layout.server().resolve(DONORS_FILE),
        donors.stream().filter(RedisDonor::source).map(RedisDonor::runId).toList());
    Files.move(layout.server(), layout.unreadable(), StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Deletes the data that was moved aside, now that the Unit has resynced. The source must still
   * have the same run id, because it may have come back empty after a restart.
   *
   * @param info the INFO of the local server
   */
  static void deleteAfterResync(Instance instance, Accounts accounts, RedisInfo info)
      throws IOException {
    Path unreadable = RedisDataLayout.of(instance).unreadable();
    if (!Files.exists(unreadable.resolve(DONORS_FILE))) {
      return;
    }
    RedisLogin own = RedisLogin.administrator(instance, accounts);
    int port = (int) info.number("master_port");
    RedisLogin source =
        (port == own.tls().port() ? own.verifyingPeers(instance) : own)
            .at(info.get("master_host"), port);
    try (RedisSession session = RedisSession.open(source, REPLY_TIMEOUT)) {
      String runId = session.info().get("run_id");
      if (Files.readAllLines(unreadable.resolve(DONORS_FILE)).contains(runId)) {
        Directories.delete(unreadable);
      }
    } catch (RedisFailure e) {
      // The data is kept until the source can be queried.
    }
  }

  /**
   * Explains why a Unit can't resync, or returns empty if it can.
   *
   * @param donors the other Units that have the data
   * @param writer the version that wrote its data; empty if unknown
   */
  static Optional<String> resyncBlocker(EngineVersion own, List<RedisDonor> donors, String writer) {
    List<RedisDonor> sources = donors.stream().filter(RedisDonor::source).toList();
    Optional<RedisDonor> newer =
        sources.stream()
            .filter(one -> RedisReleaseSeries.mayBeUnreadable(one.version(), own))
            .findFirst();
    if (!sources.isEmpty() && newer.isEmpty()) {
      return Optional.empty();
    }
    String reason =
        newer
            .map(one ->
                "the source, %s, runs %s"
                    .formatted(one.unit(), RedisEdition.describe(one.version())))
            .orElse("no other unit can provide the data");
    String alternative =
        donors.stream()
            .filter(one -> !one.source() && !RedisReleaseSeries.mayBeUnreadable(one.version(), own))
            .findFirst()
            .map(one ->
                ", or switch over to %s, which runs %s"
                    .formatted(one.unit(), RedisEdition.describe(one.version())))
            .orElse("");
    return Optional.of(
        "%s can't read its data, which %s wrote, and %s: %s%s"
            .formatted(
                RedisEdition.describe(own),
                writer.isEmpty() ? "a newer version" : writer,
                reason,
                revertAdvice(own, writer),
                alternative));
  }

  private static String revertAdvice(EngineVersion own, String writer) {
    String edition =
        EngineVersion.tryParse(writer)
            .map(RedisEdition::of)
            .filter(one -> one != RedisEdition.of(own))
            .map(one ->
                one == RedisEdition.REDIS
                    ? "remove spec.edition and "
                    : "set spec.edition to valkey and ")
            .orElse("");
    return "%sset spec.version to %s again"
        .formatted(
            edition, writer.isEmpty() ? "a newer version" : RedisEdition.unqualified(writer));
  }
}
