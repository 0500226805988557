package io.upm.runtime.unit;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import java.util.Optional;

/**
 * A Unit whose engine and version a plugin supports.
 *
 * @param unit the Unit
 * @param container its engine's container
 * @param engine its engine
 * @param version its engine version
 * @param parameters its parameter values from all sources, as written
 * @param ports the port numbers from the shared configuration, by name
 * @param clusterId the id of its Kubernetes cluster, if that is known
 */
public record UnitSubject(
    Unit unit,
    EngineContainer container,
    Engine engine,
    EngineVersion version,
    Map<String, JsonNode> parameters,
    Map<String, Integer> ports,
    Optional<String> clusterId) {

  UnitSubject withParameters(Map<String, JsonNode> others) {
    return new UnitSubject(unit, container, engine, version, others, ports, clusterId);
  }
}
