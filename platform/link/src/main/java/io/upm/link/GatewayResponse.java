package io.upm.link;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A cluster's answer. Closing it ends a stream, also while another thread reads it.
 *
 * @param warnings those that {@code kubectl} would print, such as an admission webhook's
 */
public record GatewayResponse(int status, InputStream body, List<String> warnings)
    implements AutoCloseable {
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);

  public GatewayResponse {
    warnings = List.copyOf(warnings);
  }

  public GatewayResponse(int status, InputStream body) {
    this(status, body, List.of());
  }

  public static GatewayResponse of(int status, String body) {
    return new GatewayResponse(
        status, new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)));
  }

  public boolean succeeded() {
    return status / 100 == 2;
  }

  /** Reads the whole body. A connection that falls silent in the middle of it is closed. */
  public byte[] bytes() throws IOException {
    var finished = new CompletableFuture<Boolean>();
    var _ =
        finished
            .completeOnTimeout(false, BODY_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .thenAccept(inTime -> {
              if (!inTime) {
                close();
              }
            });
    byte[] bytes;
    try {
      bytes = AnswerLimits.read(body);
    } finally {
      finished.complete(true);
    }
    if (!finished.join()) {
      throw new IOException("the answer took more than %d s".formatted(BODY_TIMEOUT.toSeconds()));
    }
    return bytes;
  }

  public String text() throws IOException {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    try {
      body.close();
    } catch (IOException ignored) {
      // The connection is of no further use.
    }
  }
}
