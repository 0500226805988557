package io.upm.runtime.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineSpec;
import io.upm.host.codec.RecordField;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.AgentAction;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The user-facing description of an action.
 *
 * @param description one sentence; empty if the plugin has none
 * @param parameters names of the required parameters, then the optional ones in brackets
 * @param engine the engine state that it needs, such as {@code running}
 * @param destructive whether it may lose data
 */
public record ActionSummary(
    String name, String description, List<String> parameters, String engine, boolean destructive) {
  public ActionSummary {
    parameters = List.copyOf(parameters);
  }

  static ActionSummary of(AgentAction<?> offered) {
    ActionDescriptor<?> action = offered.descriptor();
    return new ActionSummary(
        action.name(),
        offered.description(),
        RecordField.of(action.parameters()).stream()
            .sorted(Comparator.comparing(field -> !field.required()))
            .map(field -> field.required() ? field.name() : "[" + field.name() + "]")
            .toList(),
        action.engine().name().toLowerCase(Locale.ROOT),
        action.destructive());
  }

  static ActionSummary of(EngineSpec.Action action) {
    List<String> required =
        action.schema().path("required").valueStream().map(JsonNode::asText).toList();
    return new ActionSummary(
        action.name(),
        action.description(),
        action
            .schema()
            .path("properties")
            .propertyStream()
            .sorted(Comparator.comparingInt(field -> field.getValue().path("x-order").asInt()))
            .map(Map.Entry::getKey)
            .sorted(Comparator.comparing(name -> !required.contains(name)))
            .map(name -> required.contains(name) ? name : "[" + name + "]")
            .toList(),
        action.engineState(),
        action.destructive());
  }
}
