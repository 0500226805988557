package io.upm.runtime.agent;

import io.upm.runtime.engine.Engine;
import java.util.Optional;

/**
 * The desired state of an agent.
 *
 * @param document instance document as JSON
 * @param revision its revision
 * @param engine the plugin to push and activate; if empty, the agent keeps its current one
 * @param restart whether to restart the engine if its configuration requires that
 */
public record DesiredAgent(
    String document, long revision, Optional<Engine> engine, boolean restart) {
  public DesiredAgent(String document, long revision, Optional<Engine> engine) {
    this(document, revision, engine, false);
  }
}
