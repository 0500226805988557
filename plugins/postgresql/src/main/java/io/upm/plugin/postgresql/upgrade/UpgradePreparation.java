package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that a server saves on its volume for an upgrade to the next image. An image has the
 * programs of one major version, but pg_upgrade needs those of two, so the old programs are saved
 * too. They find their other files in any location, as long as the folders keep their relative
 * paths.
 */
public record UpgradePreparation(Instance instance) {
  /**
   * The prefix of its folder names. {@code discard-replaced} deletes these folders, which cancels a
   * preparation.
   */
  public static final String FOLDER_PREFIX = "upgrade-";

  private static final List<String> PROGRAMS =
      List.of("postgres", "pg_ctl", "pg_controldata", "pg_resetwal");
  private static final Pattern LIBRARY = Pattern.compile("(\\S+) => (/\\S+|not found)");
  private static final String INFO_FILE = "note";
  private static final String LIBRARIES = "libraries";
  private static final String FOLDER = FOLDER_PREFIX + "prepared";

  /** The path at which a server finds the info file of its volume. */
  static final String INFO_FROM_DATA_DIRECTORY = "../" + FOLDER + "/" + INFO_FILE;

  /**
   * Adds the version that a primary is prepared for to its health, which allows {@code
   * spec.version} to change to it.
   */
  public Health report(Health health) {
    return Optional.of(health)
        .filter(current -> current.role().equals("primary"))
        .flatMap(_ -> version())
        .map(version -> health.withFact(Health.PREPARED_FOR, version))
        .orElse(health);
  }

  private Optional<String> version() {
    return Optional.ofNullable(SettingsFile.read(folder().resolve(INFO_FILE)).get("version"));
  }

  boolean isForThisVersion() {
    return !infoFor(instance.version()).isEmpty();
  }

  /** Returns the info of the preparation for a version; empty if there is none. */
  Map<String, String> infoFor(EngineVersion version) {
    return ifFor(version, SettingsFile.read(folder().resolve(INFO_FILE)));
  }

  /** Like {@link #infoFor(EngineVersion)}, for the text of another unit's info file. */
  static Map<String, String> infoFor(EngineVersion version, String text) {
    return ifFor(version, SettingsFile.parse(text));
  }

  private static Map<String, String> ifFor(EngineVersion version, Map<String, String> info) {
    return version.toString().equals(info.get("version")) ? info : Map.of();
  }

  String infoValue(String name) {
    return SettingsFile.read(folder().resolve(INFO_FILE)).getOrDefault(name, "");
  }

  /** Returns the settings that the old major version ran with. */
  Map<String, String> settings() {
    return SettingsFile.read(folder().resolve(PostgresLayout.MAIN));
  }

  /**
   * Creates the preparation atomically. The info has {@code version}, and the folders from
   * pg_config.
   */
  void create(Map<String, String> info, boolean withPrograms, ProcessRunner processes)
      throws IOException {
    discard();
    try (StagingFolder staging = StagingFolder.make(instance.layout().data(), FOLDER_PREFIX)) {
      Path target = Files.createDirectory(staging.path().resolve("made"));
      if (withPrograms) {
        copyPrograms(info, target, new ImageTools(instance, processes));
      }
      Files.copy(PostgresLayout.of(instance).configuration(), target.resolve(PostgresLayout.MAIN));
      SettingsFile.write(target.resolve(INFO_FILE), info);
      Directories.flushFiles(target);
      Directories.flushAll(target);
      Files.move(target, folder(), StandardCopyOption.ATOMIC_MOVE);
      Directories.flush(instance.layout().data());
    }
  }

