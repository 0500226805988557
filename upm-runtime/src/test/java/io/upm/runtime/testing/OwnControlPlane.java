package io.upm.runtime.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * The control plane that this test process uses exclusively: the first one that no other process
 * has locked. The fork number can't select it, because Maven's numbers go up to the highest fork
 * count of any module, and come in any order.
 */
final class OwnControlPlane {
  /** An earlier test process may still be exiting. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static @Nullable OwnControlPlane taken;

  private final String kubeconfig;

  /** The lock is never released, so it is held until the process exits. */
  @SuppressWarnings({"unused", "FieldCanBeLocal"})
  private final FileLock lock;

  private OwnControlPlane(String kubeconfig, FileLock lock) {
    this.kubeconfig = kubeconfig;
    this.lock = lock;
  }

  /** Locks a control plane on the first call, and returns the same kubeconfig on every call. */
  static synchronized String of(String... kubeconfigs) {
    if (taken == null) {
      taken =
          Awaitility.await("a control plane that no other process of tests holds")
              .atMost(PATIENCE)
              .until(() -> free(kubeconfigs), Optional::isPresent)
              .orElseThrow();
    }
    return taken.kubeconfig;
  }

  private static Optional<OwnControlPlane> free(String... kubeconfigs) {
    return Stream.of(kubeconfigs).flatMap(each -> tryTake(each).stream()).findFirst();
  }

  private static Optional<OwnControlPlane> tryTake(String kubeconfig) {
    try {
      // Lock a separate file. Reading and closing the kubeconfig anywhere in this process would
      // release a lock on it.
      var channel =
          FileChannel.open(
              Path.of(kubeconfig + ".in-use"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = channel.tryLock();
      if (lock == null) {
        channel.close();
        return Optional.empty();
      }
      return Optional.of(new OwnControlPlane(kubeconfig, lock));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
