package io.upm.hub.http;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.CallAuthenticator;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.PresentedSecret;
import io.upm.hub.api.TokenBuckets;
import io.upm.hub.api.TooManyRequests;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Decides whether a request reaches its route: authentication, rate, CSRF and write parameters. */
final class ApiGate {
  private static final int USER_RATE = 100;
  private static final int ANONYMOUS_RATE = 20;
  private static final int BURST_SECONDS = 10;
  private static final List<String> WRITE_PARAMETERS =
      List.of("dryRun", "confirm", "reviewed", "deleteVolumes", "drop", "reason", "emergency");

  private final CallAuthenticator authenticator;
  private final BrowserProtection protection;
  private final TokenBuckets byUser;
  private final TokenBuckets byAddress;

  ApiGate(CallAuthenticator authenticator, BrowserProtection protection, InstantSource clock) {
    this.authenticator = authenticator;
    this.protection = protection;
    this.byUser = perSecond(USER_RATE, clock);
    this.byAddress = perSecond(ANONYMOUS_RATE, clock);
  }

  private static TokenBuckets perSecond(int rate, InstantSource clock) {
    return new TokenBuckets(rate * BURST_SECONDS, Duration.ofSeconds(1).dividedBy(rate), clock);
  }

  /** Returns the caller, which is absent only on a public route. */
  Optional<Caller> admit(ApiRoutes.Entry route, ApiCall call) {
    Optional<CallAuthenticator.Authenticated> user = authenticator.authenticate(call);
    Optional<Caller> caller = user.map(CallAuthenticator.Authenticated::caller);
    limitRate(caller, call.address());
    if (user.isEmpty() && !route.anonymous()) {
      throw unauthenticated(call);
    }
    if (!route.method().equals("GET")) {
      if (route.anonymous()
          || PresentedSecret.of(call).filter(PresentedSecret::isToken).isEmpty()) {
        protection.requireSameOrigin(call);
      }
      if (user.filter(CallAuthenticator.Authenticated::readOnly).isPresent()) {
        throw new ApiProblem(
            Reason.FORBIDDEN, "This API token is read-only, so it may only send GET requests.");
      }
      checkWriteParameters(route, call);
    }
    return caller;
  }

  private void limitRate(Optional<Caller> caller, String address) {
    if (!caller
        .map(user -> byUser.tryTake(user.name()))
        .orElseGet(() -> byAddress.tryTake(address))) {
      throw new TooManyRequests(
          caller.isPresent()
              ? "A user may send %d requests per second.".formatted(USER_RATE)
              : "An address may send %d requests per second without signing in."
                  .formatted(ANONYMOUS_RATE),
          Duration.ofSeconds(1));
    }
  }

  private static ApiProblem unauthenticated(ApiCall call) {
    return new ApiProblem(
        Reason.UNAUTHENTICATED,
        PresentedSecret.of(call)
            .map(secret ->
                secret.isToken()
                    ? "The API token is unknown, expired or revoked, or its account is disabled."
                    : "The session has ended. Sign in again.")
            .orElse("Sign in, or send an API token in the header Authorization: Bearer TOKEN."));
  }

  /** A dry run that is misspelled or not supported must not become a change. */
  private static void checkWriteParameters(ApiRoutes.Entry route, ApiCall call) {
    for (String name : call.queryParameters().keySet()) {
      if (!WRITE_PARAMETERS.contains(name)) {
        throw ApiProblem.invalid(
            name,
            "This parameter is unknown, so nothing was changed. The parameters of changes are: %s."
                .formatted(String.join(", ", WRITE_PARAMETERS)));
      }
    }
    if (call.version().isPresent() && !ApiContract.hasVersion(route)) {
      throw ApiProblem.invalid(
          ObjectVersion.HEADER,
          "This request edits nothing that has a version, so nothing was done. Send it without this header.");
    }
    if (call.dryRun() && !ApiContract.hasDryRun(route)) {
      throw ApiProblem.invalid(
          "dryRun", "This request has no dry run, so nothing was done. Send it without dryRun.");
    }
  }
}