  private static void copyPrograms(Map<String, String> info, Path target, ImageTools tools)
      throws IOException {
    // Otherwise the upgrade would fail only after the server has stopped.
    if (!tools.attempt(List.of("env", "-C", "/", "true")).succeeded()) {
      throw PluginException.user(
          "A major upgrade needs GNU coreutils, which Alpine's images lack. First set spec.image to"
              + " an image of this version that is built on Debian.");
    }
    String modules = info.getOrDefault("pkglibdir", "");
    var copy = new ArrayList<>(List.of("cp", "-R", "--parents", "-t", target.toString(), modules));
    copy.add(info.getOrDefault("sharedir", ""));
    PROGRAMS.forEach(program -> copy.add(info.get("bindir") + "/" + program));
    tools.run(copy);
    // The JIT compiler is larger than all the rest, and pg_upgrade doesn't need it.
    Path copied = Path.of(target + modules);
    Directories.deleteAll(copied, "bitcode");
    Directories.deleteAll(copied, "llvmjit");
    Path libraries = Files.createDirectory(target.resolve(LIBRARIES));
    var more = new ArrayList<>(List.of("cp", "-L", "-t", libraries.toString()));
    libraries(target, info, tools).values().stream()
        .filter(path -> path.startsWith("/") && !path.startsWith(target.toString()))
        .forEach(more::add);
    tools.run(more);
    requireCopyRuns(info, target, tools);
  }

  /**
   * Programs that can't be moved would still find their files in this image. So the copy of the
   * server has to read a file that only the copy has.
   */
  private static void requireCopyRuns(Map<String, String> info, Path target, ImageTools tools)
      throws IOException {
    Path onlyInCopy = Path.of(target + info.get("sharedir"), "timezonesets", "Copied");
    Files.write(onlyInCopy, new byte[0]);
    ProcessRunner.Result result =
        tools.attempt(
            List.of(
                target + info.get("bindir") + "/postgres",
                "-C",
                "port",
                "-D",
                target.toString(),
                "--config_file=" + onlyInCopy,
                "--timezone_abbreviations=" + onlyInCopy.getFileName()));
    if (!result.succeeded()) {
      throw PluginException.user(
          ("pg_upgrade needs a copy of this image's programs, but that doesn't run from the data"
                  + " volume: %s. Mount the volume without noexec, or first set spec.image to the"
                  + " official image of this version.")
              .formatted(PostgresPrograms.lastLines(result.output())));
    }
  }

  /**
   * Returns where the dynamic loader finds the libraries of the programs and modules, by library
   * name.
   */
  private static Map<String, String> libraries(
      Path root, Map<String, String> info, ImageTools tools) throws IOException {
    var files = new ArrayList<String>();
    PROGRAMS.forEach(program -> files.add(root + info.get("bindir") + "/" + program));
    var found = new TreeMap<String, String>();
    try (Stream<Path> all = Files.list(Path.of(root + info.get("pkglibdir")))) {
      all.filter(file -> file.toString().endsWith(".so") && !Files.isSymbolicLink(file))
          .map(Path::toString)
          .forEach(files::add);
    }
    // Run in batches, because only the last 64 KiB of a program's output are kept.
    for (int from = 0; from < files.size(); from += 20) {
      var ldd = new ArrayList<>(List.of("ldd"));
      ldd.addAll(files.subList(from, Math.min(from + 20, files.size())));
      LIBRARY
          .matcher(tools.attempt(ldd).output())
          .results()
          .forEach(line -> found.put(line.group(1), line.group(2)));
    }
    return found;
  }

  /** Returns the folder of the old programs. */
  Path programs() {
    return Path.of(folder() + infoValue("bindir"));
  }

  /**
   * Returns tools that can run the old programs in this image. They get only those saved libraries
   * that the image lacks. The others, especially the C library, must match the image's loader.
   */
  ImageTools tools(Path staging, ProcessRunner processes) throws IOException {
    Path libraryPath = Files.createDirectory(staging.resolve(LIBRARIES));
    var tools =
        new ImageTools(instance, processes, Map.of("LD_LIBRARY_PATH", libraryPath.toString()));
    Map<String, String> info = SettingsFile.read(folder().resolve(INFO_FILE));
    for (boolean more = true; more; ) {
      more = false;
      for (Map.Entry<String, String> each : libraries(folder(), info, tools).entrySet()) {
        Path saved = folder().resolve(LIBRARIES).resolve(each.getKey());
        Path link = libraryPath.resolve(each.getKey());
        if (!each.getValue().startsWith("/") && Files.exists(saved) && !Files.exists(link)) {
          Files.createSymbolicLink(link, saved);
          more = true;
        }
      }
    }
    return tools;
  }

  /** Deletes the info file first, so that a partly deleted preparation never looks complete. */
  public void discard() throws IOException {
    Files.deleteIfExists(folder().resolve(INFO_FILE));
    Directories.delete(folder());
  }

  private Path folder() {
    return instance.layout().data().resolve(FOLDER);
  }
}
