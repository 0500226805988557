package io.upm.cli.hubclient;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;

/** A request that the hub refused or didn't answer. */
public final class HubFailure extends CliException {
  private static final long serialVersionUID = 1L;

  /** The status of a request to which the hub itself gave no answer. */
  private static final int NO_ANSWER = 0;

  private final int status;
  private final boolean temporary;

  private HubFailure(int exitCode, String message, int status, boolean temporary) {
    super(exitCode, Printable.line(message));
    this.status = status;
    this.temporary = temporary;
  }

  /** The hub may be restarting, or the network may be down. */
  static HubFailure unreachable(String message) {
    return new HubFailure(ExitCodes.NO_HUB, message, NO_ANSWER, /* temporary= */ true);
  }

  /** The address or its certificate is wrong, so another attempt won't help. */
  static HubFailure misconfigured(String message) {
    return new HubFailure(ExitCodes.NO_HUB, message, NO_ANSWER, /* temporary= */ false);
  }

  /** Turns an RFC 9457 problem into one message, which has each invalid field once. */
  static HubFailure of(int status, JsonNode problem) {
    var message = new StringBuilder(problem.path("detail").asText());
    for (JsonNode error : problem.path("errors")) {
      String detail = error.path("detail").asText();
      if (message.indexOf(detail) < 0) {
        message.append(" %s: %s".formatted(error.path("field").asText(), detail));
      }
    }
    boolean temporary =
        status == 429
            || status == 503
            || (status == 409 && problem.at("/errors/0/field").asText().equals("Idempotency-Key"));
    int exitCode =
        switch (status) {
          case 400, 413, 414, 422, 431 -> ExitCodes.USAGE;
          case 403, 409 -> ExitCodes.FAILURE;
          case 404 -> ExitCodes.NOT_FOUND;
          default -> ExitCodes.NO_HUB;
        };
    return new HubFailure(exitCode, message.toString(), status, temporary);
  }

  HubFailure withAdvice(String advice) {
    return new HubFailure(exitCode(), getMessage() + " " + advice, status, temporary);
  }

  /** Returns the HTTP status of the hub's answer, or 0. */
  public int status() {
    return status;
  }

  /** Whether the same request may succeed later. */
  public boolean isTemporary() {
    return temporary;
  }

  boolean isUnanswered() {
    return status == NO_ANSWER && temporary;
  }

  /** Whether the hub still works on an earlier attempt of the same request. */
  boolean isStillRunning() {
    return status == 409 && temporary;
  }
}
