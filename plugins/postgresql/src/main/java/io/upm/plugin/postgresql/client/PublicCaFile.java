package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.importing.PublicRoots;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the public CAs at the same path on every unit. An import's subscription names that path, so
 * a promoted standby continues it.
 */
public final class PublicCaFile {
  private final AtomicBoolean isDue = new AtomicBoolean(true);

  /** Updates the file, and returns its path. */
  public static synchronized Path write(Instance instance) {
    return FileWork.get(
        "the public CAs can't be saved",
        () -> OwnerOnly.update(PostgresLayout.of(instance).publicCas(), PublicRoots.pem()));
  }

  /** Returns the path for the server's own connections. It runs in the data directory. */
  public static Path pathInServer(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    return layout.data().relativize(layout.publicCas());
  }

  /**
   * Updates the file in the background, because parsing the CAs would delay a probe. It does
   * nothing once that has succeeded.
   */
  public void writeOnce(Instance instance) {
    if (isDue.getAndSet(false)) {
      Thread.startVirtualThread(() -> {
        try {
          var _ = write(instance);
        } catch (PluginException e) {
          // A full volume is reported elsewhere.
          isDue.set(true);
        }
      });
    }
  }
}
