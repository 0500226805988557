package io.upm.acceptance.node.common;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Scans the arguments and environment of every process on this machine, including the nodes'
 * processes, for secrets. It polls often, because a process may be short-lived.
 */
final class ProcessWatch implements AutoCloseable {
  private static final Duration PACE = Duration.ofMillis(20);
  private static final Path PROC = Path.of("/proc");

  private final Marks marks;
  private final Set<String> spared;
  private final Set<String> found = new ConcurrentSkipListSet<>();
  private final Thread thread = Thread.ofPlatform().name("process watch").unstarted(this::watch);
  private final Map<Path, Integer> known = new HashMap<>();
  private final Set<String> programs = new ConcurrentSkipListSet<>();

  private ProcessWatch(Marks marks, Set<String> spared) {
    this.marks = marks;
    this.spared = spared;
  }

  /**
   * @param spared the id of the test's own process that is allowed to hold a secret
   */
  static ProcessWatch of(Marks marks, long spared) {
    var watch = new ProcessWatch(marks, Set.of(Long.toString(spared)));
    watch.thread.start();
    return watch;
  }

  /** Returns each {@code /proc} file that held a secret, with the secret's name. */
  Set<String> found() {
    return found;
  }

  /** Returns the names of the programs that were scanned. */
  Set<String> programs() {
    return programs;
  }

  private void watch() {
    try {
      while (true) {
        look();
        Thread.sleep(PACE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look() {
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : processes) {
        if (!spared.contains(process.getFileName().toString())) {
          look(process);
        }
      }
    } catch (IOException e) {
      throw new AssertionError("processes", e);
    }
  }

  /** Scans a process, unless its command line is the same as at the last scan. */
  private void look(Path process) {
    try {
      byte[] arguments = Files.readAllBytes(process.resolve("cmdline"));
      if (!Integer.valueOf(Arrays.hashCode(arguments)).equals(known.get(process))) {
        note(process.resolve("cmdline"), arguments);
        note(process.resolve("environ"), Files.readAllBytes(process.resolve("environ")));
        programs.add(program(arguments));
        known.put(process, Arrays.hashCode(arguments));
      }
    } catch (IOException e) {
      // The process has exited.
      known.remove(process);
    }
  }

  private static String program(byte[] arguments) {
    String path = new String(arguments, StandardCharsets.ISO_8859_1).split("\0", 2)[0];
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private void note(Path file, byte[] content) {
    for (String mark : marks.in(content)) {
      found.add(file + ": " + mark);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
