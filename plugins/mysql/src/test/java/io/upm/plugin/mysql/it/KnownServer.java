package io.upm.plugin.mysql.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kit.Directories;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.testkit.engine.EngineBox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a container's programs with a cache, for tests that are not about initialization. A data
 * directory that was created earlier from the same command, settings and statements is copied,
 * which takes a tenth of the work. Settings that passed validation are not validated again.
 *
 * @param box the container with the server
 */
record KnownServer(EngineBox box) implements ProcessRunner {
  /** All test processes of the module share this cache. Equal names have equal content. */
  private static final Path KEPT = Path.of("target", "data-directories");

  private static final Duration LONGEST_KEPT = Duration.ofDays(1);

  private static final Set<String> RIGHT = ConcurrentHashMap.newKeySet();

  private static final String SETTINGS = "--defaults-file=";
  private static final String TARGET = "--datadir=";

  /** Matches the settings that identify a server. They don't affect the data directory. */
  private static final Pattern IDENTITY =
      Pattern.compile(
          "(?m)^(# Written by|(server_id|report_host|report_port|port|mysqlx_port"
              + "|loose_group_replication_(group_name|local_address)) =).*$");

  @Override
  public Result run(ProcessSpec spec, byte[] input, Duration limit) {
    try {
      if (spec.command().contains("--initialize-insecure")) {
        return initialize(spec, input, limit);
      }
      return spec.command().contains("--validate-config")
          ? validate(spec, input, limit)
          : box.run(spec, input, limit);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Result initialize(ProcessSpec spec, byte[] input, Duration limit) throws IOException {
    Path target = Path.of(argument(spec, TARGET));
    Path kept = KEPT.resolve(name(spec, input));
    if (Files.exists(kept)) {
      if (copy(kept, target)) {
        return new Result(0, "");
      }
      Directories.delete(target);
    }
    Result result = box.run(spec, input, limit);
    if (result.succeeded()) {
      keep(target, kept);
    }
    return result;
  }

  private Result validate(ProcessSpec spec, byte[] input, Duration limit) throws IOException {
    String name = name(spec, input);
    if (RIGHT.contains(name)) {
      return new Result(0, "");
    }
    Result result = box.run(spec, input, limit);
    if (result.succeeded()) {
      RIGHT.add(name);
    }
    return result;
  }

  /**
   * Caches a directory, which gets its name only when complete. Another process may get there
   * first.
   */
  private static void keep(Path made, Path kept) throws IOException {
    Files.createDirectories(KEPT);
    try (Stream<Path> all = Files.list(KEPT)) {
      Instant oldest = Instant.now().minus(LONGEST_KEPT);
      for (Path one : (Iterable<Path>) all::iterator) {
        // The time is 0 if another process has just deleted the entry.
        long changed = one.toFile().lastModified();
        if (changed > 0 && changed < oldest.toEpochMilli()) {
          Directories.delete(one);
        }
      }
    }
    Path unfinished = Files.createTempDirectory(KEPT, "new-");
    Path copy = unfinished.resolve("data");
    // A server recognizes its own transactions by its server_uuid, so copies must not share it.
    if (copy(made, copy)) {
      Files.deleteIfExists(copy.resolve("auto.cnf"));
      if (!copy.toFile().renameTo(kept.toFile()) && !Files.exists(kept)) {
        throw new IOException("%s can't be renamed to %s".formatted(copy, kept));
      }
    }
    Directories.delete(unfinished);
  }

  private static boolean copy(Path from, Path to) throws IOException {
    return new ProcessBuilder("cp", "-a", "--sparse=always", from.toString(), to.toString())
            .inheritIO()
            .start()
            .onExit()
            .join()
            .exitValue()
        == 0;
  }

  /** Returns the cache key, a hash of everything that the server's result depends on. */
  private String name(ProcessSpec spec, byte[] input) throws IOException {
    String settings = argument(spec, SETTINGS);
    List<String> parts =
        List.of(
            box.imageId(),
            String.join(" ", spec.command()).replace(TARGET + argument(spec, TARGET), ""),
            settings.isEmpty()
                ? ""
                : IDENTITY.matcher(Files.readString(Path.of(settings))).replaceAll(""),
            new String(input, UTF_8));
    String all = String.join("\n", parts).replace(box.root().toString(), "");
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(all.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the argument's value, or an empty string if it is absent. */
  private static String argument(ProcessSpec spec, String name) {
    return spec.command().stream()
        .filter(argument -> argument.startsWith(name))
        .map(argument -> argument.substring(name.length()))
        .findFirst()
        .orElse("");
  }
}
