package io.upm.cli.support;

import io.upm.operations.ViewException;

/** The exit codes of all commands, and their descriptions in the help. */
public final class ExitCodes {
  /** The command succeeded, or found no problems. */
  public static final int OK = 0;

  /** The command failed, or found a problem. */
  public static final int FAILURE = 1;

  /** The command line is invalid. */
  public static final int USAGE = 2;

  /** The object doesn't exist. */
  public static final int NOT_FOUND = 3;

  /** The API server is unreachable or rejected a request. */
  public static final int NO_CLUSTER = 4;

  /** The hub is unreachable, or the user is not logged in. */
  public static final int NO_HUB = 4;

  /** {@code upm plan} found that something would change. */
  public static final int CHANGES = 2;

  /** {@code upm upgrade --check} has passed, but the upgrade needs a backup or consent. */
  public static final int NEEDS_CONSENT = 5;

  public static final String HEADING = "%nExit codes:%n";
  public static final String HELP_OK = "0:done";
  public static final String HELP_TIMEOUT = "1:started, but not finished within --timeout";
  public static final String HELP_USAGE = "2:invalid usage";
  public static final String HELP_NOT_FOUND = "3:the object was not found";
  public static final String HELP_NO_CLUSTER =
      "4:the cluster is unreachable or rejected the request";
  public static final String HELP_HUB_REFUSED = "1:refused by the hub, or not confirmed";
  public static final String HELP_NO_HUB = "4:the hub is unreachable, or you are not logged in";

  private ExitCodes() {}

  public static int of(ViewException.Kind kind) {
    return switch (kind) {
      case NOT_FOUND -> NOT_FOUND;
      case REFUSED -> FAILURE;
      case INVALID -> USAGE;
    };
  }
}
