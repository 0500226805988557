package io.upm.runtime.connection;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.ForeignObjectException;
import io.upm.runtime.kube.SecretData;
import io.upm.runtime.validation.AccountUsers;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the passwords of UnitSets and DatabaseUsers that name no Secret. A password that exists
 * is replaced only on request.
 */
public final class GeneratedPasswords {
  /** Nothing in it needs escaping in a URI, a shell or a configuration file. */
  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

  /** Some engines allow no more for replication, and others need as many for a key. */
  private static final int LENGTH = 32;

  private static final String CONTENT = "password";
  private static final SecureRandom RANDOM = new SecureRandom();

  private final KubernetesClient client;
  private final GeneratedSecrets secrets;

  /** What becomes of a request to rotate a password. */
  public enum RotationRequest {
    APPLY,
    /** A standby can't change a password, and gets the same manifests as its source. */
    DISMISS,
    POSTPONE
  }

  public GeneratedPasswords(KubernetesClient client, GeneratedSecrets secrets) {
    this.client = client;
    this.secrets = secrets;
  }

  public static String newPassword() {
    return RANDOM
        .ints(LENGTH, 0, ALPHABET.length())
        .mapToObj(at -> ALPHABET.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  /**
   * Ensures a password for each account of a set. The set and its PVCs own the Secret, so that it
   * is deleted with the last of them.
   *
   * @param problems gets the message for a rotation that would lock the plugin out
   * @throws ForeignObjectException if the user has a Secret of that name that lacks a required
   *     password
   */
  public void ensureForSet(UnitSet set, Engine provider, Consumer<String> problems) {
    EngineDescriptor engine = provider.descriptor();
    String name = Names.passwordSecret(set.getMetadata().getName());
    List<String> users = AccountUsers.all(engine, set.getSpec());
    Secret live =
        secrets
            .find(set, name)
            .orElseGet(() -> {
              Secret secret = GeneratedSecrets.build(set, name, CONTENT, missing(users, Set.of()));
              secret.getMetadata().setOwnerReferences(List.of());
              return secrets.create(secret);
            });
    Set<String> existing = SecretData.values(live).keySet();
    if (GeneratedSecrets.isGenerated(live)) {
      Optional<Account> administrator = engine.account("admin");
      if (isRotationPending(set, live) && !provider.rotatesPasswords()) {
        problems.accept(
            "The password was not rotated, because the plugin of %s can't change it in the engine. Remove the request: kubectl annotate unitset %s -n %s %s-"
                .formatted(
                    engine.displayName(),
                    set.getMetadata().getName(),
                    set.getMetadata().getNamespace(),
                    Names.ANNOTATION_ROTATE_PASSWORD));
      } else if (administrator.isPresent()) {
        boolean isStandby =
            set.getStatus() != null
                && Conditions.isTrue(set.getStatus().conditions(), ConditionTypes.STANDBY);
        live =
            rotateIfRequested(
                set,
                live,
                AccountUsers.of(administrator.get(), set.getSpec()),
                isStandby ? RotationRequest.DISMISS : RotationRequest.APPLY);
      }
      secrets.extend(live, missing(users, existing), owners(set, live));
    } else if (!existing.containsAll(AccountUsers.required(engine, set.getSpec()))) {
      throw new ForeignObjectException(live);
    }
  }

  /**
   * Ensures the password of a DatabaseUser. A Secret of that name that the user created is used as
   * it is.
   */
  public void ensureForUser(HasMetadata user, RotationRequest request) {
    String name = Names.userPasswordSecret(user.getMetadata().getName());
    List<String> keys = List.of(Names.KEY_PASSWORD);
    Secret live =
        secrets
            .findOwned(user, name)
            .orElseGet(() ->
                secrets.create(
                    GeneratedSecrets.build(user, name, CONTENT, missing(keys, Set.of()))));
    if (GeneratedSecrets.isGenerated(live)) {
      live = rotateIfRequested(user, live, Names.KEY_PASSWORD, request);
      secrets.extend(
          live, missing(keys, SecretData.values(live).keySet()), List.of(Owners.reference(user)));
    }
  }

  /**
   * The set must not be the only owner while its PVCs are being created, because they may outlive
   * it.
   */
  private List<OwnerReference> owners(UnitSet set, Secret live) {
    List<PersistentVolumeClaim> claims =
        client
            .persistentVolumeClaims()
            .inNamespace(set.getMetadata().getNamespace())
            .withLabel(Names.LABEL_SET, set.getMetadata().getName())
            .list()
            .getItems();
    boolean awaitsClaims =
        claims.isEmpty()
            && !set.getSpec().storages().isEmpty()
            && live.getMetadata().getOwnerReferences().isEmpty();
    return awaitsClaims
        ? List.of()
        : Stream.<HasMetadata>concat(Stream.of(set), claims.stream())
            .map(Owners::reference)
            .toList();
  }

  private static Map<String, String> missing(List<String> keys, Set<String> existing) {
    return keys.stream()
        .filter(key -> !existing.contains(key))
        .collect(Collectors.toMap(key -> key, _ -> newPassword()));
  }

  /** Returns the object's {@link Names#ANNOTATION_ROTATE_PASSWORD}, or an empty string. */
  public static String rotationOf(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(all -> all.get(Names.ANNOTATION_ROTATE_PASSWORD))
        .orElse("");
  }

  private static boolean isRotationPending(HasMetadata owner, Secret live) {
    return !rotationOf(owner).isEmpty() && !rotationOf(owner).equals(rotationOf(live));
  }

  /** One write has both the password and the request, so that each request takes effect once. */
  private Secret rotateIfRequested(
      HasMetadata owner, Secret live, String key, RotationRequest request) {
    if (request == RotationRequest.POSTPONE || !isRotationPending(owner, live)) {
      return live;
    }
    var patch =
        Map.of(
            "metadata",
                Map.of(
                    "resourceVersion",
                    live.getMetadata().getResourceVersion(),
                    "annotations",
                    Map.of(Names.ANNOTATION_ROTATE_PASSWORD, rotationOf(owner))),
            "data",
                SecretData.encode(
                    request == RotationRequest.APPLY ? Map.of(key, newPassword()) : Map.of()));
    return client
        .resource(live)
        .patch(PatchContext.of(PatchType.JSON_MERGE), CanonicalJson.tree(patch).toString());
  }
}
