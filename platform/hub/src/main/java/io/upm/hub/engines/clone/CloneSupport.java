package io.upm.hub.engines.clone;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineSpec;
import io.upm.api.RestoreFromSpec;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ClonedServer;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What an engine can do for clones. As in the runtime, its restore's parameters decide that. */
public record CloneSupport(boolean clonable, boolean maskable) {
  /**
   * @param engine empty if its plugin is not installed
   */
  public static CloneSupport of(Optional<EngineSpec> engine) {
    Map<String, JsonNode> restores =
        engine.stream()
            .flatMap(one -> one.actions().stream())
            .filter(action -> action.purpose().equals(EngineSpec.Action.RESTORE))
            .collect(
                Collectors.toMap(
                    EngineSpec.Action::name, action -> action.schema().path("properties")));
    Optional<JsonNode> parameters =
        Optional.ofNullable(restores.get(RestoreFromSpec.defaultAction(restores.keySet())))
            .filter(all -> all.has(ActionDescriptor.OVERWRITE));
    return new CloneSupport(
        parameters.isPresent(), parameters.filter(all -> all.has(ClonedServer.MASK)).isPresent());
  }
}
