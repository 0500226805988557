package io.upm.runtime.engine;

import java.util.Set;

/**
 * The action that checks the data of a test restore.
 *
 * @param action name of the action
 * @param parameters names of its parameters
 */
public record DataCheck(String action, Set<String> parameters) {
  public DataCheck {
    parameters = Set.copyOf(parameters);
  }
}
