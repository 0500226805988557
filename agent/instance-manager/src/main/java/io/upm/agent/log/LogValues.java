package io.upm.agent.log;

/** Whether the container's log has the values that the engine has logged. */
public enum LogValues {
  HIDE,
  SHOW
}
