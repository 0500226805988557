package io.upm.hub.api;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The response to an {@link ApiCall}. It has a JSON value, a stream, or no body. */
public record ApiReply(
    int status, Map<String, String> headers, @Nullable Object json, @Nullable Streamed stream) {
  /** Writes a body, and flushes what the client must see at once. */
  @FunctionalInterface
  public interface Streamed {
    void writeTo(OutputStream output) throws IOException, InterruptedException;

    /** Is asked every few seconds. The stream ends once the user has lost the right to it. */
    default boolean isStillAllowed() {
      return true;
    }
  }

  public static ApiReply ok(Object json) {
    return new ApiReply(200, Map.of(), json, null);
  }

  public static ApiReply accepted(Object json) {
    return new ApiReply(202, Map.of(), json, null);
  }

  public static ApiReply items(List<?> items) {
    return ok(Map.of("items", items));
  }

  public static ApiReply noContent() {
    return new ApiReply(204, Map.of(), null, null);
  }

  public static ApiReply streamed(String contentType, Streamed stream) {
    return new ApiReply(200, Map.of("Content-Type", contentType), null, stream);
  }

  public ApiReply withHeader(String name, String value) {
    var all = new HashMap<>(headers);
    all.put(name, value);
    return new ApiReply(status, all, json, stream);
  }
}
