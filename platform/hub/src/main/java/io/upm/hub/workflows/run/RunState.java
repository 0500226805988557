package io.upm.hub.workflows.run;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of a run, which is also that of its ticket. */
public enum RunState {
  @JsonProperty("requested")
  REQUESTED,
  @JsonProperty("awaitingApproval")
  AWAITING_APPROVAL,
  @JsonProperty("awaitingWindow")
  AWAITING_WINDOW,
  @JsonProperty("running")
  RUNNING,
  @JsonProperty("done")
  DONE,
  @JsonProperty("failed")
  FAILED,
  @JsonProperty("rejected")
  REJECTED,
  @JsonProperty("cancelled")
  CANCELLED,
  @JsonProperty("expired")
  EXPIRED;

  public boolean hasEnded() {
    return switch (this) {
      case REQUESTED, AWAITING_APPROVAL, AWAITING_WINDOW, RUNNING -> false;
      case DONE, FAILED, REJECTED, CANCELLED, EXPIRED -> true;
    };
  }
}
