package io.upm.cli.backup;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.InstalledKinds;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BackupCatalog;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.catalog.StoredSet;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that read a BackupStore's bucket. */
public final class StoreOptions {
  public static final String ENDPOINT_DESCRIPTION =
      "URL at which this machine reaches the object store. Default: the store's endpoint.";
  static final String DESCRIPTION =
      "BackupStore. Default: that of the set's spec.backup, or the only one in the namespace.";

  @Option(names = "--store", paramLabel = "NAME", description = DESCRIPTION)
  private @Nullable String store;

  @Option(names = "--endpoint", paramLabel = "URL", description = ENDPOINT_DESCRIPTION)
  private @Nullable String endpoint;

  /** Returns the selected store. See {@link #find(KubernetesClient, String, String, Optional)}. */
  BackupStore find(KubernetesClient client, String namespace, Optional<UnitSet> set) {
    return find(client, namespace, store, set);
  }

  /**
   * Returns the named store, or else that of the set, or else the only one in the namespace.
   *
   * @throws CliException if there is none, or several
   */
  public static BackupStore find(
      KubernetesClient client, String namespace, @Nullable String name, Optional<UnitSet> set) {
    if (!new InstalledKinds(client).all().containsKey("BackupStore")) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "this cluster has no CRD for BackupStores. Install or upgrade UPM, with its CRDs.");
    }
    List<BackupStore> stores =
        client.resources(BackupStore.class).inNamespace(namespace).list().getItems();
    Optional<String> wanted =
        Optional.ofNullable(name)
            .or(() -> set.map(one -> one.getSpec().backup()).map(SetBackupSpec::store));
    if (wanted.isPresent()) {
      return stores.stream()
          .filter(one -> one.getMetadata().getName().equals(wanted.get()))
          .findFirst()
          .orElseThrow(() -> ViewException.notFound("BackupStore", wanted.get(), namespace));
    }
    if (stores.isEmpty()) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "namespace \"%s\" has no BackupStore. Create one that names your bucket; its fields are in: kubectl explain backupstore.spec"
              .formatted(namespace));
    }
    List<BackupStore> current =
        stores.stream().filter(one -> one.getSpec().asOf() == null).toList();
    if (current.size() == 1) {
      return current.getFirst();
    }
    if (stores.size() > 1) {
      throw new CliException(
          ExitCodes.USAGE,
          "namespace \"%s\" has several BackupStores. Choose one with --store: %s"
              .formatted(
                  namespace,
                  stores.stream()
                      .map(one -> one.getMetadata().getName())
                      .collect(Collectors.joining(", "))));
    }
    return stores.getFirst();
  }

  /** Reads the backups of the sets that a {@linkplain BackupCatalog#read selector} matches. */
  List<StoredSet> read(
      KubernetesClient client, BackupStore from, String selector, PrintWriter progress) {
    BackupStoreSpec spec = from.getSpec();
    progress.println("reading " + spec.destination());
    spec.asOfWarning(Instant.now()).ifPresent(warning -> progress.println("Warning: " + warning));
    progress.flush();
    try (var bucket = open(client, from, endpoint)) {
      return new BackupCatalog(bucket, spec.keyPrefix(), progress).read(selector);
    }
  }

  /** Opens a store's bucket, at its own endpoint unless another one is given. */
  public static BucketReader open(
      KubernetesClient client, BackupStore store, @Nullable String endpoint) {
    BackupStoreSpec spec = store.effectiveSpec();
    String url = endpoint == null ? Objects.requireNonNullElse(spec.endpoint(), "") : endpoint;
    Map<String, String> secret = readSecret(client, store);
    return secret.getOrDefault("accessKey", "").isBlank()
        ? new BucketReader(
            spec, url, secret, new UserCredentials(store, endpoint, secret).findIdentity())
        : new BucketReader(spec, url, secret);
  }

  private static Map<String, String> readSecret(KubernetesClient client, BackupStore store) {
    String namespace = store.getMetadata().getNamespace();
    return store
        .getSpec()
        .secretName()
        .map(name -> {
          Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
          if (secret == null) {
            throw ViewException.notFound("Secret", name, namespace);
          }
          return BucketReader.keysIn(secret);
        })
        .orElse(Map.of());
  }

  /** Returns the UnitSet that a selector names, if it exists in this namespace. */
  static Optional<UnitSet> liveSet(KubernetesClient client, String namespace, String selector) {
    String name =
        selector.startsWith(namespace + "/")
            ? selector.substring(namespace.length() + 1)
            : selector;
    return name.matches("[-a-z0-9]+")
        ? Optional.ofNullable(
            client.resources(UnitSet.class).inNamespace(namespace).withName(name).get())
        : Optional.empty();
  }
}
