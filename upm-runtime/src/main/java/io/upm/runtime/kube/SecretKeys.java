package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.host.credential.SecretValues;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads which keys of a Secret have a value, without keeping the values. Secrets are fetched by
 * name and never watched, so the runtime needs no permission to see all of them. Results are
 * cached, because the objects that refer to a Secret are reconciled often.
 */
public final class SecretKeys {
  /** For an object that may be missing a key. This is shorter than its retry interval. */
  public static final Duration SHORT_TTL = Duration.ofSeconds(4);

  /** For an object that had all its keys. */
  public static final Duration LONG_TTL = Duration.ofMinutes(1);

  private static final int EVICTION_THRESHOLD = 1024;

  private record Name(String namespace, String name) {}

  /**
   * The keys of a Secret.
   *
   * @param names the keys that have a value
   * @param encrypted the keys whose value is binary and may be an encrypted password
   * @param version changes whenever the Secret does
   */
  public record Keys(Set<String> names, Set<String> encrypted, String version) {
    public Keys {
      names = Set.copyOf(names);
      encrypted = Set.copyOf(encrypted);
    }
  }

  private record CachedKeys(Keys keys, long nanoTime) {
    boolean isNewerThan(Duration age) {
      return System.nanoTime() - nanoTime < age.toNanos();
    }
  }

  private final KubernetesClient client;
  private final Map<Name, CachedKeys> cache = new ConcurrentHashMap<>();

  public SecretKeys(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the keys, or empty if the Secret doesn't exist or its name is invalid.
   *
   * @param maxAge how old a cached result may be
   */
  public Optional<Keys> of(String namespace, String name, Duration maxAge) {
    var secret = new Name(namespace, name);
    CachedKeys last = cache.get(secret);
    if (last != null && last.isNewerThan(maxAge)) {
      return Optional.of(last.keys());
    }
    if (cache.size() >= EVICTION_THRESHOLD) {
      cache.values().removeIf(one -> !one.isNewerThan(LONG_TTL));
    }
    Optional<Keys> keys = read(secret);
    keys.ifPresentOrElse(
        found -> cache.put(secret, new CachedKeys(found, System.nanoTime())),
        () -> cache.remove(secret));
    return keys;
  }

  /** Caches the keys of a Secret that the caller has just read or written. */
  public void remember(Secret secret) {
    cache.put(
        new Name(secret.getMetadata().getNamespace(), secret.getMetadata().getName()),
        new CachedKeys(keysOf(secret), System.nanoTime()));
  }

  private Optional<Keys> read(Name name) {
    Secret secret;
    try {
      secret = client.secrets().inNamespace(name.namespace()).withName(name.name()).get();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return Optional.ofNullable(secret).map(SecretKeys::keysOf);
  }

  /** The keys of a Secret as the API server returns it. */
  public static Keys keysOf(Secret secret) {
    var keys = new HashSet<String>();
    var encrypted = new HashSet<String>();
    Map<String, String> data = secret.getData() == null ? Map.of() : secret.getData();
    data.forEach((key, value) -> {
      if (value != null && !value.isEmpty()) {
        keys.add(key);
        if (SecretValues.isEncrypted(Base64.getDecoder().decode(value))) {
          encrypted.add(key);
        }
      }
    });
    // The result of a dry run has no version.
    String version = secret.getMetadata().getResourceVersion();
    return new Keys(keys, encrypted, version == null ? "" : version);
  }
}
