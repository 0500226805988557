package io.upm.agent.hostile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The resource usage of a Java process.
 *
 * @param threads the number of OS threads
 * @param virtualThreads the number of reachable virtual threads
 * @param files the number of open files
 * @param heapBytes the size of the live heap after a garbage collection
 */
record Footprint(int threads, int virtualThreads, int files, long heapBytes) {
  private static final Pattern THREADS = Pattern.compile("(?m)^Threads:\\s+(\\d+)$");
  private static final Pattern VIRTUAL =
      Pattern.compile("(?m)^\\s*\\d+:\\s+(\\d+)\\s+\\d+\\s+java\\.lang\\.VirtualThread ");
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)$");

  static Footprint of(ProcessHandle process) throws IOException, InterruptedException {
    // The histogram comes first, because the process opens files and starts threads to produce it.
    String histogram = histogram(process.pid());
    Path proc = Path.of("/proc", Long.toString(process.pid()));
    try (Stream<Path> files = Files.list(proc.resolve("fd"))) {
      return new Footprint(
          (int) number(THREADS, Files.readString(proc.resolve("status"))),
          (int) number(VIRTUAL, histogram),
          (int) files.count(),
          number(TOTAL, histogram));
    }
  }

  private static String histogram(long pid) throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process process =
        new ProcessBuilder(List.of(jcmd, Long.toString(pid), "GC.class_histogram"))
            .redirectErrorStream(true)
            .start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(text);
    }
    return text;
  }

  private static long number(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
  }
}
