package io.upm.operations;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.BackupStoreSpec;
import io.upm.api.Names;
import io.upm.api.ProvisionSpec;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the objects of one namespace, with the user's rights. */
public record NamespaceReader(KubernetesClient client, String namespace) {

  public <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
    // A name from another object's spec must not leave its segment of the request's path.
    return Optional.of(name)
        .filter(_ -> name.matches("[a-z0-9][-a-z0-9.]*"))
        .map(_ -> client.resources(type).inNamespace(namespace).withName(name).get());
  }

  /** Returns empty also if the user may not read this kind, or its CRD is missing. */
  public <T extends HasMetadata> Optional<T> findIfReadable(Class<T> type, String name) {
    return ifReadable(() -> find(type, name)).flatMap(found -> found);
  }

  public <T extends HasMetadata> T require(Class<T> type, String name) {
    return find(type, name)
        .orElseThrow(() -> ViewException.notFound(HasMetadata.getKind(type), name, namespace));
  }

  public <T extends HasMetadata> List<T> list(Class<T> type, Map<String, String> labels) {
    return client.resources(type).inNamespace(namespace).withLabels(labels).list().getItems();
  }

  /** Returns the Databases or DatabaseUsers that name a set, which need not exist. */
  public <T extends CustomResource<? extends ProvisionSpec, ?>> Stream<T> declaredFor(
      String set, Class<T> type) {
    return list(type, Map.of()).stream().filter(one -> one.getSpec().unitSet().equals(set));
  }

  /** Returns the names of a set's PVCs, including those of units that were scaled in. */
  public List<String> pvcsOf(String set) {
    return list(PersistentVolumeClaim.class, Map.of(Names.LABEL_SET, set)).stream()
        .map(pvc -> pvc.getMetadata().getName())
        .sorted()
        .toList();
  }

  /** Returns a store's encryption keys, by their names in its Secret. */
  public Map<String, String> encryptionKeys(BackupStoreSpec store) {
    return store.secretName().flatMap(name -> find(Secret.class, name)).stream()
        .flatMap(secret -> secret.getData().entrySet().stream())
        .filter(entry -> entry.getKey().startsWith(BackupStoreSpec.ENCRYPTION_KEY))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                entry ->
                    new String(Base64.getDecoder().decode(entry.getValue()), StandardCharsets.UTF_8)
                        .strip()));
  }

  /** Whether a store of this namespace can decrypt what another one writes now. */
  public boolean canDecrypt(BackupStoreSpec store, NamespaceReader there, BackupStoreSpec other) {
    return !other.encrypts()
        || encryptionKeys(store)
            .containsValue(there.encryptionKeys(other).get(BackupStoreSpec.ENCRYPTION_KEY));
  }

  /** Returns empty if the user lacks a right that only a check needs, or its CRD is missing. */
  public static <T> Optional<T> ifReadable(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
          && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
