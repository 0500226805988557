package io.upm.hub.store;

/** A backup, restore or migration has failed. The message is written for the user. */
public final class MaintenanceFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MaintenanceFailure(String message) {
    super(message);
  }

  /** Explains any failure, without the statement or a stack trace. */
  public static String describe(Exception failure) {
    return StoreTransactions.describe(failure);
  }
}
