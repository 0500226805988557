package io.upm.runtime.agent;

/**
 * The address of an agent.
 *
 * @param address the Pod's IP address
 * @param podUid the Pod's uid; a different uid means a different agent
 */
public record AgentTarget(String address, String podUid) {}
