package io.upm.cli.selftest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.EngineResource;
import io.upm.api.EngineSpec;
import io.upm.cli.command.LocalPlugins;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.InstalledKinds;
import io.upm.operations.ViewException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds what the command line names, so that a mistake is reported before anything is created. */
record SelfTestPreflight(KubernetesClient client, String namespace, LocalPlugins plugins) {
  /** Returns the named engines, or else all that store data. */
  List<EngineSpec> engines(List<String> names) {
    SortedMap<String, EngineSpec> installed = installedEngines();
    if (!names.isEmpty()) {
      return names.stream()
          .map(name -> name.strip().toLowerCase(Locale.ROOT))
          .distinct()
          .map(name -> requireTestable(name, installed))
          .toList();
    }
    // An engine whose plugin isn't on this machine stays, so that the table shows it as skipped.
    List<EngineSpec> testable =
        installed.values().stream()
            .filter(engine -> engine.proxyFor() == null && hasSelfTest(engine.type()).orElse(true))
            .toList();
    if (testable.isEmpty()) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "this cluster has no engine with a self-test. To check its plugins, run: upm plugin list");
    }
    return testable;
  }

  private SortedMap<String, EngineSpec> installedEngines() {
    if (!new InstalledKinds(client).all().containsKey("Engine")) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "this cluster has no CRD for Engines. Install or upgrade UPM, with its CRDs.");
    }
    var engines = new TreeMap<String, EngineSpec>();
    client.resources(EngineResource.class).list().getItems().stream()
        .map(EngineResource::getSpec)
        .filter(engine -> engine.plugin().active())
        .forEach(engine -> engines.put(engine.type(), engine));
    return engines;
  }

  private EngineSpec requireTestable(String type, SortedMap<String, EngineSpec> installed) {
    EngineSpec engine = installed.get(type);
    if (engine == null) {
      throw notInCluster("engine", type, installed.keySet());
    }
    if (!hasSelfTest(type).orElseThrow(() -> plugins.notFound(type))) {
      throw new CliException(
          ExitCodes.USAGE,
          "the plugin for %s has no self-test. Omit ENGINE to test all engines that have one."
              .formatted(type));
    }
    return engine;
  }

  private Optional<Boolean> hasSelfTest(String type) {
    return plugins.ask(type, engine -> engine.selfTest().isPresent());
  }

  void requireStorageClass(String name) {
    try {
      List<String> classes =
          client.storage().v1().storageClasses().list().getItems().stream()
              .map(one -> one.getMetadata().getName())
              .toList();
      if (!classes.contains(name)) {
        throw notInCluster("storage class", name, classes);
      }
    } catch (KubernetesClientException e) {
      // Using a storage class needs no right to list them.
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
    }
  }

  /** Returns the Secrets and the BackupStore that the temporary namespace needs. */
  List<HasMetadata> objectsToCopy(List<String> pullSecrets, Optional<BackupStore> store) {
    var secrets = new TreeSet<>(pullSecrets);
    store.flatMap(one -> one.getSpec().secretName()).ifPresent(secrets::add);
    var objects = new ArrayList<HasMetadata>();
    for (String name : secrets) {
      objects.add(
          Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
              .orElseThrow(() -> ViewException.notFound("Secret", name, namespace)));
    }
    store.map(SelfTestPreflight::asNewStore).ifPresent(objects::add);
    return objects;
  }

  /** A new store must state its encryption, which an older one may omit. */
  private static BackupStore asNewStore(BackupStore original) {
    BackupStoreSpec spec = original.getSpec();
    var copy = new BackupStore();
    copy.setMetadata(original.getMetadata());
    copy.setSpec(
        spec.withProtection(
            Objects.requireNonNullElse(spec.encryption(), "none"), spec.requireAuthentication()));
    return copy;
  }

  private static CliException notInCluster(String noun, String name, Collection<String> existing) {
    return new CliException(
        ExitCodes.NOT_FOUND,
        "this cluster has no %s \"%s\". It has: %s"
            .formatted(noun, name, existing.isEmpty() ? "none" : String.join(", ", existing)));
  }
}
