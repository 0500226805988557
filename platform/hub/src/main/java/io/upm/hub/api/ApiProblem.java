package io.upm.hub.api;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An error that the API returns as RFC 9457 defines it. The message is written for the user. */
public final class ApiProblem extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_QUOTED_LENGTH = 80;

  /** What programs branch on. */
  public enum Reason {
    MALFORMED(400, "The request is malformed"),
    UNAUTHENTICATED(401, "Not signed in"),
    FORBIDDEN(403, "Not permitted"),
    NOT_FOUND(404, "Not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    CONFLICT(409, "Not possible now"),
    CONFIRMATION_REQUIRED(409, "Confirmation required"),
    MANAGED_EXTERNALLY(409, "Managed by another tool"),
    STALE(412, "Changed by someone else"),
    TOO_LARGE(413, "The request is too large"),
    INVALID(422, "Invalid input"),
    RATE_LIMITED(429, "Too many requests"),
    INTERNAL(500, "Internal error"),
    CLUSTER_UNAVAILABLE(503, "The cluster is unavailable"),
    STORE_UNAVAILABLE(503, "The hub's store is unavailable");

    private final int status;
    private final String title;

    Reason(int status, String title) {
      this.status = status;
      this.title = title;
    }

    public int status() {
      return status;
    }

    public String title() {
      return title;
    }

    /** Returns the value of the problem's {@code type}. */
    public String type() {
      return "urn:upm:problem:" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** An invalid value, with what is allowed. */
  public record FieldError(String field, String detail) {}

  private final Reason reason;
  private final transient List<FieldError> errors;
  private final transient Map<String, Object> members = new TreeMap<>();
  private boolean audited;

  public ApiProblem(Reason reason, String detail) {
    this(reason, detail, List.of());
  }

  public ApiProblem(Reason reason, String detail, List<FieldError> errors) {
    super(detail, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.reason = reason;
    this.errors = List.copyOf(errors);
  }

  public static ApiProblem invalid(String field, String detail) {
    return new ApiProblem(
        Reason.INVALID, field + ": " + detail, List.of(new FieldError(field, detail)));
  }

  /**
   * @param allowed what to use instead, such as "a whole number"
   */
  public static ApiProblem notAllowed(String field, String value, String allowed) {
    return invalid(field, "%s is not allowed. Use %s.".formatted(quote(value), allowed));
  }

  /**
   * @param advice a parser's reason, and what to use instead
   */
  public static ApiProblem refused(String field, String value, String advice) {
    return invalid(field, "%s is not allowed: %s.".formatted(quote(value), advice));
  }

  public static ApiProblem notFound(String what, String name) {
    return new ApiProblem(Reason.NOT_FOUND, "%s %s was not found.".formatted(what, quote(name)));
  }

  public static ApiProblem conflict(String detail) {
    return new ApiProblem(Reason.CONFLICT, detail);
  }

  /**
   * Refuses a change unless the user has typed the expected text.
   *
   * @param why starts the message
   */
  public static void requireConfirmation(String expected, Optional<String> typed, String why) {
    if (typed.filter(expected::equalsIgnoreCase).isEmpty()) {
      String detail = "%s To go ahead, confirm with \"%s\".".formatted(why, expected);
      throw new ApiProblem(
          Reason.CONFIRMATION_REQUIRED, detail, List.of(new FieldError("confirm", detail)));
    }
  }

  private static String quote(String value) {
    return "\"%s\""
        .formatted(
            value.length() > MAX_QUOTED_LENGTH
                ? value.substring(0, MAX_QUOTED_LENGTH) + "…"
                : value);
  }

  /** Adds a member to this new problem's reply, unless the value is null. */
  public ApiProblem with(String member, @Nullable Object value) {
    members.compute(member, (_, _) -> value);
    return this;
  }

  public Map<String, Object> members() {
    return Map.copyOf(members);
  }

  /** Notes that an audit entry has this problem as its outcome. */
  public void markAudited() {
    audited = true;
  }

  public boolean isAudited() {
    return audited;
  }

  public Reason reason() {
    return reason;
  }

  public List<FieldError> errors() {
    return errors;
  }

  public String detail() {
    return String.valueOf(getMessage());
  }
}
