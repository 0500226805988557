package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.CallAuthenticator;
import io.upm.hub.api.PresentedSecret;
import io.upm.hub.api.TokenBuckets;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves sessions and tokens. Every request asks the store, so a revocation takes effect at once
 * on all replicas. The last answer is used only while the store is down.
 */
final class SignedInUsers implements CallAuthenticator, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SignedInUsers.class);
  private static final Duration GRACE_WITHOUT_STORE = Duration.ofMinutes(15);
  private static final int MAX_REMEMBERED = 5_000;

  private record Remembered(SignedIn user, Instant checked) {}

  private final HubDatabase database;
  private final InstantSource clock;
  private final TokenBuckets lastUseWrites;
  private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();

  /** By the digest of the secret, least recently checked first. */
  private final LinkedHashMap<String, Remembered> remembered = new LinkedHashMap<>();

  SignedInUsers(HubDatabase database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    this.lastUseWrites = new TokenBuckets(1, Duration.ofMinutes(1), clock);
  }

  @Override
  public Optional<Authenticated> authenticate(ApiCall call) {
    Optional<SignedIn> found = find(call);
    found.flatMap(SignedIn::token).ifPresent(this::noteUse);
    return found.map(user ->
        new Authenticated(
            user.asCaller(call.address()),
            user.token().filter(TokenTable.View::readOnly).isPresent()));
  }

  Optional<SignedIn> find(ApiCall call) {
    return PresentedSecret.of(call)
        .flatMap(this::lookUp)
        .filter(user -> !user.account().disabled() && user.expires().isAfter(clock.instant()));
  }

  SignedIn require(ApiCall call) {
    return find(call)
        .orElseThrow(
            () -> new ApiProblem(Reason.UNAUTHENTICATED, "The session has ended. Sign in again."));
  }

  /** Drops what is remembered of users whose rights or credentials have changed. */
  synchronized void forget(Collection<String> names) {
    remembered.values().removeIf(entry -> names.contains(entry.user().account().name()));
  }

  private Optional<SignedIn> lookUp(PresentedSecret secret) {
    String digest = StoreKeys.digest(secret.value());
    String key = secret.isToken() + digest;
    try {
      Optional<SignedIn> user =
          database.read(handle ->
              secret.isToken()
                  ? TokenTable.find(handle, digest)
                  : SessionTable.find(handle, digest));
      remember(key, user);
      return user;
    } catch (ApiProblem storeDown) {
      return Optional.of(recall(key).orElseThrow(() -> storeDown));
    }
  }

  private synchronized void remember(String key, Optional<SignedIn> user) {
    remembered.remove(key);
    user.ifPresent(found -> remembered.put(key, new Remembered(found, clock.instant())));
    if (remembered.size() > MAX_REMEMBERED) {
      remembered.pollFirstEntry();
    }
  }

  private synchronized Optional<SignedIn> recall(String key) {
    return Optional.ofNullable(remembered.get(key))
        .filter(entry -> entry.checked().plus(GRACE_WITHOUT_STORE).isAfter(clock.instant()))
        .map(Remembered::user);
  }

  /** Writes in the background, so that reading never waits for the store's write lock. */
  private void noteUse(TokenTable.View token) {
    if (lastUseWrites.tryTake(token.id())) {
      Instant now = clock.instant();
      background.execute(() -> {
        try {
          database.change(handle -> TokenTable.setLastUsed(handle, token.id(), now));
        } catch (ApiProblem e) {
          LOG.warn("The last use of token {} was not recorded: {}", token.id(), e.detail());
        }
      });
    }
  }

  @Override
  public void close() {
    background.close();
  }
}
