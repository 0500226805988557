package io.upm.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.VersionSkewModule;
import io.upm.cli.command.VersionCommand;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.Style;
import io.upm.operations.InstalledKinds;
import io.upm.operations.Snapshot;
import io.upm.operations.plan.Redaction;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.StatusAssembly;
import io.upm.operations.status.UnitLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the content of a support report. Anything that can't be read is skipped and recorded.
 */
final class ReportCollector {
  private static final int AGENT_PORT = 2215;
  private static final int RUNTIME_PORT = 8080;
  private static final KubernetesSerialization WITH_UNKNOWN_FIELDS =
      VersionSkewModule.serialization();

  private final KubernetesClient client;
  private final int tail;
  private final List<String> skipped = new ArrayList<>();

  ReportCollector(KubernetesClient client, int tail) {
    this.client = client;
    this.tail = tail;
  }

  /** Returns one line for each item that couldn't be read. */
  List<String> skipped() {
    return List.copyOf(skipped);
  }

  /**
   * Returns the values of all Secrets in these namespaces. They are only used to redact logs and
   * objects.
   */
  List<String> secretValues(List<String> namespaces) {
    var values = new ArrayList<String>();
    for (String namespace : namespaces) {
      readOrSkip(
              "values of Secrets in " + namespace,
              () -> client.secrets().inNamespace(namespace).list().getItems())
          .forEach(secret -> values.addAll(values(secret)));
    }
    return values;
  }

  void collectNamespace(ReportZip zip, String namespace) throws IOException {
    String folder = "namespaces/" + namespace + "/";
    for (ResourceDefinitionContext kind : new InstalledKinds(client).all().values()) {
      if (kind.isNamespaceScoped()) {
        collectObjects(
            zip,
            folder + kind.getPlural(),
            () -> client.genericKubernetesResources(kind).inNamespace(namespace).list().getItems());
      }
    }
    collectObjects(
        zip, folder + "pods", () -> client.pods().inNamespace(namespace).list().getItems());
    collectObjects(
        zip, folder + "services", () -> client.services().inNamespace(namespace).list().getItems());
    collectObjects(
        zip,
        folder + "endpointslices",
        () -> client.discovery().v1().endpointSlices().inNamespace(namespace).list().getItems());
    collectObjects(
        zip,
        folder + "persistentvolumeclaims",
        () -> client.persistentVolumeClaims().inNamespace(namespace).list().getItems());
    collectObjects(
        zip,
        folder + "configmaps",
        () ->
            client
                .configMaps()
                .inNamespace(namespace)
                .withLabel(Names.LABEL_UNIT)
                .list()
                .getItems());
    collectObjects(
        zip, folder + "secrets", () -> client.secrets().inNamespace(namespace).list().getItems());
    collectEvents(zip, namespace, folder);
    collectStatuses(zip, namespace, folder);
    collectLogsAndMetrics(zip, folder, unitPods(namespace), AGENT_PORT);
  }

