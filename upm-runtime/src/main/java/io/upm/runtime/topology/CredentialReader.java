package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.SecretSpec.CipherSpec;
import io.upm.host.credential.SecretValues;
import io.upm.host.credential.UnreadableSecretException;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.CredentialRef.SecretKeyRef;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the credentials of one topology object for one reconciliation. Secrets are fetched by name,
 * so the runtime needs no permission to list or watch them. The next reconciliation picks up a
 * changed Secret, unless clients are waiting for it: then that can take a few seconds.
 */
final class CredentialReader implements Function<String, Credential> {
  /** A Secret, or the reason why it couldn't be read. */
  private record SecretLookup(
      @Nullable Secret secret, @Nullable PluginException failure, long nanoTime) {
    boolean isReusable() {
      return secret != null && System.nanoTime() - nanoTime < MAX_REUSE.toNanos();
    }
  }

  /** Most failovers end within this time. A longer one must see a corrected Secret. */
  private static final Duration MAX_REUSE = Duration.ofSeconds(3);

  private static final SecretKeyRef PROJECT_KEY =
      new SecretKeyRef(CipherSpec.OF_PROJECT.name(), CipherSpec.OF_PROJECT.key());

  private final String namespace;
  private final List<CredentialRef> references;
  private final CredentialHistory history;
  private final Map<String, SecretLookup> secrets = new TreeMap<>();

  /**
   * Reads all Secrets up front, so that a plugin never waits for Kubernetes to get a credential.
   */
  CredentialReader(
      KubernetesClient client,
      String namespace,
      List<CredentialRef> references,
      CredentialHistory history) {
    this(client, namespace, references, history, Optional.empty());
  }

  /**
   * Reads only the Secrets that another reader has not read just now.
   *
   * @param previous the reader of the last reconciliation, if clients are waiting for this one
   */
  CredentialReader(
      KubernetesClient client,
      String namespace,
      List<CredentialRef> references,
      CredentialHistory history,
      Optional<CredentialReader> previous) {
    previous.ifPresent(reader -> secrets.putAll(reader.secrets));
    secrets.values().removeIf(lookup -> !lookup.isReusable());
    this.namespace = namespace;
    this.history = history;
    this.references = List.copyOf(references);
    for (CredentialRef reference : references) {
      secrets.computeIfAbsent(reference.secret(), name -> read(client, name));
      cipherKey(reference)
          .ifPresent(key -> secrets.computeIfAbsent(key.name(), name -> read(client, name)));
    }
  }

  /** A binary password is encrypted with the Project's key, unless the reference names another. */
  private Optional<SecretKeyRef> cipherKey(CredentialRef reference) {
    return reference
        .cipher()
        .or(() ->
            find(reference.secret(), reference.key())
                .filter(SecretValues::isEncrypted)
                .map(_ -> PROJECT_KEY));
  }

  /**
   * Returns the credential for a purpose.
   *
   * @throws PluginException of kind USER, naming the Secret and key, if the credential is missing
   */
  @Override
  public Credential apply(String purpose) {
    CredentialRef reference =
        references.stream()
            .filter(one -> one.purpose().equals(purpose))
            .findFirst()
            .orElseThrow(() ->
                PluginException.internal(
                    "the plugin declares no credential for \"" + purpose + "\"", null));
    byte[] value = value(reference.secret(), reference.key());
    Optional<byte[]> cipher = cipherKey(reference).map(key -> value(key.name(), key.key()));
    try {
      return history.credential(purpose, reference.key(), SecretValues.decode(value, cipher));
    } catch (UnreadableSecretException e) {
      throw PluginException.user(
          "Secret %s/%s, key %s: %s"
              .formatted(namespace, reference.secret(), reference.key(), e.getMessage()),
          e);
    }
  }

  private byte[] value(String name, String key) {
    SecretLookup found = secrets.get(name);
    if (found != null && found.failure() != null) {
      throw found.failure();
    }
    return find(name, key)
        .orElseThrow(() ->
            PluginException.user("Secret %s/%s has no key \"%s\"".formatted(namespace, name, key)));
  }

  private Optional<byte[]> find(String name, String key) {
    return Optional.ofNullable(secrets.get(name))
        .map(SecretLookup::secret)
        .map(Secret::getData)
        .map(data -> data.get(key))
        .map(Base64.getDecoder()::decode);
  }

  private SecretLookup read(KubernetesClient client, String name) {
    String text = "Secret %s/%s".formatted(namespace, name);
    try {
      Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
      return new SecretLookup(
          secret,
          secret == null ? PluginException.user(text + " is missing") : null,
          System.nanoTime());
    } catch (KubernetesClientException e) {
      return new SecretLookup(
          null,
          PluginException.retryable(text + " can't be read: " + e.getMessage(), e),
          System.nanoTime());
    }
  }
}
