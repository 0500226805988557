package io.upm.runtime.train;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.upm.runtime.train.TrainingObjects.Change;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * A fake API server on the loopback interface. It expects a well-behaved client that writes what it
 * has read, and selects only by name.
 */
final class TrainingServer implements AutoCloseable {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final String NAME_SELECTOR = "metadata.name=";
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

  private final ObjectMapper mapper = new ObjectMapper();
  private final TrainingObjects objects = new TrainingObjects();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpsServer server;
  private volatile boolean closing;

  /**
   * @param list whether to answer with a list, even for one object
   * @param dryRun whether to skip storing the object
   */
  private record RequestOptions(boolean list, boolean dryRun) {}

  TrainingServer(SSLContext tls) {
    try {
      server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  TrainingObjects objects() {
    return objects;
  }

  @Override
  public void close() {
    closing = true;
    server.stop(0);
    threads.shutdownNow();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = ApiPath.parse(exchange.getRequestURI().getPath());
      Map<String, String> query = query(exchange.getRequestURI());
      String selected = query.getOrDefault("fieldSelector", "");
      if (selected.startsWith(NAME_SELECTOR)) {
        path = path.withName(selected.substring(NAME_SELECTOR.length()));
      }
      if (exchange.getRequestHeaders().containsKey("Upgrade")) {
        // WebSockets are not supported. The client falls back to an HTTP stream.
        exchange.sendResponseHeaders(OK, -1);
      } else if ("true".equals(query.get("watch"))) {
        watch(exchange, path, Integer.parseInt(query.getOrDefault("resourceVersion", "0")));
      } else {
        answer(
            exchange, path, new RequestOptions(!selected.isEmpty(), query.containsKey("dryRun")));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Map<String, String> query(URI address) {
    return Stream.of(Optional.ofNullable(address.getQuery()).orElse("").split("&", -1))
        .map(parameter -> parameter.split("=", 2))
        .collect(
            Collectors.toMap(words -> words[0], words -> words[words.length - 1], (a, b) -> a));
  }

  private void answer(HttpExchange exchange, ApiPath path, RequestOptions options)
      throws IOException {
    switch (exchange.getRequestMethod()) {
      case "GET" -> {
        if (path.plural().isEmpty()) {
          send(exchange, OK, path.version().matches("/apis/[^/]+") ? versions(path) : kinds(path));
        } else if (options.list() || path.name().isEmpty()) {
          send(exchange, OK, list(path));
        } else {
          send(exchange, objects.find(path));
        }
      }
      case "DELETE" -> send(exchange, objects.remove(path));
      case "POST" -> create(exchange, path, options.dryRun());
      default -> {
        JsonNode change = mapper.readTree(exchange.getRequestBody());
        boolean whole = exchange.getRequestMethod().equals("PUT") && path.subresource().isEmpty();
        ObjectNode current = objects.find(path).orElseGet(mapper::createObjectNode);
        ObjectNode updated = whole ? (ObjectNode) change : merge(current, change);
        send(exchange, OK, options.dryRun() ? updated : objects.put(path, updated));
      }
    }
  }

  private void create(HttpExchange exchange, ApiPath path, boolean dryRun) throws IOException {
    var object = (ObjectNode) mapper.readTree(exchange.getRequestBody());
    JsonNode metadata = object.path("metadata");
    String name =
        metadata.path("name").asText(metadata.path("generateName").asText() + objects.version());
    ApiPath named = path.withName(name);
    if (objects.find(named).isPresent()) {
      send(exchange, CONFLICT, status(CONFLICT));
    } else {
      send(exchange, OK, dryRun ? object : objects.put(named, object));
    }
  }

  /**
   * Applies every patch type as a merge patch, except that a JSON patch leaves the object
   * unchanged.
   */
  private static ObjectNode merge(ObjectNode current, JsonNode change) {
    ObjectNode merged = current.deepCopy();
    if (change instanceof ObjectNode fields) {
      for (Map.Entry<String, JsonNode> field : fields.properties()) {
        JsonNode previous = merged.get(field.getKey());
        if (field.getValue().isNull()) {
          merged.remove(field.getKey());
        } else if (previous instanceof ObjectNode object && field.getValue().isObject()) {
          merged.set(field.getKey(), merge(object, field.getValue()));
        } else {
          merged.set(field.getKey(), field.getValue());
        }
      }
    }
    return merged;
  }

  private void watch(HttpExchange exchange, ApiPath path, int since)
      throws IOException, InterruptedException {
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(OK, 0);
    int seen = since;
    try (OutputStream out = exchange.getResponseBody()) {
      while (!closing) {
        List<Change> events = objects.awaitChangesAfter(seen);
        seen += events.size();
        for (Change change : events) {
          if (path.matches(change.path())) {
            ObjectNode line = mapper.createObjectNode().put("type", change.type());
            line.set("object", change.object());
            out.write(mapper.writeValueAsBytes(line));
            out.write('\n');
            out.flush();
          }
        }
      }
    }
  }

  private ObjectNode list(ApiPath path) {
    ObjectNode list = mapper.createObjectNode();
    list.put("apiVersion", path.apiVersion()).put("kind", "List");
    // The version is read before the objects, so that a concurrent change is delivered twice rather
    // than lost.
    list.putObject("metadata").put("resourceVersion", Integer.toString(objects.version()));
    list.putArray("items").addAll(objects.list(path));
    return list;
  }

  private ObjectNode versions(ApiPath group) {
    ObjectNode answer = mapper.createObjectNode().put("kind", "APIGroup").put("apiVersion", "v1");
    ArrayNode versions = answer.putArray("versions");
    objects.list(ApiPath.parse(CRDS)).stream()
        .filter(definition -> definition.at("/spec/group").asText().equals(group.apiVersion()))
        .flatMap(definition -> definition.at("/spec/versions").valueStream())
        .map(version -> version.path("name").asText())
        .distinct()
        .forEach(name -> versions.addObject().put("version", name));
    return answer;
  }

  /** Answers API discovery for the installed CRDs. The runtime discovers no other kinds. */
  private ObjectNode kinds(ApiPath path) {
    ObjectNode answer = mapper.createObjectNode().put("kind", "APIResourceList");
    answer.put("apiVersion", "v1").put("groupVersion", path.apiVersion());
    ArrayNode kinds = answer.putArray("resources");
    for (ObjectNode definition : objects.list(ApiPath.parse(CRDS))) {
      JsonNode spec = definition.path("spec");
      for (JsonNode version : spec.path("versions")) {
        String name = spec.path("group").asText() + "/" + version.path("name").asText();
        if (name.equals(path.apiVersion())) {
          kinds
              .addObject()
              .put("name", spec.path("names").path("plural").asText())
              .put("kind", spec.path("names").path("kind").asText())
              .put("namespaced", spec.path("scope").asText().equals("Namespaced"));
        }
      }
    }
    return answer;
  }

  private void send(HttpExchange exchange, Optional<ObjectNode> object) throws IOException {
    send(exchange, object.isPresent() ? OK : NOT_FOUND, object.orElseGet(() -> status(NOT_FOUND)));
  }

  private void send(HttpExchange exchange, int code, ObjectNode body) throws IOException {
    byte[] bytes = mapper.writeValueAsBytes(body);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private ObjectNode status(int code) {
    return mapper
        .createObjectNode()
        .put("apiVersion", "v1")
        .put("kind", "Status")
        .put("status", "Failure")
        .put("code", code);
  }
}