  void collectCluster(ReportZip zip) throws IOException {
    collectObjects(zip, "cluster/nodes", () -> client.nodes().list().getItems());
    collectObjects(
        zip,
        "cluster/storageclasses",
        () -> client.storage().v1().storageClasses().list().getItems());
    collectObjects(
        zip,
        "cluster/webhooks",
        () ->
            client
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withLabel(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
                .list()
                .getItems());
    zip.put("versions.txt", versions());
  }

  /** Collects the runtime's Pods, logs, metrics and events, from any namespace. */
  void collectRuntime(ReportZip zip) throws IOException {
    List<Pod> pods =
        readOrSkip(
            "the runtime's Pods",
            () ->
                client
                    .pods()
                    .inAnyNamespace()
                    .withLabel(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
                    .list()
                    .getItems());
    collectObjects(zip, "runtime/pods", () -> pods);
    collectLogsAndMetrics(zip, "runtime/", pods, RUNTIME_PORT);
    List<String> namespaces =
        pods.stream().map(pod -> pod.getMetadata().getNamespace()).distinct().toList();
    for (String namespace : namespaces) {
      collectEvents(zip, namespace, "runtime/");
    }
  }

  private String versions() {
    Stream<String> lines =
        Stream.concat(
            Stream.of("upm " + VersionCommand.toolVersion()),
            readOrSkip("versions", () -> VersionCommand.lines(client)).stream());
    return lines.collect(Collectors.joining("\n", "", "\n"));
  }

  private List<Pod> unitPods(String namespace) {
    return readOrSkip(
        "Pods in " + namespace,
        () -> client.pods().inNamespace(namespace).withLabel(Names.LABEL_UNIT).list().getItems());
  }

  private void collectStatuses(ReportZip zip, String namespace, String folder) throws IOException {
    List<UnitSet> sets =
        readOrSkip(
            "UnitSets in " + namespace,
            () -> client.resources(UnitSet.class).inNamespace(namespace).list().getItems());
    for (UnitSet set : sets) {
      String name = set.getMetadata().getName();
      Snapshot snapshot = new ClusterReader(client).read(namespace, name);
      if (snapshot.found()) {
        zip.put(
            folder + "status/" + name + ".txt",
            StatusText.render(
                StatusAssembly.assemble(snapshot),
                new StatusText.Options(true, Style.PLAIN, Instant.now())));
      }
    }
  }

  private void collectLogsAndMetrics(ReportZip zip, String folder, List<Pod> pods, int metricsPort)
      throws IOException {
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      List<Container> containers =
          Stream.concat(
                  pod.getSpec().getInitContainers().stream(),
                  pod.getSpec().getContainers().stream())
              .toList();
      for (Container container : containers) {
        String path = folder + "logs/" + name + "/" + container.getName();
        collectLog(zip, path + ".log", pod, container.getName(), false);
        if (restarts(pod, container.getName()) > 0) {
          collectLog(zip, path + ".previous.log", pod, container.getName(), true);
        }
      }
      String metrics =
          "/api/v1/namespaces/%s/pods/%s:%d/proxy/metrics"
              .formatted(pod.getMetadata().getNamespace(), name, metricsPort);
      readOrSkip("metrics of " + name, () -> List.of(raw(metrics)))
          .forEach(text -> putUnchecked(zip, folder + "metrics/" + name + ".txt", text));
    }
  }

  private static void putUnchecked(ReportZip zip, String path, String text) {
    try {
      zip.put(path, text);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private String raw(String path) {
    String text = client.raw(path);
    return text == null ? "" : text;
  }

  private void collectLog(ReportZip zip, String path, Pod pod, String container, boolean previous)
      throws IOException {
    var lines =
        readOrSkip(
            "log of %s/%s".formatted(pod.getMetadata().getName(), container),
            () -> {
              var log =
                  client
                      .pods()
                      .inNamespace(pod.getMetadata().getNamespace())
                      .withName(pod.getMetadata().getName())
                      .inContainer(container);
              String text =
                  previous
                      ? log.terminated().tailingLines(tail).getLog()
                      : log.tailingLines(tail).getLog();
              return List.of(text == null ? "" : text);
            });
    boolean isUnit =
        pod.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> owner.getKind().equals("Unit"));
    for (String text : lines) {
      zip.put(path, isUnit ? UnitLog.withoutValues(text) : text);
    }
  }

  private static int restarts(Pod pod, String container) {
    return pod.getStatus() == null
        ? 0
        : Stream.concat(
                pod.getStatus().getInitContainerStatuses().stream(),
                pod.getStatus().getContainerStatuses().stream())
            .filter(status -> status.getName().equals(container))
            .mapToInt(status -> status.getRestartCount())
            .sum();
  }

  private void collectEvents(ReportZip zip, String namespace, String folder) throws IOException {
    List<Event> events =
        readOrSkip(
            "events in " + namespace,
            () -> client.v1().events().inNamespace(namespace).list().getItems());
    String text =
        events.stream()
            .sorted(Comparator.comparing(ReportCollector::timestamp))
            .map(ReportCollector::line)
            .collect(Collectors.joining());
    zip.put(folder + "events.txt", text);
  }

  private static String timestamp(Event event) {
    if (event.getLastTimestamp() != null) {
      return event.getLastTimestamp();
    }
    return event.getEventTime() == null
        ? event.getMetadata().getCreationTimestamp()
        : event.getEventTime().getTime();
  }

  private static String line(Event event) {
    return "%s %s %s %s/%s: %s%n"
        .formatted(
            timestamp(event),
            event.getType(),
            event.getReason(),
            event.getInvolvedObject().getKind(),
            event.getInvolvedObject().getName(),
            event.getMessage());
  }

  private <T extends HasMetadata> void collectObjects(
      ReportZip zip, String path, Supplier<List<T>> objects) throws IOException {
    List<T> found = readOrSkip(path, objects);
    if (!found.isEmpty()) {
      zip.putRedacted(path + ".yaml", yaml(zip.redaction(), found));
    }
  }

  static String yaml(Redaction redaction, List<? extends HasMetadata> objects) {
    var text = new StringBuilder();
    for (HasMetadata object : objects) {
      text.append(
          Serialization.asYaml(
              redaction.object(WITH_UNKNOWN_FIELDS.convertValue(object, JsonNode.class))));
    }
    return text.toString();
  }

  private static List<String> values(Secret secret) {
    if (secret.getData() == null) {
      return List.of();
    }
    return secret.getData().entrySet().stream()
        .filter(entry -> !entry.getKey().endsWith(".crt"))
        .map(entry ->
            new String(Base64.getDecoder().decode(entry.getValue()), StandardCharsets.UTF_8))
        .toList();
  }

  private <T> List<T> readOrSkip(String what, Supplier<List<T>> reading) {
    try {
      return reading.get();
    } catch (KubernetesClientException e) {
      String reason =
          e.getStatus() == null || e.getStatus().getMessage() == null
              ? String.valueOf(e.getMessage())
              : e.getStatus().getMessage();
      skipped.add(what + ": " + reason);
      return List.of();
    }
  }
}
