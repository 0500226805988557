package io.upm.runtime.connection;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.ForeignObjectException;
import io.upm.runtime.kube.SecretData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads and writes the Secrets whose content UPM generates.
 *
 * <p>They are recognized by a label and not by their owner, so that they are adopted after a
 * restore of the cluster's objects, which changes all UIDs. A Secret without the label is never
 * changed.
 */
public final class GeneratedSecrets {
  private final KubernetesClient client;
  private final Applier applier;

  public GeneratedSecrets(KubernetesClient client, String fieldManager) {
    this.client = client;
    this.applier = new Applier(client, fieldManager);
  }

  /** Returns any Secret in the namespace of an object. */
  public Optional<Secret> find(HasMetadata neighbour, String name) {
    return Optional.ofNullable(
        client.secrets().inNamespace(neighbour.getMetadata().getNamespace()).withName(name).get());
  }

  /**
   * Like {@link #find}, for a Secret with a single owner. One that a deleted owner of the same name
   * left behind is deleted, because adopting it would race with the garbage collector, and could
   * give one user the password of another.
   */
  Optional<Secret> findOwned(HasMetadata owner, String name) {
    Optional<Secret> live = find(owner, name);
    if (live.filter(secret -> isLeftBehind(secret, owner)).isEmpty()) {
      return live;
    }
    client
        .resource(live.get())
        .lockResourceVersion(live.get().getMetadata().getResourceVersion())
        .delete();
    return Optional.empty();
  }

  private static boolean isLeftBehind(Secret secret, HasMetadata owner) {
    List<OwnerReference> owners = secret.getMetadata().getOwnerReferences();
    return isGenerated(secret)
        && !owners.isEmpty()
        && owners.stream()
            .allMatch(one ->
                one.getKind().equals(owner.getKind())
                    && one.getName().equals(owner.getMetadata().getName())
                    && !one.getUid().equals(owner.getMetadata().getUid()));
  }

  /**
   * Like {@link #findOwned}, for a Secret that UPM must be able to change.
   *
   * @throws ForeignObjectException if UPM didn't generate it
   */
  Optional<Secret> findGenerated(HasMetadata owner, String name) {
    Optional<Secret> live = findOwned(owner, name);
    if (live.isPresent() && !isGenerated(live.get())) {
      throw new ForeignObjectException(live.get());
    }
    return live;
  }

  void apply(Secret desired, Optional<Secret> live) {
    applier.applyTo(desired, live);
  }

  /**
   * Saves the read of a Secret that is unlikely to exist, because its owner has no status yet.
   *
   * @return false if the owner is older or the Secret exists, in which case nothing has changed
   */
  boolean createForNewOwner(HasMetadata owner, Supplier<Secret> desired) {
    return owner instanceof CustomResource<?, ?> resource
        && resource.getStatus() == null
        && applier.create(desired.get());
  }

  /** Fails with a conflict if the Secret exists, so that nothing random is ever overwritten. */
  Secret create(Secret desired) {
    return client.resource(desired).create();
  }

  /** Adds values and owners, and removes none. Fails with a conflict if the Secret has changed. */
  void extend(Secret live, Map<String, String> values, List<OwnerReference> owners) {
    List<OwnerReference> missing =
        owners.stream().filter(owner -> !live.hasOwnerReferenceFor(owner.getUid())).toList();
    if (values.isEmpty() && missing.isEmpty()) {
      return;
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ArrayNode references =
        patch
            .putObject("metadata")
            .put("resourceVersion", live.getMetadata().getResourceVersion())
            .putArray("ownerReferences");
    Stream.concat(live.getMetadata().getOwnerReferences().stream(), missing.stream())
        .map(CanonicalJson::tree)
        .forEach(references::add);
    ObjectNode data = patch.putObject("data");
    SecretData.encode(values).forEach(data::put);
    client.resource(live).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
  }

  /** Also removes what other field managers have written, which {@link #apply} would keep. */
  Secret replaceOwnersAndValues(Secret live, HasMetadata owner, Map<String, String> values) {
    var patch =
        List.of(
            Map.of(
                "op",
                "replace",
                "path",
                "/metadata/ownerReferences",
                "value",
                List.of(Owners.reference(owner))),
            Map.of("op", "add", "path", "/data", "value", SecretData.encode(values)));
    return client
        .resource(live)
        .patch(PatchContext.of(PatchType.JSON), CanonicalJson.tree(patch).toString());
  }

  /** Replaces one value. Fails with a conflict if the Secret has changed. */
  public Secret replaceValue(Secret live, String key, String value) {
    var patch =
        Map.of(
            "metadata", Map.of("resourceVersion", live.getMetadata().getResourceVersion()),
            "data", SecretData.encode(Map.of(key, value)));
    return client
        .resource(live)
        .patch(PatchContext.of(PatchType.JSON_MERGE), CanonicalJson.tree(patch).toString());
  }

  public static boolean isGenerated(Secret secret) {
    return secret.getMetadata().getLabels() != null
        && secret.getMetadata().getLabels().containsKey(Names.LABEL_GENERATED);
  }

  /**
   * @param content the value of the label, which says what the Secret holds
   */
  static Secret build(HasMetadata owner, String name, String content, Map<String, String> values) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(owner.getMetadata().getNamespace())
        .addToLabels(Names.LABEL_GENERATED, content)
        .withOwnerReferences(Owners.reference(owner))
        .endMetadata()
        .withData(SecretData.encode(values))
        .build();
  }
}
