package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Finds the host process ids of Pods. All nodes of {@code hack/cluster} run on this machine. */
final class PodProcesses {
  private PodProcesses() {}

  /** The process that runs a program of that name in the Pod. */
  static OptionalLong find(Pod pod, String program) {
    String uid = pod.getMetadata().getUid();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
      for (Path process : processes) {
        if (isOf(process, uid, program)) {
          return OptionalLong.of(Long.parseLong(process.getFileName().toString()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return OptionalLong.empty();
  }

  static long get(Pod pod, String program) {
    return find(pod, program)
        .orElseThrow(() ->
            new AssertionError(
                "Pod %s runs no %s".formatted(pod.getMetadata().getName(), program)));
  }

  private static boolean isOf(Path process, String uid, String program) {
    try {
      return Files.readString(process.resolve("comm")).strip().equals(program)
          && Files.readString(process.resolve("cgroup")).contains(uid)
          // Skip the processes that the postmaster has forked.
          && !Files.readString(process.resolve("cmdline")).startsWith("postgres: ")
          // Skip a Sentinel, which runs the same program as the Redis server in its Pod.
          && !Files.readString(process.resolve("cmdline")).contains("[sentinel]");
    } catch (IOException e) {
      // The process has exited.
      return false;
    }
  }
}
