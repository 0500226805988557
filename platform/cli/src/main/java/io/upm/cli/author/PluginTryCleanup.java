package io.upm.cli.author;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Names;
import io.upm.api.Plugin;
import io.upm.api.Unit;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Deletes what {@code upm plugin try} created, starting with the databases and their volumes. */
final class PluginTryCleanup {
  private final KubernetesClient client;
  private final PrintWriter out;
  private final long timeoutMillis;
  private final Set<String> crdNames;

  /**
   * @param crdNames the names of the project's topology CRDs
   */
  PluginTryCleanup(
      KubernetesClient client, Set<String> crdNames, PrintWriter out, Duration timeout) {
    this.client = client;
    this.crdNames = Set.copyOf(crdNames);
    this.out = out;
    this.timeoutMillis = timeout.toMillis();
  }

  /**
   * Deletes the objects that {@link PluginTryObjects#check} accepted. Objects that are missing or
   * that someone else created are skipped.
   */
  void run(PluginExample example) {
    var objects = new PluginTryObjects(client);
    Optional<Plugin> plugin = objects.plugin(example);
    List<GenericKubernetesResource> created = objects.createdObjects(example);
    if (plugin.isEmpty() && created.isEmpty()) {
      out.println("there is nothing to clean up");
    }
    created.forEach(this::delete);
    plugin.ifPresent(this::remove);
    out.flush();
  }

  private void delete(GenericKubernetesResource object) {
    boolean set = object.getKind().equals("UnitSet");
    var resource = client.resource(object);
    resource.delete();
    resource.waitUntilCondition(gone -> gone == null, timeoutMillis, TimeUnit.MILLISECONDS);
    if (set) {
      String name = object.getMetadata().getName();
      client
          .resources(Unit.class)
          .inNamespace(object.getMetadata().getNamespace())
          .withLabel(Names.LABEL_SET, name)
          .informOnCondition(List::isEmpty)
          .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
          .join();
      // PVCs normally outlive their set, but these only hold test data.
      client
          .persistentVolumeClaims()
          .inNamespace(object.getMetadata().getNamespace())
          .withLabel(Names.LABEL_SET, name)
          .delete();
    }
    out.printf(
        "deleted %s %s%s%n",
        object.getKind(), object.getMetadata().getName(), set ? ", with its volumes" : "");
    out.flush();
  }

  private void remove(Plugin plugin) {
    var resource = client.resource(plugin);
    resource.delete();
    resource.waitUntilCondition(gone -> gone == null, timeoutMillis, TimeUnit.MILLISECONDS);
    out.printf("removed plugin %s%n", plugin.getMetadata().getName());
    Instant since = Instant.parse(plugin.getMetadata().getCreationTimestamp());
    client.apiextensions().v1().customResourceDefinitions().list().getItems().stream()
        .filter(crd -> crdNames.contains(crd.getMetadata().getName()))
        .filter(crd -> wasCreatedSince(crd, since))
        .filter(this::isUnused)
        .forEach(crd -> {
          client.resource(crd).delete();
          out.printf("deleted the CRD of %s%n", crd.getSpec().getNames().getKind());
        });
  }

  /** A CRD that is older than the plugin belongs to another plugin with the same kind. */
  private static boolean wasCreatedSince(CustomResourceDefinition crd, Instant since) {
    return !Instant.parse(crd.getMetadata().getCreationTimestamp()).isBefore(since);
  }

  private boolean isUnused(CustomResourceDefinition crd) {
    var spec = crd.getSpec();
    var kind =
        new ResourceDefinitionContext.Builder()
            .withGroup(spec.getGroup())
            .withVersion(spec.getVersions().getFirst().getName())
            .withKind(spec.getNames().getKind())
            .withPlural(spec.getNames().getPlural())
            .withNamespaced(true)
            .build();
    return client.genericKubernetesResources(kind).inAnyNamespace().list().getItems().isEmpty();
  }
}
