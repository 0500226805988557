package io.upm.agent.report;

/** The state of the engine's process, with the names of the gRPC protocol. */
public enum Phase {
  WAITING,
  INITIALIZING,
  AWAITING_RESTORE,
  STARTING,
  RUNNING,
  STOPPING,
  STOPPED,
  CRASHED,
  BLOCKED
}
