package io.upm.agent.process;

import java.util.List;
import java.util.Map;

/** Prepares the environment of programs that the agent starts. */
public final class ChildEnvironment {
  /** Holds the comma-separated names of variables that the launcher set only for the agent. */
  private static final String AGENT_ONLY = "UPM_AGENT_ONLY";

  /**
   * The prefix of variables that only child processes get. In an image without glibc, {@code
   * bin/java} hides the image's {@code LD_PRELOAD} and similar variables from the agent this way.
   */
  private static final String CHILD_ONLY = "UPM_CHILD_ONLY_";

  private ChildEnvironment() {}

  /**
   * Removes the agent's own variables from an inherited environment, restores the image's, and adds
   * the child's.
   *
   * @param environment changed in place
   * @param added overrides inherited variables
   */
  public static void prepare(Map<String, String> environment, Map<String, String> added) {
    String own = environment.remove(AGENT_ONLY);
    if (own != null) {
      List.of(own.split(",")).forEach(environment::remove);
    }
    for (String name : List.copyOf(environment.keySet())) {
      if (name.startsWith(CHILD_ONLY)) {
        environment.put(name.substring(CHILD_ONLY.length()), environment.remove(name));
      }
    }
    environment.putAll(added);
  }
}
