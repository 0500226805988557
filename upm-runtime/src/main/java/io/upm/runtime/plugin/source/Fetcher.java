package io.upm.runtime.plugin.source;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Downloads plugin archives from their sources. */
public interface Fetcher {
  /** The maximum size of an archive, the same as in the plugin host. */
  long MAX_BYTES = 128L << 20;

  /** Receives the downloaded and the total bytes. The total is 0 while it is unknown. */
  interface Progress {
    void onBytes(long bytes, long total);
  }

  /**
   * Downloads an archive.
   *
   * @param into receives its bytes
   * @return its detached signature, if there is one
   * @throws IOException if a retry may succeed; the message says what failed
   * @throws PluginRejectedException if a retry cannot succeed
   */
  Optional<byte[]> fetch(DesiredBuild desired, OutputStream into, Progress progress)
      throws IOException, PluginRejectedException, InterruptedException;
}
