package io.upm.runtime.agent;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Objects;

/**
 * A request for an agent to run an action.
 *
 * @param id the operation id; an agent never runs one twice
 * @param action the plugin's name for the action
 * @param parameters JSON object
 * @param secrets values by key; never printed
 * @param stopsEngine whether to stop a running engine if the action requires that
 * @param begun whether the operation is known to have started, so that it is only watched
 */
public record OperationRequest(
    String id,
    String action,
    String parameters,
    Map<String, ByteString> secrets,
    boolean stopsEngine,
    boolean begun) {
  public OperationRequest {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(action, "action");
    Objects.requireNonNull(parameters, "parameters");
    secrets = Map.copyOf(secrets);
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(id, action);
  }
}
