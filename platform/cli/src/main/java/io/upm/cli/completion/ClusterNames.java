package io.upm.cli.completion;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.upm.api.EngineResource;
import io.upm.api.Names;
import io.upm.cli.support.Connection;
import io.upm.operations.status.ListReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads names for completion. A failure or a timeout gives none, because the user is typing. */
record ClusterNames(Supplier<Connection> connection) {
  private static final int TIMEOUT_SECONDS = 5;
  private static final String WHOLE_OBJECTS = "application/json";
  private static final String ONLY_METADATA =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1," + WHOLE_OBJECTS;

  List<String> contexts() {
    return read(
        (client, _) -> client.getConfiguration().getContexts().stream().map(NamedContext::getName));
  }

  List<String> namespaces() {
    return read((client, _) -> names(client, "api/v1/namespaces"));
  }

  List<String> engines() {
    String path = "apis/%s/engines".formatted(HasMetadata.getApiVersion(EngineResource.class));
    return read((client, _) ->
        items(client, path, WHOLE_OBJECTS).map(engine -> engine.at("/spec/type").asText()));
  }

  List<String> objects(String... plurals) {
    return read((client, namespace) ->
        Stream.of(plurals)
            .map(plural ->
                String.join(
                    "/", "apis", Names.GROUP, Names.VERSION, "namespaces", namespace, plural))
            .flatMap(path -> names(client, path)));
  }

  /** Returns the names that {@code upm get WHAT} shows. */
  List<String> listedBy(String what) {
    return read((client, namespace) ->
        new ListReader(client, Optional.of(namespace), what)
            .read().stream().map(object -> object.getMetadata().getName()));
  }

  private List<String> read(BiFunction<KubernetesClient, String, Stream<String>> query) {
    return CompletableFuture.supplyAsync(
            () -> {
              Connection selected = connection.get();
              try (KubernetesClient client = selected.openForReading()) {
                return query.apply(client, selected.namespace(client)).toList();
              }
            },
            Thread.ofPlatform().daemon()::start)
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> List.of())
        .join();
  }

  private static Stream<String> names(KubernetesClient client, String path) {
    return items(client, path, ONLY_METADATA).map(object -> object.at("/metadata/name").asText());
  }

  private static Stream<JsonNode> items(KubernetesClient client, String path, String accept) {
    HttpClient http = client.getHttpClient();
    HttpRequest request =
        http.newHttpRequestBuilder()
            .uri(URLUtils.join(client.getMasterUrl().toString(), path))
            .header("Accept", accept)
            .build();
    String body = http.sendAsync(request, String.class).join().body();
    return client
        .getKubernetesSerialization()
        .unmarshal(body, JsonNode.class)
        .path("items")
        .valueStream();
  }
}
