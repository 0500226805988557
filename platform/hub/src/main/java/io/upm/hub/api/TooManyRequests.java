package io.upm.hub.api;

import io.upm.hub.api.ApiProblem.Reason;
import java.time.Duration;

/** A refusal with the reason {@code RATE_LIMITED}, and the value of {@code Retry-After}. */
public final class TooManyRequests extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long seconds;

  /**
   * @param limit a sentence that names the limit
   */
  public TooManyRequests(String limit, Duration retryAfter) {
    super(limit, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    seconds = Math.max(1, Math.ceilDiv(retryAfter.toMillis(), 1000));
  }

  public long retryAfterSeconds() {
    return seconds;
  }

  public ApiProblem problem() {
    return new ApiProblem(
        Reason.RATE_LIMITED, "%s Try again in %d s.".formatted(getMessage(), seconds));
  }
}
