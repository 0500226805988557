package io.upm.agent.process;

import java.util.List;
import java.util.Map;

/** Prepares the environment of programs that the agent starts. */
public final class ChildEnvironment {
  /** Holds the comma-separated names of variables that the launcher set only for the agent. */
  private static final String AGENT_ONLY = "UPM_AGENT_ONLY";

  private ChildEnvironment() {}

  /**
   * Removes the agent's own variables from an inherited environment, and adds the child's.
   *
   * @param environment changed in place
   * @param added overrides inherited variables
   */
  public static void prepare(Map<String, String> environment, Map<String, String> added) {
    String own = environment.remove(AGENT_ONLY);
    if (own != null) {
      List.of(own.split(",")).forEach(environment::remove);
    }
    environment.putAll(added);
  }
}
