package io.upm.hub.http;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.TooManyRequests;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns errors into replies as RFC 9457 defines them. */
final class ProblemReplies {
  static final String CONTENT_TYPE = "application/problem+json";

  private static final Logger LOG = LoggerFactory.getLogger(ProblemReplies.class);

  private record Body(
      String type,
      String title,
      int status,
      String detail,
      @Nullable List<ApiProblem.FieldError> errors,
      @JsonAnyGetter Map<String, Object> members) {}

  private ProblemReplies() {}

  static ApiReply of(Throwable failure) {
    return switch (failure) {
      case ApiProblem problem -> withStatus(problem.reason().status(), problem);
      case TooManyRequests limit ->
          of(limit.problem()).withHeader("Retry-After", String.valueOf(limit.retryAfterSeconds()));
      default -> {
        String id = UUID.randomUUID().toString();
        LOG.error("Internal error {}", id, failure);
        yield of(
            new ApiProblem(
                Reason.INTERNAL,
                "The hub had an internal error. Its log has the details under the id %s."
                    .formatted(id)));
      }
    };
  }

  /** Describes a request that the server has refused before it reached a route. */
  static ApiReply ofStatus(int status) {
    return withStatus(
        status,
        switch (status) {
          case 404 ->
              new ApiProblem(
                  Reason.NOT_FOUND,
                  "There is no such path. /api/v1/openapi.yaml lists the paths of the API.");
          case 405 ->
              new ApiProblem(
                  Reason.METHOD_NOT_ALLOWED,
                  "This path doesn't support this method. The header Allow lists its methods.");
          case 413, 414, 431 ->
              new ApiProblem(
                  Reason.TOO_LARGE,
                  "The URL and the headers may have %d KiB together."
                      .formatted(HubServer.MAX_HEADER_BYTES / 1024));
          case 500, 503 ->
              new ApiProblem(Reason.INTERNAL, "The hub can't answer this request. See its log.");
          default ->
              new ApiProblem(
                  Reason.MALFORMED,
                  "This is not a valid HTTP/1.1 request. Check how its URL and headers are encoded.");
        });
  }

  private static ApiReply withStatus(int status, ApiProblem problem) {
    Reason reason = problem.reason();
    var reply =
        new ApiReply(
            status,
            Map.of("Content-Type", CONTENT_TYPE),
            new Body(
                reason.type(),
                reason.title(),
                status,
                problem.detail(),
                problem.errors().isEmpty() ? null : problem.errors(),
                problem.members()),
            null);
    return switch (reason) {
      case UNAUTHENTICATED -> reply.withHeader("WWW-Authenticate", "Bearer");
      case RATE_LIMITED -> reply.withHeader("Retry-After", "1");
      default -> reply;
    };
  }
}
