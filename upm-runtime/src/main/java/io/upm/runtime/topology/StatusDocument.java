package io.upm.runtime.topology;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders the status of a topology object, and decides whether it needs to be written. Has no side
 * effects.
 *
 * <p>Values that change all the time must not load the API server. Lag, position, all other numbers
 * in a node's entry, and the deadline of a wait are therefore gauges. They are only written when
 * something else changes, or after {@link #GAUGE_INTERVAL}.
 */
final class StatusDocument {
  /** The maximum age of a gauge in status. */
  static final Duration GAUGE_INTERVAL = Duration.ofSeconds(30);

  private static final JsonMapper MAPPER = new JsonMapper();
  private static final TypeReference<List<Condition>> CONDITIONS = new TypeReference<>() {};
  private static final String TOPOLOGY = "topology";
  private static final String WAITING = "waitingFor";
  private static final String POSITION = "position";
  private static final String PORT = "port";
  private static final String DEADLINE = "deadline";

  /** The fields that this version writes. It preserves all others. */
  private static final Set<String> FIELDS =
      Set.of(
          "ready",
          "message",
          "observedGeneration",
          "epoch",
          "source",
          "intent",
          "facts",
          TOPOLOGY,
          "readwriteService",
          "readonlyService",
          WAITING,
          "conditions");

  private StatusDocument() {}

  /** Converts a status from the API server to a tree. A missing status becomes an empty object. */
  static JsonNode of(@Nullable Object status) {
    return status == null ? MAPPER.createObjectNode() : normalize(MAPPER.valueToTree(status));
  }

  /** Renders the whole status after a reconciliation. */
  static JsonNode render(TopologyStatus desired, JsonNode previous, Instant now) {
    ObjectNode status = MAPPER.createObjectNode();
    status.put("ready", desired.ready());
    status.put("message", desired.message());
    status.put("observedGeneration", desired.generation());
    MemoryFields.write(desired.memory(), status);
    if (desired.observation().isPresent()) {
      write(desired.observation().get(), status);
    } else {
      status.set(
          TOPOLOGY,
          previous.path(TOPOLOGY).isObject() ? previous.path(TOPOLOGY) : MAPPER.createObjectNode());
      copyField(previous, status, "readwriteService");
      copyField(previous, status, "readonlyService");
    }
    desired
        .awaited()
        .ifPresent(awaited -> write(awaited, previous, now, status.putObject(WAITING)));
    var conditions =
        Conditions.merge(conditions(previous), desired.conditions(), desired.generation(), now);
    status.set("conditions", MAPPER.valueToTree(conditions));
    preserveUnknownFields(previous, status);
    return normalize(status);
  }

  /** The entries of nodes are not preserved, because they are the running plugin's observations. */
  private static void preserveUnknownFields(JsonNode previous, ObjectNode status) {
    copyMissingFields(previous, status, FIELDS);
    if (previous.at("/intent/began").equals(status.at("/intent/began"))) {
      copyMissingFields(previous.path("intent"), status.path("intent"), Set.of());
    }
    if (previous.at("/waitingFor/predicate").equals(status.at("/waitingFor/predicate"))) {
      copyMissingFields(previous.path(WAITING), status.path(WAITING), Set.of(DEADLINE));
    }
  }

  private static void copyMissingFields(JsonNode from, JsonNode to, Set<String> except) {
    if (to instanceof ObjectNode object) {
      from.propertyStream()
          .filter(field -> !except.contains(field.getKey()))
          .forEach(field -> object.putIfAbsent(field.getKey(), field.getValue()));
    }
  }

  static List<Condition> conditions(JsonNode status) {
    JsonNode conditions = status.path("conditions");
    return conditions.isArray() ? MAPPER.convertValue(conditions, CONDITIONS) : List.of();
  }

  /**
   * Whether a status needs to be written.
   *
   * @param age the time since the last status write
   */
  static boolean needsWrite(JsonNode written, JsonNode next, Duration age) {
    if (next.equals(written)) {
      return false;
    }
    return age.compareTo(GAUGE_INTERVAL) >= 0
        || !withoutGauges(next).equals(withoutGauges(written));
  }

  private static void write(TopologyStatus.Observation observation, ObjectNode status) {
    var reports =
        observation.report().nodes().stream()
            .collect(Collectors.toMap(NodeReport::name, Function.identity(), (one, other) -> one));
    ObjectNode nodes = status.putObject(TOPOLOGY);
    for (Endpoint endpoint : observation.endpoints()) {
      write(
          endpoint,
          Optional.ofNullable(reports.get(endpoint.name())),
          observation.unreachable().contains(endpoint.name()),
          nodes.putObject(endpoint.name()));
    }
    if (!observation.services().readwrite().isEmpty()) {
      status.put("readwriteService", observation.services().readwrite());
    }
    observation.services().readonly().ifPresent(name -> status.put("readonlyService", name));
  }

  private static void write(
      Endpoint endpoint, Optional<NodeReport> report, boolean unreachable, ObjectNode node) {
    report.ifPresent(known ->
        new TreeMap<>(known.details())
            .forEach((name, value) -> node.set(name, MAPPER.valueToTree(value))));
    node.put("host", endpoint.host());
    node.put(PORT, endpoint.port());
    node.put("role", report.map(NodeReport::role).orElse("None"));
    boolean ready = report.map(NodeReport::ready).orElse(false);
    node.put("ready", ready);
    node.put("status", ready ? "Healthy" : unreachable ? "Unknown" : "Failed");
    report
        .map(NodeReport::problem)
        .filter(text -> !text.isEmpty())
        .ifPresent(text -> node.put("problem", text));
    report
        .map(NodeReport::position)
        .filter(text -> !text.isEmpty())
        .ifPresent(text -> node.put(POSITION, text));
    report.ifPresent(known -> known.lagSeconds().ifPresent(lag -> node.put("lagSeconds", lag)));
  }

  private static void write(WaitFor awaited, JsonNode previous, Instant now, ObjectNode fields) {
    JsonNode before = previous.path(WAITING);
    boolean same = awaited.predicate().equals(before.path("predicate").textValue());
    String since = before.path("since").textValue();
    fields.put("predicate", awaited.predicate());
    fields.put("since", same && since != null ? since : Conditions.time(now));
    awaited.deadline().ifPresent(until -> fields.put(DEADLINE, Conditions.time(until)));
    fields.put("unblock", awaited.unblock());
  }

  private static void copyField(JsonNode previous, ObjectNode status, String field) {
    if (previous.has(field)) {
      status.set(field, previous.get(field));
    }
  }

  private static JsonNode withoutGauges(JsonNode status) {
    JsonNode copy = status.deepCopy();
    if (copy.path(WAITING) instanceof ObjectNode awaited) {
      // The deadline is often relative to the time of the reconciliation.
      awaited.remove(DEADLINE);
    }
    for (JsonNode node : copy.path(TOPOLOGY)) {
      if (node instanceof ObjectNode fields) {
        fields.remove(POSITION);
        fields
            .properties()
            .removeIf(field -> field.getValue().isNumber() && !field.getKey().equals(PORT));
      }
    }
    return copy;
  }

  /** Parses the tree again, so that an int and a long of the same value are equal. */
  private static JsonNode normalize(JsonNode tree) {
    try {
      return MAPPER.readTree(tree.toString());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("can't parse the JSON that was just written", e);
    }
  }
}
