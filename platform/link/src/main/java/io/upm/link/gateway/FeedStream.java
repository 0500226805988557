package io.upm.link.gateway;

import io.upm.link.FeedItem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.LinkedHashMap;

/**
 * One reader's feed. A newer item replaces an unread one with the same key, so a slow reader needs
 * no more memory than the rows do.
 */
final class FeedStream extends InputStream {
  private static final int BATCH_BYTES = 32 << 10;

  private final LinkedHashMap<String, FeedItem> unread = new LinkedHashMap<>();
  private ByteArrayInputStream batch = new ByteArrayInputStream(new byte[0]);
  private boolean closed;

  synchronized void offer(FeedItem item) {
    String key = item.type() + "/" + item.key();
    if (item.type() == FeedItem.Type.STATE) {
      // It vouches for the items before it.
      unread.remove(key);
    }
    unread.put(key, item);
    notifyAll();
  }

  synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public synchronized int read(byte[] buffer, int offset, int length) throws IOException {
    while (!closed && batch.available() == 0 && unread.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("reading the feed was interrupted");
      }
    }
    if (closed) {
      return -1;
    }
    if (batch.available() == 0) {
      var lines = new ByteArrayOutputStream();
      while (!unread.isEmpty() && lines.size() < BATCH_BYTES) {
        lines.writeBytes(FeedItem.JSON.writeValueAsBytes(unread.pollFirstEntry().getValue()));
        lines.write('\n');
      }
      batch = new ByteArrayInputStream(lines.toByteArray());
    }
    return batch.read(buffer, offset, length);
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
