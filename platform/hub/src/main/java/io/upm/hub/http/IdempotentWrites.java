package io.upm.hub.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.PresentedSecret;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs a write at most once for each user and {@code Idempotency-Key}. The key is claimed in the
 * store first. It is released if the request is refused, and kept if anything may have changed.
 */
final class IdempotentWrites {
  private static final String HEADER = "Idempotency-Key";
  private static final int MAX_KEY_LENGTH = 128;
  private static final Duration RETENTION = Duration.ofHours(24);
  private static final int RUNNING = 0;

  private record Stored(
      String requestDigest, int status, @Nullable String body, boolean ownerIsRunning) {}

  private final HubDatabase database;
  private final InstantSource clock;

  IdempotentWrites(HubDatabase database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
  }

  ApiReply handle(ApiRoutes.Entry route, ApiCall call) {
    Optional<String> header = call.header("idempotency-key").map(String::strip);
    if (header.isEmpty() || !ApiContract.hasIdempotencyKey(route) || call.dryRun()) {
      return route.handler().handle(call);
    }
    if (header.get().isEmpty() || header.get().length() > MAX_KEY_LENGTH) {
      throw ApiProblem.notAllowed(
          HEADER, header.get(), "1 to %d characters".formatted(MAX_KEY_LENGTH));
    }
    String key = StoreKeys.digestOfParts(call.caller().name(), header.get());
    String request = digestOf(header.get(), route, call);
    Instant now = clock.instant();
    Optional<Stored> earlier;
    try {
      earlier = claim(key, request, now);
    } catch (ApiProblem e) {
      if (HubDatabase.isUnknownOutcome(e)) {
        release(key, now);
      }
      throw e;
    }
    return earlier
        .map(stored -> replay(stored, request))
        .orElseGet(() -> run(key, now, route, call));
  }

  /**
   * A fast digest of a password could be cracked by who reads the store. So it also covers the
   * caller's session or token, which the store doesn't have.
   */
  private static String digestOf(String key, ApiRoutes.Entry route, ApiCall call) {
    String pepper =
        PresentedSecret.of(call)
            .filter(_ -> call.body().has("password") || call.body().has("encryptionKey"))
            .map(PresentedSecret::value)
            .orElse("");
    return StoreKeys.digestOfParts(
        key,
        pepper,
        route.method(),
        route.path(),
        HubJson.MAPPER.valueToTree(
            List.of(new TreeMap<>(call.pathParameters()), new TreeMap<>(call.queryParameters()))),
        call.body());
  }

  /** Returns the earlier request with this key, if there is one. */
  private Optional<Stored> claim(String key, String request, Instant now) {
    return database.write(handle -> {
      handle.execute(
          "DELETE FROM idempotency_keys WHERE created_at <= ?",
          now.minus(RETENTION).toEpochMilli());
      Optional<Stored> earlier =
          handle
              .select(
                  "SELECT request_digest, reply_status, reply_body, replica_id FROM idempotency_keys WHERE key_digest = ?",
                  key)
              .map((row, _) ->
                  new Stored(
                      row.getString(1),
                      row.getInt(2),
                      row.getString(3),
                      row.getInt(2) == RUNNING
                          && database
                              .replicas()
                              .isRunning(handle, String.valueOf(row.getString(4)))))
              .findOne();
      if (earlier.isEmpty()) {
        handle.execute(
            "INSERT INTO idempotency_keys (key_digest, request_digest, reply_status, created_at, replica_id) VALUES (?, ?, ?, ?, ?)",
            key,
            request,
            RUNNING,
            now.toEpochMilli(),
            database.replicas().self());
      }
      return earlier;
    });
  }

  private ApiReply run(String key, Instant claimedAt, ApiRoutes.Entry route, ApiCall call) {
    ApiReply reply;
    try {
      reply = route.handler().handle(call);
    } catch (RuntimeException e) {
      reply = ProblemReplies.of(e);
      if (reply.status() < 500
          || (e instanceof ApiProblem problem
              && problem.reason() == Reason.STORE_UNAVAILABLE
              && !HubDatabase.isUnknownOutcome(problem))) {
        release(key, claimedAt);
        return reply;
      }
    }
    String body = reply.json() == null ? "" : HubJson.MAPPER.valueToTree(reply.json()).toString();
    update(
        "UPDATE idempotency_keys SET reply_status = ?, reply_body = ? WHERE key_digest = ?",
        reply.status(),
        body,
        key);
    return reply;
  }

  /** This may be repeated later, so it must not remove the claim of another request. */
  private void release(String key, Instant claimedAt) {
    update(
        "DELETE FROM idempotency_keys WHERE key_digest = ? AND replica_id = ? AND created_at = ?",
        key,
        database.replicas().self(),
        claimedAt.toEpochMilli());
  }

  /** While the store is down the key stays claimed, and the caller still gets the reply. */
  private void update(String sql, Object... arguments) {
    database.changeEventually(
        "the reply to a request with an Idempotency-Key", handle -> handle.execute(sql, arguments));
  }

  private static ApiReply replay(Stored stored, String request) {
    if (!stored.requestDigest().equals(request)) {
      throw ApiProblem.invalid(
          HEADER, "This key was used for another request. Use a new key for each change.");
    }
    if (stored.status() == RUNNING && stored.ownerIsRunning()) {
      String detail =
          "The request with this Idempotency-Key is still running. Send it again with the same key.";
      throw new ApiProblem(
          ApiProblem.Reason.CONFLICT, detail, List.of(new ApiProblem.FieldError(HEADER, detail)));
    }
    if (stored.status() == RUNNING) {
      throw ApiProblem.conflict(
          "The request with this Idempotency-Key was interrupted, because the hub stopped. Check whether the change was made, then use a new key.");
    }
    try {
      JsonNode body = HubJson.MAPPER.readTree(Objects.requireNonNullElse(stored.body(), ""));
      var reply =
          new ApiReply(
              stored.status(),
              Map.of("Idempotent-Replayed", "true"),
              body.isMissingNode() ? null : body,
              null);
      if (stored.status() >= 500 && body instanceof ObjectNode problem) {
        problem.put(
            "detail",
            problem.path("detail").asText()
                + " This is the reply to the first request with this Idempotency-Key. Check whether the change was made, then use a new key.");
        return reply.withHeader("Content-Type", ProblemReplies.CONTENT_TYPE);
      }
      return reply;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
