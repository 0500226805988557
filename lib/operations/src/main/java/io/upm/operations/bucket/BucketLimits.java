package io.upm.operations.bucket;

import io.upm.api.http.HttpProxy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * Limits what a {@link BucketReader} does. The defaults suit a user's own process. A server that
 * reads for others overrides them, and refuses by throwing a {@code ViewException} from any thread.
 */
public interface BucketLimits {
  BucketLimits DEFAULT = new BucketLimits() {};

  default int maxBodyBytes() {
    return 8 << 20;
  }

  /** Log backups make thousands of manifests. */
  default int concurrentReads() {
    return 16;
  }

  /** Allows a request, and returns how long it may take, including its body. */
  default Duration admitRequest(URI uri, Optional<HttpProxy> proxy) {
    return Duration.ofMinutes(5);
  }

  /** Allows a body to be parsed. */
  default void admitBody(byte[] body) {}

  /** Allows a text to stay in memory. */
  default void admitText(String text) {}
}
