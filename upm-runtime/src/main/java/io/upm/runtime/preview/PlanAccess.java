package io.upm.runtime.preview;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.runtime.kube.CanonicalJson;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Asks the API server whether a bearer token may request plans. The token must have the audience
 * {@value #AUDIENCE}, so one that is valid for the API server itself is never sent here.
 */
final class PlanAccess {
  /** The API server's proxy removes the header Authorization. */
  static final String HEADER = "Upm-Authorization";

  private static final String AUDIENCE = "upm-plan";
  private static final String SCHEME = "Bearer ";
  private static final Duration CACHE_TIME = Duration.ofSeconds(30);
  private static final int MAX_TOKEN_LENGTH = 16 << 10;

  /** Limits the load that callers without a valid token can put on the API server. */
  private static final int MAX_CONCURRENT_REVIEWS = 16;

  private final KubernetesClient client;
  private final InstantSource clock;
  private final Semaphore reviews = new Semaphore(MAX_CONCURRENT_REVIEWS);

  /** Until when a token is accepted without a review, by its hash. Refusals are not cached. */
  private final Map<String, Instant> allowedUntil = new ConcurrentHashMap<>();

  PlanAccess(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /** Returns normally if the value of {@link #HEADER} allows the request. */
  void check(@Nullable String header) throws RefusedRequestException {
    String token =
        header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
            ? header.substring(SCHEME.length()).strip()
            : "";
    if (token.isEmpty() || token.length() > MAX_TOKEN_LENGTH) {
      throw new RefusedRequestException(
          HTTP_UNAUTHORIZED,
          "The request needs the header \"%s: Bearer TOKEN\".".formatted(HEADER));
    }
    String hash = CanonicalJson.hash(token);
    Instant now = clock.instant();
    allowedUntil.values().removeIf(until -> !now.isBefore(until));
    if (allowedUntil.containsKey(hash)) {
      return;
    }
    if (!reviews.tryAcquire()) {
      throw new RefusedRequestException(
          RefusedRequestException.TOO_MANY_REQUESTS,
          "The runtime is checking too many tokens. Try again.");
    }
    try {
      authorize(authenticate(token));
    } finally {
      reviews.release();
    }
    allowedUntil.put(hash, now.plus(CACHE_TIME));
  }

  private UserInfo authenticate(String token) throws RefusedRequestException {
    var review =
        new TokenReviewBuilder()
            .withNewSpec()
            .withToken(token)
            .withAudiences(AUDIENCE)
            .endSpec()
            .build();
    TokenReviewStatus status = client.tokenReviews().create(review).getStatus();
    // An authenticator that doesn't know audiences accepts the token, and returns none.
    if (!Boolean.TRUE.equals(status.getAuthenticated())
        || !status.getAudiences().contains(AUDIENCE)) {
      throw new RefusedRequestException(
          HTTP_UNAUTHORIZED,
          "The token is invalid or expired, or lacks the audience %s.".formatted(AUDIENCE));
    }
    return status.getUser();
  }

  private void authorize(UserInfo user) throws RefusedRequestException {
    var review =
        new SubjectAccessReviewBuilder()
            .withNewSpec()
            .withUser(user.getUsername())
            .withUid(user.getUid())
            .withGroups(user.getGroups())
            .withExtra(user.getExtra())
            .withNewResourceAttributes()
            .withVerb("create")
            .withGroup(Names.GROUP)
            .withResource("plans")
            .endResourceAttributes()
            .endSpec()
            .build();
    if (!Boolean.TRUE.equals(
        client
            .authorization()
            .v1()
            .subjectAccessReview()
            .create(review)
            .getStatus()
            .getAllowed())) {
      throw new RefusedRequestException(
          HTTP_FORBIDDEN,
          "%s may not request plans. It needs a ClusterRole with the verb create on plans in %s."
              .formatted(user.getUsername(), Names.GROUP));
    }
  }
}
