package io.upm.runtime.train;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The in-memory object store of the fake API server. It validates nothing. */
final class TrainingObjects {
  private static final String LEASES = "leases";
  private static final long POLL_TIMEOUT_NANOS = 500_000_000;

  private final Map<String, Stored> objects = new TreeMap<>();
  private final List<Change> changes = new ArrayList<>();

  private record Stored(ApiPath path, ObjectNode object) {}

  /** A watch event. */
  record Change(String type, ApiPath path, ObjectNode object) {}

  synchronized Optional<ObjectNode> find(ApiPath path) {
    return Optional.ofNullable(objects.get(key(path))).map(Stored::object);
  }

  synchronized List<ObjectNode> list(ApiPath path) {
    return objects.values().stream()
        .filter(stored -> path.matches(stored.path()))
        .map(Stored::object)
        .toList();
  }

  /** Returns the number of changes, which is also the latest resource version. */
  synchronized int version() {
    return changes.size();
  }

  /** Counts the changes except Lease renewals, which never stop. */
  synchronized long nonLeaseChanges() {
    return changes.stream().filter(change -> !change.path().plural().equals(LEASES)).count();
  }

  /** Whether a runtime has acquired the Lease. */
  synchronized boolean hasLeader() {
    return changes.stream().anyMatch(change -> change.path().plural().equals(LEASES));
  }

  /** Creates or replaces an object, and returns the stored version. */
  synchronized ObjectNode put(ApiPath path, ObjectNode written) {
    ObjectNode object = written.deepCopy();
    Optional<ObjectNode> previous = find(path);
    fillMetadata(path, object, previous);
    // A write that changes nothing emits no event, or a controller would repeat it forever.
    if (previous.filter(object::equals).isPresent()) {
      return object;
    }
    version(object, changes.size() + 1);
    objects.put(key(path), new Stored(path, object));
    recordChange(previous.isPresent() ? "MODIFIED" : "ADDED", path, object);
    return object;
  }

  synchronized Optional<ObjectNode> remove(ApiPath path) {
    Stored removed = objects.remove(key(path));
    if (removed == null) {
      return Optional.empty();
    }
    ObjectNode object = removed.object().deepCopy();
    version(object, changes.size() + 1);
    recordChange("DELETED", path, object);
    return Optional.of(object);
  }

  /** Waits briefly for changes after the given version. */
  synchronized List<Change> awaitChangesAfter(int version) throws InterruptedException {
    long end = System.nanoTime() + POLL_TIMEOUT_NANOS;
    while (changes.size() <= version && System.nanoTime() < end) {
      wait(100);
    }
    return List.copyOf(changes.subList(Math.min(version, changes.size()), changes.size()));
  }

  private void recordChange(String type, ApiPath path, ObjectNode object) {
    changes.add(new Change(type, path, object));
    notifyAll();
  }

  private static void fillMetadata(ApiPath path, ObjectNode object, Optional<ObjectNode> previous) {
    ObjectNode metadata = object.withObject("/metadata");
    metadata.put("name", path.name());
    if (!path.namespace().isEmpty()) {
      metadata.put("namespace", path.namespace());
    }
    JsonNode known = previous.map(one -> one.path("metadata")).orElse(object.missingNode());
    metadata.put(
        "uid", known.path("uid").asText(metadata.path("uid").asText(UUID.randomUUID().toString())));
    metadata.put(
        "creationTimestamp",
        known
            .path("creationTimestamp")
            .asText(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
    metadata.put("generation", 1);
    metadata.put("resourceVersion", known.path("resourceVersion").asText(""));
    encodeSecret(object);
    if (path.plural().equals("customresourcedefinitions")) {
      object
          .withObject("/status")
          .withArray("conditions")
          .removeAll()
          .addObject()
          .put("type", "Established")
          .put("status", "True");
    }
  }

  private static void encodeSecret(ObjectNode object) {
    if (object.remove("stringData") instanceof ObjectNode texts) {
      ObjectNode data = object.withObject("/data");
      for (Map.Entry<String, JsonNode> text : texts.properties()) {
        byte[] bytes = text.getValue().asText().getBytes(StandardCharsets.UTF_8);
        data.put(text.getKey(), Base64.getEncoder().encodeToString(bytes));
      }
    }
  }

  private static void version(ObjectNode object, int version) {
    object.withObject("/metadata").put("resourceVersion", Integer.toString(version));
  }

  private static String key(ApiPath path) {
    return String.join("/", path.version(), path.plural(), path.namespace(), path.name());
  }
}
