package io.upm.cli.support;

import io.upm.view.ViewException;

/** Exit codes of all commands, and how their help says them. */
public final class ExitCodes {
  /** All is as it should be. */
  public static final int OK = 0;

  /** Something is not as it should be. */
  public static final int TROUBLE = 1;

  /** The command line is wrong. */
  public static final int USAGE = 2;

  /** There is no such object. */
  public static final int NOT_FOUND = 3;

  /** The cluster can't be reached, or refuses. */
  public static final int NO_CLUSTER = 4;

  /** What {@code upm plan} ends with when something would change. */
  public static final int CHANGES = 2;

  public static final String HEADING = "%nExit codes:%n";
  public static final String DONE = "0:done";
  public static final String NOT_DONE = "1:begun, and not done within --timeout";
  public static final String WRONG_USE = "2:wrong usage";
  public static final String NOTHING_FOUND = "3:there is no such object";
  public static final String REFUSED = "4:the cluster can't be reached, or refuses";

  private ExitCodes() {}

  public static int of(ViewException.Kind kind) {
    return switch (kind) {
      case NOT_FOUND -> NOT_FOUND;
      case REFUSED -> TROUBLE;
      case INVALID -> USAGE;
    };
  }
}
