package io.upm.runtime.engine;

import io.upm.spi.action.ProvisionDescriptor;
import java.util.Set;

/**
 * The actions that provision a declared database or user.
 *
 * @param apply name of the action that creates or updates it
 * @param drop name of the action that removes it
 * @param anywhere the engine's default host pattern for a user; empty if it has none
 * @param everywhere whether it must be applied on every Unit, because it is not replicated
 * @param parameters parameter names of the apply action
 */
public record Provision(
    String apply, String drop, String anywhere, boolean everywhere, Set<String> parameters) {
  private static final Set<String> ALL =
      Set.of(
          ProvisionDescriptor.NAME,
          ProvisionDescriptor.HOST,
          ProvisionDescriptor.PASSWORD_KEY,
          ProvisionDescriptor.GRANTS,
          ProvisionDescriptor.OPTIONS,
          ProvisionDescriptor.DISCARD_FORMER);

  public Provision {
    parameters = Set.copyOf(parameters);
  }

  /**
   * Creates the actions for something that is replicated from the primary, with all standard
   * parameters.
   */
  public Provision(String apply, String drop, String anywhere) {
    this(apply, drop, anywhere, false, ALL);
  }
}
