package io.upm.hub.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.hub.api.TooManyRequests;
import io.upm.hub.store.StoreKeys;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.jspecify.annotations.Nullable;

/** Hashes passwords with Argon2id. A hash is in the PHC string format, which has its parameters. */
final class PasswordHasher {
  private static final int MIN_LENGTH = 12;
  private static final int MAX_LENGTH = 256;
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;
  private static final String PARAMETERS = "$argon2id$v=19$m=19456,t=2,p=1$";
  private static final Pattern FORMAT =
      Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d+),t=(\\d+),p=(\\d+)\\$([^$]+)\\$");
  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(10);

  /** Each hash takes 19 MiB. */
  private final Semaphore running = new Semaphore(2, /* fair= */ true);

  /** Returns the field {@code password} as a new password. No message repeats it. */
  static Optional<String> newPassword(RequestFields fields) {
    return fields
        .verbatim("password")
        .map(password -> {
          int length = password.codePointCount(0, password.length());
          if (length < MIN_LENGTH || length > MAX_LENGTH) {
            throw ApiProblem.invalid(
                "password",
                "It has %d characters. Use %d to %d.".formatted(length, MIN_LENGTH, MAX_LENGTH));
          }
          return password;
        });
  }

  String hash(String password) {
    return hashLike(PARAMETERS + encode(StoreKeys.randomBytes(SALT_BYTES)) + "$", password);
  }

  /** Takes the same time without a hash, so that a login doesn't reveal which accounts exist. */
  boolean matches(String password, @Nullable String hash) {
    if (hash == null) {
      var _ = hash(password);
      return false;
    }
    return MessageDigest.isEqual(hashLike(hash, password).getBytes(UTF_8), hash.getBytes(UTF_8));
  }

  /** Hashes with the parameters and the salt of another hash. */
  private String hashLike(String other, String password) {
    Matcher parts = FORMAT.matcher(other);
    if (!parts.lookingAt()) {
      throw new IllegalStateException("A password hash in the store has an unknown format.");
    }
    var parameters =
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(Integer.parseInt(parts.group(1)))
            .withIterations(Integer.parseInt(parts.group(2)))
            .withParallelism(Integer.parseInt(parts.group(3)))
            .withSalt(Base64.getDecoder().decode(parts.group(4)))
            .build();
    awaitTurn();
    try {
      // A virtual thread would keep its carrier from all other requests meanwhile.
      return parts.group()
          + encode(
              CompletableFuture.supplyAsync(
                      () -> argon2(parameters, password),
                      task -> Thread.ofPlatform().name("argon2").start(task))
                  .join());
    } finally {
      running.release();
    }
  }

  private static byte[] argon2(Argon2Parameters parameters, String password) {
    var generator = new Argon2BytesGenerator();
    generator.init(parameters);
    var result = new byte[HASH_BYTES];
    // Keyboards differ in how they compose the same character.
    generator.generateBytes(
        Normalizer.normalize(password, Normalizer.Form.NFKC).getBytes(UTF_8), result);
    return result;
  }

  private void awaitTurn() {
    try {
      if (running.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new TooManyRequests("The hub is checking too many passwords.", QUEUE_TIMEOUT);
  }

  private static String encode(byte[] bytes) {
    return Base64.getEncoder().withoutPadding().encodeToString(bytes);
  }
}
