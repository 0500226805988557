package io.upm.hub.api;

import java.util.ArrayList;
import java.util.List;

/** The routes below {@code /api/v1}. A test compares them with {@code openapi.yaml}. */
public final class ApiRoutes {
  /** Answers a request, or throws an {@link ApiProblem}. */
  @FunctionalInterface
  public interface Handler {
    ApiReply handle(ApiCall call);
  }

  /**
   * A route.
   *
   * @param path as in {@code openapi.yaml}
   * @param anonymous whether it may be called without signing in
   */
  public record Entry(String method, String path, boolean anonymous, Handler handler) {}

  /**
   * The route of a WebSocket.
   *
   * @param path not below {@code /api/v1}
   */
  public record SocketEntry(String path, int maxMessageBytes, ApiSocket.Endpoint endpoint) {}

  private final List<Entry> entries = new ArrayList<>();
  private final List<SocketEntry> sockets = new ArrayList<>();

  public void get(String path, Handler handler) {
    add("GET", path, handler);
  }

  public void post(String path, Handler handler) {
    add("POST", path, handler);
  }

  public void put(String path, Handler handler) {
    add("PUT", path, handler);
  }

  public void patch(String path, Handler handler) {
    add("PATCH", path, handler);
  }

  public void delete(String path, Handler handler) {
    add("DELETE", path, handler);
  }

  public void anonymous(String method, String path, Handler handler) {
    entries.add(new Entry(method, path, /* anonymous= */ true, handler));
  }

  public void socket(String path, int maxMessageBytes, ApiSocket.Endpoint endpoint) {
    sockets.add(new SocketEntry(path, maxMessageBytes, endpoint));
  }

  public List<SocketEntry> sockets() {
    return List.copyOf(sockets);
  }

  private void add(String method, String path, Handler handler) {
    entries.add(new Entry(method, path, /* anonymous= */ false, handler));
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }
}
