package io.upm.testkit.crd;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.spi.topology.TopologyDescriptor;
import java.util.List;

/** The schema of the status that the runtime writes to every kind of topology. */
final class StatusSchema {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private static final String NO_ROLE = "None";

  private StatusSchema() {}

  static ObjectNode of(TopologyDescriptor<?> descriptor) {
    ObjectNode status = object("The observed state. Only the runtime writes it.");
    ObjectNode fields = properties(status);
    fields.set("ready", typed("boolean", "Whether the topology matches its spec."));
    fields.set(
        "message", text("One sentence that says what is wrong or that the topology is healthy."));
    fields.set(
        "observedGeneration", int64("The generation of the spec that this status describes."));
    fields.set(
        "epoch",
        int64("Increases with each promotion. A node of an older epoch accepts no writes."));
    fields.set("source", text("The node that was last observed as the primary."));
    fields.set(
        "topology", mapOf(node(descriptor.roles()), "The observed state of each node by name."));
    fields.set("readwriteService", text("The Service that routes to the primary."));
    fields.set("readonlyService", text("The Service that routes to the nodes that serve reads."));
    fields.set("conditions", conditions());
    fields.set("waitingFor", waitingFor());
    fields.set("intent", intent());
    fields.set(
        "facts", mapOf(text(""), "Other state that the runtime persists between observations."));
    return status;
  }

  private static ObjectNode node(List<String> roles) {
    ObjectNode node = object("");
    ObjectNode fields = properties(node);
    fields.set("host", text("DNS name or address."));
    fields.set("port", typed("integer", "Port for clients.").put("format", "int32"));
    String known = roles.stream().filter(role -> !role.equals(NO_ROLE)).collect(joining(", "));
    fields.set("role", text("As observed: " + known + " or " + NO_ROLE + "."));
    fields.set("status", text("Healthy, Failed or Unknown."));
    fields.set(
        "ready", typed("boolean", "Whether the node is in the state that the spec asks for."));
    fields.set("problem", text("What is wrong, as one sentence."));
    fields.set("lagSeconds", int64("Replication lag in seconds."));
    fields.set("position", text("Replication position in the engine's notation."));
    return node.put("x-kubernetes-preserve-unknown-fields", true);
  }

  private static ObjectNode conditions() {
    ObjectNode condition = object("");
    ObjectNode fields = properties(condition);
    fields.set("type", text("The type of the condition."));
    ObjectNode state = text("True, False or Unknown.");
    state.putArray("enum").add("True").add("False").add("Unknown");
    fields.set("status", state);
    fields.set("reason", text("The reason as one CamelCase word."));
    fields.set("message", text("The reason as a sentence."));
    fields.set("lastTransitionTime", time("When its status last changed."));
    fields.set(
        "observedGeneration", int64("The generation of the spec that the condition describes."));
    condition.putArray("required").add("type").add("status");
    ObjectNode conditions = typed("array", "Conditions by type.");
    conditions.set("items", condition);
    conditions.put("x-kubernetes-list-type", "map");
    conditions.putArray("x-kubernetes-list-map-keys").add("type");
    return conditions;
  }

  private static ObjectNode waitingFor() {
    ObjectNode waiting = object("What the topology is waiting for. Absent if it is not waiting.");
    ObjectNode fields = properties(waiting);
    fields.set("predicate", text("The awaited state."));
    fields.set("since", time("When the wait started."));
    fields.set("deadline", time("When the wait times out."));
    fields.set("unblock", text("What the user can do."));
    return waiting;
  }

  private static ObjectNode intent() {
    ObjectNode intent = object("The operation in progress that takes several steps.");
    ObjectNode fields = properties(intent);
    fields.set("kind", text("The kind of operation."));
    fields.set("target", text("The node that the operation is about."));
    fields.set("epoch", int64("The epoch at which the operation runs."));
    fields.set("began", time("When the operation started."));
    fields.set("deadline", time("When the operation is aborted and writes are restored."));
    fields.set("notes", mapOf(text(""), "What was learned during the operation."));
    return intent;
  }

  private static ObjectNode mapOf(ObjectNode value, String description) {
    ObjectNode map = typed("object", description);
    map.set("additionalProperties", value);
    return map;
  }

  private static ObjectNode object(String description) {
    return typed("object", description);
  }

  private static ObjectNode properties(ObjectNode object) {
    return object.putObject("properties");
  }

  private static ObjectNode text(String description) {
    return typed("string", description);
  }

  private static ObjectNode time(String description) {
    return text(description).put("format", "date-time");
  }

  private static ObjectNode int64(String description) {
    return typed("integer", description).put("format", "int64");
  }

  private static ObjectNode typed(String type, String description) {
    ObjectNode schema = JSON.objectNode().put("type", type);
    return description.isEmpty() ? schema : schema.put("description", description);
  }
}
