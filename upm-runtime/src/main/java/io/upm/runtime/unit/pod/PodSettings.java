package io.upm.runtime.unit.pod;

import java.util.Optional;

/**
 * The inputs of a Pod other than its Unit's template. None of them is part of the template hash, so
 * a new agent image or plugin replaces no Pod.
 *
 * @param agentImage the image that the agent is copied from
 * @param ids the engine's user and group
 * @param dataPath the mount path of the data volume
 * @param node the node that the Pod must run on; empty for any
 * @param architecture the architecture that the node must have; empty for any
 */
public record PodSettings(
    String agentImage, PodIds ids, String dataPath, Optional<String> node, String architecture) {}
