package io.upm.runtime.agent;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Limits the cost of pushing a plugin to a large fleet. Only a few pushes run at a time, so each
 * finishes sooner. They share one in-memory copy of the archive, which is released after the last
 * of them.
 */
final class PluginPushLimiter {
  private static final int MAX_CONCURRENT = 6;
  private static final int CHUNK_BYTES = 64 << 10;

  private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);
  private final Map<String, WeakReference<List<ByteString>>> zips = new ConcurrentHashMap<>();

  /** A permit to push. Close it when the push has ended. */
  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  /** Blocks until a permit is available. */
  Permit acquire() throws InterruptedException {
    permits.acquire();
    return permits::release;
  }

  /** Returns the archive of a plugin in message-sized chunks. */
  List<ByteString> chunks(DesiredAgent.Zip plugin) throws IOException {
    String digest = plugin.key().digest();
    WeakReference<List<ByteString>> cached = zips.get(digest);
    @Nullable List<ByteString> chunks = cached == null ? null : cached.get();
    if (chunks == null) {
      chunks = read(plugin);
      zips.values().removeIf(one -> one.get() == null);
      zips.put(digest, new WeakReference<>(chunks));
    }
    return chunks;
  }

  private static List<ByteString> read(DesiredAgent.Zip plugin) throws IOException {
    var chunks = new ArrayList<ByteString>();
    try (InputStream zip = Files.newInputStream(plugin.path())) {
      for (byte[] chunk = zip.readNBytes(CHUNK_BYTES);
          chunk.length > 0;
          chunk = zip.readNBytes(CHUNK_BYTES)) {
        chunks.add(ByteString.copyFrom(chunk));
      }
    }
    return List.copyOf(chunks);
  }
}
