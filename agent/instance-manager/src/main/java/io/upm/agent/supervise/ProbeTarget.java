package io.upm.agent.supervise;

import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;

/**
 * A running engine and what is needed to probe it.
 *
 * @param target its document and plugin
 * @param run the current run
 */
record ProbeTarget(EngineTarget target, EngineRun run) {}
