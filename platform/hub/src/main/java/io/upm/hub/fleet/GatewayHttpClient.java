package io.upm.hub.fleet;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.VersionSkewModule;
import io.upm.link.GatewayResponse;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets fabric8's client send its requests through a gateway, so that the hub uses the same readers
 * as {@code upm}.
 */
final class GatewayHttpClient
    extends StandardHttpClient<
        GatewayHttpClient, HttpClient.Factory, GatewayHttpClient.ClientBuilder> {
  static final KubernetesSerialization SERIALIZATION = VersionSkewModule.serialization();

  /** The address is never used. Without retries, no write is repeated. */
  private static final Config CONFIG =
      new ConfigBuilder(Config.empty())
          .withMasterUrl("http://gateway.invalid")
          .withRequestRetryBackoffLimit(0)
          .withRequestTimeout(0)
          .build();

  private final UserCluster cluster;

  private GatewayHttpClient(ClientBuilder builder, UserCluster cluster) {
    super(builder, new AtomicBoolean());
    this.cluster = cluster;
  }

  static KubernetesClient clientFor(UserCluster cluster) {
    return new KubernetesClientImpl(
        new ClientBuilder(cluster).build(), CONFIG, () -> Runnable::run, SERIALIZATION);
  }

  /** Answers on the calling thread. An unreachable cluster is thrown as an {@link ApiProblem}. */
  @Override
  public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    URI uri = request.uri();
    String path = uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    DiscoveryCache discovery = cluster.cluster().discovery();
    GatewayResponse response =
        discovery
            .find(path)
            .map(body -> GatewayResponse.of(HttpURLConnection.HTTP_OK, body))
            .orElseGet(() ->
                cluster.send(
                    request.method(),
                    path,
                    Objects.toString(request.getContentType(), ""),
                    Objects.toString(request.bodyString(), "")));
    String body = cluster.text(response);
    if (response.succeeded() && discovery.find(path).isEmpty()) {
      discovery.offer(path, body);
    }
    return CompletableFuture.completedFuture(
        new Answer(request, response.status(), new WholeBody(body, consumer)));
  }

  @Override
  public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
      StandardWebSocketBuilder builder, WebSocket.Listener listener) {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException("the gateway passes on no WebSockets"));
  }

  @Override
  protected void doClose() {}

  static final class ClientBuilder
      extends StandardHttpClientBuilder<GatewayHttpClient, HttpClient.Factory, ClientBuilder> {
    private final UserCluster cluster;

    ClientBuilder(UserCluster cluster) {
      super(() -> new ClientBuilder(cluster));
      this.cluster = cluster;
    }

    @Override
    protected ClientBuilder newInstance(HttpClient.Factory factory) {
      return new ClientBuilder(cluster);
    }

    @Override
    public GatewayHttpClient build() {
      return new GatewayHttpClient(this, cluster);
    }
  }

  private record Answer(HttpRequest request, int code, AsyncBody body)
      implements HttpResponse<AsyncBody> {
    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public List<String> headers(String key) {
      return List.of();
    }

    @Override
    public Map<String, List<String>> headers() {
      return Map.of();
    }
  }

  /** Hands over the body in one piece. */
  private static final class WholeBody implements AsyncBody {
    private final String text;
    private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
    private final AtomicBoolean consumed = new AtomicBoolean();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    WholeBody(String text, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
      this.text = text;
      this.consumer = consumer;
    }

    @Override
    public void consume() {
      if (consumed.getAndSet(true)) {
        return;
      }
      try {
        consumer.consume(List.of(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))), this);
        done.complete(null);
      } catch (Exception e) {
        done.completeExceptionally(e);
      }
    }

    @Override
    public CompletableFuture<Void> done() {
      return done;
    }

    @Override
    public void cancel() {
      done.cancel(false);
    }
  }
}
