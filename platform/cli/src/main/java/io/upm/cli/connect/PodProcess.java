package io.upm.cli.connect;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process in a container, as with {@code kubectl exec}. It speaks version 5 of Kubernetes'
 * channel protocol, because fabric8's version 4 can't signal the end of the input.
 */
public final class PodProcess implements AutoCloseable {
  private static final byte INPUT = 0;
  private static final byte OUTPUT = 1;
  private static final byte ERRORS = 2;
  private static final byte STATUS = 3;
  private static final byte RESIZE = 4;
  private static final byte CLOSE = (byte) 255;

  /** The exit code of a process that was killed by SIGPIPE. */
  private static final int BROKEN_PIPE = 141;

  /** The HTTP client drops a connection whose queue overflows, so the input waits above this. */
  private static final long MAX_QUEUED_BYTES = 1 << 20;

  private static final Duration QUEUE_CHECK_INTERVAL = Duration.ofMillis(5);

  /** The container that processes run in. */
  public record Place(KubernetesClient client, String namespace, String pod, String container) {}

  /**
   * @param terminal whether the process gets a terminal, which merges its errors into its output
   */
  public record Streams(OutputStream output, OutputStream errors, boolean terminal) {}

  private final String noun;
  private final WebSocket socket;
  private final CompletableFuture<Integer> exitCode;

  private PodProcess(String noun, WebSocket socket, CompletableFuture<Integer> exitCode) {
    this.noun = noun;
    this.socket = socket;
    this.exitCode = exitCode;
  }

  static PodProcess start(Place place, List<String> command, Streams streams)
      throws InterruptedException {
    return start("shell", place, command, streams);
  }

  /**
   * @param noun what messages call the process
   */
  public static PodProcess start(String noun, Place place, List<String> command, Streams streams)
      throws InterruptedException {
    var exitCode = new CompletableFuture<Integer>();
    try {
      WebSocket socket =
          place
              .client()
              .getHttpClient()
              .newWebSocketBuilder()
              .subprotocol("v5.channel.k8s.io")
              .uri(uri(place, command, streams.terminal()))
              .buildAsync(new Receiver(streams, exitCode))
              .get();
      return new PodProcess(noun, socket, exitCode);
    } catch (ExecutionException e) {
      throw refusal(noun, place, Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private static URI uri(Place place, List<String> command, boolean terminal) {
    return URI.create(
        "%s/api/v1/namespaces/%s/pods/%s/exec?container=%s&stdin=true&stdout=true&stderr=%s&tty=%s%s"
            .formatted(
                place.client().getMasterUrl().toString().replaceFirst("/$", ""),
                place.namespace(),
                place.pod(),
                place.container(),
                !terminal,
                terminal,
                command.stream()
                    .map(word -> "&command=" + URLEncoder.encode(word, StandardCharsets.UTF_8))
                    .collect(Collectors.joining())));
  }

  private static CliException refusal(String noun, Place place, Throwable cause) {
    String reason =
        cause instanceof WebSocketHandshakeException refused
            ? "the API server answered with status %d. A %s needs %s"
                .formatted(
                    refused.getResponse().code(),
                    noun,
                    refused.getResponse().code() == HttpURLConnection.HTTP_FORBIDDEN
                        ? "the permissions get and create on pods/exec, and Kubernetes 1.30 or later"
                        : "a running Pod, and Kubernetes 1.30 or later")
            : String.valueOf(cause.getMessage());
    return new CliException(
        ExitCodes.NO_CLUSTER,
        "no %s can be started in %s: %s".formatted(noun, place.pod(), reason));
  }

  /** Sends input, and blocks while the process is behind with reading it. */
  public void write(byte[] bytes) {
    while (socket.queueSize() > MAX_QUEUED_BYTES && !exitCode.isDone()) {
      LockSupport.parkNanos(QUEUE_CHECK_INTERVAL.toNanos());
    }
    send(INPUT, bytes);
  }

  public void closeInput() {
    send(CLOSE, new byte[] {INPUT});
  }

  void resize(LocalTerminal.Size size) {
    send(
        RESIZE,
        "{\"Width\":%d,\"Height\":%d}"
            .formatted(size.columns(), size.rows())
            .getBytes(StandardCharsets.UTF_8));
  }

  private void send(byte channel, byte[] bytes) {
    socket.send(ByteBuffer.allocate(1 + bytes.length).put(channel).put(bytes).flip());
  }

  /** Ends {@link #awaitExit} with an error, and leaves the process running. */
  void fail(String message) {
    exitCode.completeExceptionally(new IOException(message));
  }

  /**
   * @throws CliException if the connection ends before the process does
   */
  public int awaitExit() throws InterruptedException {
    try {
      return exitCode.get();
    } catch (ExecutionException e) {
      throw new CliException(
          ExitCodes.NO_CLUSTER,
          "the %s ended without a result: ".formatted(noun)
              + Objects.requireNonNullElse(e.getCause(), e).getMessage());
    }
  }

  @Override
  public void close() {
    socket.sendClose(1000, "");
  }

  /** Distributes the messages by their first byte, which is the channel. */
  private record Receiver(Streams streams, CompletableFuture<Integer> exitCode)
      implements WebSocket.Listener {
    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
      if (message.remaining() > 1) {
        byte channel = message.get();
        var bytes = new byte[message.remaining()];
        message.get(bytes);
        switch (channel) {
          case OUTPUT -> print(streams.output(), bytes);
          case ERRORS -> print(streams.errors(), bytes);
          case STATUS -> finish(new String(bytes, StandardCharsets.UTF_8));
          default -> {}
        }
      }
      socket.request();
    }

    private void print(OutputStream stream, byte[] bytes) {
      try {
        stream.write(bytes);
        stream.flush();
      } catch (IOException e) {
        exitCode.complete(BROKEN_PIPE);
      }
    }

    private void finish(String json) {
      Status status = Serialization.unmarshal(json, Status.class);
      if ("Success".equals(status.getStatus())) {
        exitCode.complete(0);
        return;
      }
      Stream.ofNullable(status.getDetails())
          .flatMap(details -> details.getCauses().stream())
          .filter(cause -> "ExitCode".equals(cause.getReason()))
          .map(StatusCause::getMessage)
          .findFirst()
          .ifPresentOrElse(
              code -> exitCode.complete(Integer.parseInt(code)),
              () -> exitCode.completeExceptionally(new IOException(status.getMessage())));
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason) {
      exitCode.completeExceptionally(new IOException("the connection to the Pod was closed"));
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      exitCode.completeExceptionally(
          new IOException("the connection to the Pod broke (%s)".formatted(error), error));
    }
  }
}
