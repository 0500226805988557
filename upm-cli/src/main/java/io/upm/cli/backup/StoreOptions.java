package io.upm.cli.backup;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.view.InstalledKinds;
import io.upm.view.ViewException;
import io.upm.view.bucket.BackupCatalog;
import io.upm.view.bucket.BucketReader;
import io.upm.view.catalog.StoredSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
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
    return new BucketReader(spec, url, credentials(client, store));
  }

  /** A store without an access key relies on the Pods' role, so the user's own key is taken. */
  private static Map<String, String> credentials(KubernetesClient client, BackupStore store) {
    String namespace = store.getMetadata().getNamespace();
    var keys = new HashMap<String, String>();
    store
        .getSpec()
        .secretName()
        .ifPresent(name -> {
          Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
          if (secret == null) {
            throw ViewException.notFound("Secret", name, namespace);
          }
          keys.putAll(BucketReader.keysIn(secret));
        });
    BackupStoreSpec spec = store.getSpec();
    if (keys.getOrDefault("accessKey", "").isBlank()
        && (spec.usesAzure() || spec.metadataServer() != null)) {
      keys.put("accessToken", readAccessToken(store));
      return keys;
    }
    if (keys.getOrDefault("accessKey", "").isBlank()) {
      Map.of(
              "accessKey",
              "AWS_ACCESS_KEY_ID",
              "secretKey",
              "AWS_SECRET_ACCESS_KEY",
              "sessionToken",
              "AWS_SESSION_TOKEN")
          .forEach((key, variable) -> keys.put(key, System.getenv().getOrDefault(variable, "")));
    }
    if (keys.getOrDefault("accessKey", "").isBlank()) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("BackupStore %s has no Secret with an accessKey, and this tool can't use the Pods' role."
                  + " Set the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
              .formatted(store.getMetadata().getName()));
    }
    return keys;
  }

  private static String readAccessToken(BackupStore store) {
    try {
      return Files.readString(Path.of(System.getenv().getOrDefault("UPM_STORE_TOKEN_FILE", "")));
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          "BackupStore %s has no key, and this tool can't use the Pods' identity. Set UPM_STORE_TOKEN_FILE to a file with the output of: %s"
              .formatted(
                  store.getMetadata().getName(),
                  store.getSpec().usesAzure()
                      ? "az account get-access-token --resource https://storage.azure.com/ --query accessToken -o tsv"
                      : "gcloud auth print-access-token"));
    }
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
