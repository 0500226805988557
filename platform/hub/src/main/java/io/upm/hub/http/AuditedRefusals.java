package io.upm.hub.http;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.TokenBuckets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Collectors;

/** Audits each change that its route has refused before the change got an entry of its own. */
final class AuditedRefusals {
  /** A script in a loop must not fill the log. */
  private static final int BURST = 600;

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_NAME_LENGTH = 253;

  private final AuditTrail audit;
  private final TokenBuckets byUser;

  AuditedRefusals(AuditTrail audit, InstantSource clock) {
    this.audit = audit;
    this.byUser = new TokenBuckets(BURST, INTERVAL, clock);
  }

  ApiRoutes.Entry around(ApiRoutes.Entry route) {
    return new ApiRoutes.Entry(
        route.method(),
        route.path(),
        route.anonymous(),
        call -> {
          try {
            return route.handler().handle(call);
          } catch (ApiProblem problem) {
            if (isRefusedChange(route, call, problem) && byUser.tryTake(call.caller().name())) {
              record(route, call, problem);
            }
            throw problem;
          }
        });
  }

  private static boolean isRefusedChange(ApiRoutes.Entry route, ApiCall call, ApiProblem problem) {
    return call.user() != null
        && !problem.isAudited()
        && problem.reason().status() < 500
        && ApiContract.hasDryRun(route)
        && !call.dryRun();
  }

  private void record(ApiRoutes.Entry route, ApiCall call, ApiProblem problem) {
    Map<String, String> names = call.pathParameters();
    String path = route.path();
    for (Map.Entry<String, String> name : names.entrySet()) {
      path = path.replace("{" + name.getKey() + "}", name.getValue());
    }
    String object =
        names.getOrDefault(
            "name",
            call.body()
                .path("name")
                .asText(names.getOrDefault("id", path.substring(path.lastIndexOf('/') + 1))));
    var intent =
        new AuditTrail.Intent(
            "request.refuse",
            shorten(names.getOrDefault("cluster", "")),
            shorten(names.getOrDefault("project", "")),
            shorten(object),
            "The request %s %s was refused.".formatted(route.method(), shorten(path)),
            /* diff= */ "");
    try {
      audit.complete(audit.begin(call.caller(), intent), withoutValues(problem));
    } catch (ApiProblem storeIsDown) {
      // Nothing was changed, and the refusal is what the caller needs to know.
    }
  }

  /** The message about an invalid value quotes it, and it may be a misplaced secret. */
  private static ApiProblem withoutValues(ApiProblem problem) {
    return switch (problem.reason()) {
      case INVALID, MALFORMED ->
          new ApiProblem(
              problem.reason(),
              problem.errors().stream()
                  .map(error -> " Check the field %s.".formatted(shorten(error.field())))
                  .distinct()
                  .collect(Collectors.joining("", problem.reason().title() + ".", "")));
      default -> problem;
    };
  }

  private static String shorten(String text) {
    return text.substring(0, Math.min(text.length(), MAX_NAME_LENGTH));
  }
}
