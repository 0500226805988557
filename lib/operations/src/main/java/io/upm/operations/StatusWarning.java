package io.upm.operations;

import java.util.List;

/** Something in a status that is valid but may be unintended, and what a user can do about it. */
public record StatusWarning(String message, List<StatusRemedy> remedies) {
  public StatusWarning {
    remedies = List.copyOf(remedies);
  }

  public static StatusWarning of(String message, StatusRemedy... remedies) {
    return new StatusWarning(message, List.of(remedies));
  }
}
