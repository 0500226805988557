package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Names;
import io.upm.testkit.DataSafety;
import java.io.ByteArrayOutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A namespace in the cluster under test, accessed through the API server as a user would. */
public final class Cluster implements AutoCloseable {
  /** The timeout of a wait. It is long because the node shares two cores with its databases. */
  public static final Duration PATIENCE = Duration.ofMinutes(4);

  /** The timeout for an object or address that the runtime or Kubernetes is about to create. */
  private static final Duration MOMENT = Duration.ofSeconds(30);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

  private static final String GROUP = "upm.syntropycloud.io";
  private static final int MOST_CONFLICTS = 10;

  /** Namespaces that are still terminating while the next test runs. */
  private static final Set<String> LEAVING = new HashSet<>();

  static {
    // Reading a field that an object doesn't have yet throws, so waits retry on exceptions.
    Awaitility.ignoreExceptionsByDefault();
  }

  public final KubernetesClient client;
  public final String namespace;

  private Cluster(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /** Creates the namespace, after deleting one that an interrupted run has left. */
  public static Cluster inNamespace(String namespace) {
    return inNamespace(
        Objects.requireNonNull(
            System.getenv("UPM_KUBECONFIG"), "UPM_KUBECONFIG names the kubeconfig of the node"),
        namespace);
  }

  /** Creates the namespace in the cluster of the given kubeconfig. */
  public static Cluster inNamespace(String kubeconfig, String namespace) {
    var client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(Path.of(kubeconfig).toFile()))
            .build();
    var cluster = new Cluster(client, namespace);
    cluster.deleteNamespace();
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    return cluster;
  }

  /** Annotates the namespace with a UID range for its Pods, as OpenShift does. */
  public void giveUser(String id) {
    String range = "openshift.io/sa.scc.uid-range=%s/10000".formatted(id);
    Advised.shell("kubectl annotate namespace %s %s".formatted(namespace, range), "");
  }

  /** Applies manifests the way {@code kubectl apply --server-side} does, with strict validation. */
  public void apply(String yaml) {
    apply(client, yaml);
  }

  /**
   * Like {@link #apply}, but without retries. The API server rejects some mistakes with a status
   * code that the client would retry for a long time.
   */
  public void applyOnce(String yaml) {
    var once =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestRetryBackoffLimit(0)
            .build();
    apply(client.newClient(once).adapt(KubernetesClient.class), yaml);
  }

  private void apply(KubernetesClient client, String yaml) {
    for (HasMetadata object : client.load(stream(yaml)).items()) {
      client
          .resource(object)
          .inNamespace(namespace)
          .fieldValidation(FieldValidateable.Validation.STRICT)
          .fieldManager("acceptance")
          .forceConflicts()
          .serverSideApply();
    }
  }

  public Optional<GenericKubernetesResource> find(String kind, String name) {
    return Optional.ofNullable(
        client
            .genericKubernetesResources(context(kind))
            .inNamespace(namespace)
            .withName(name)
            .get());
  }

  /** Changes the spec of an object, as {@code kubectl edit} does. */
  @SuppressWarnings("unchecked")
  public void edit(String kind, String name, Consumer<Map<String, Object>> change) {
    change(
        kind,
        name,
        object ->
            change.accept((Map<String, Object>) object.getAdditionalProperties().get("spec")));
  }

  public void annotate(String kind, String name, String key, String value) {
    change(kind, name, object -> object.getMetadata().getAnnotations().put(key, value));
  }

  /** Edits an object, and retries on a conflict with the runtime's own updates. */
  private void change(String kind, String name, Consumer<GenericKubernetesResource> change) {
    var resource =
        client.genericKubernetesResources(context(kind)).inNamespace(namespace).withName(name);
    for (int attempt = 1; ; attempt++) {
      try {
        resource.edit(object -> {
          change.accept(object);
          return object;
        });
        return;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == MOST_CONFLICTS) {
          throw e;
        }
      }
    }
  }

  public List<GenericKubernetesResource> list(String kind) {
    return client
        .genericKubernetesResources(context(kind))
        .inNamespace(namespace)
        .list()
        .getItems();
  }

  /** Calls the listener for each existing object of a kind, and for each later event. */
  Watch watch(String kind, Consumer<GenericKubernetesResource> listener) {
    return client
        .genericKubernetesResources(context(kind))
        .inNamespace(namespace)
        .watch(
            new Watcher<>() {
              @Override
              public void eventReceived(Action action, GenericKubernetesResource object) {
                listener.accept(object);
              }

              @Override
              public void onClose(WatcherException cause) {
                // A test that still waits for an event will time out.
              }
            });
  }

  public void delete(String kind, String name) {
    client.genericKubernetesResources(context(kind)).inNamespace(namespace).withName(name).delete();
  }

  public Optional<Pod> pod(String name) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(name).get());
  }

  /** Waits until the Pod has an IP address, and returns it {@linkplain #asHost as a host}. */
  public String podAddress(String name) {
    return asHost(
        Awaitility.await("an address of Pod " + name)
            .atMost(MOMENT)
            .until(
                () -> pod(name).map(pod -> pod.getStatus().getPodIP()).orElse(null),
                Objects::nonNull));
  }

  /** Puts an IPv6 address into brackets, with which it works in URLs and in sockets. */
  public static String asHost(String address) {
    return address.contains(":") ? "[" + address + "]" : address;
  }

  public String nodeOf(String pod) {
    return pod(pod).orElseThrow(() -> new AssertionError("no Pod " + pod)).getSpec().getNodeName();
  }

  /** Returns the runtime Pod that holds the leader lease, or empty if that Pod is gone. */
  Optional<Pod> leader() {
    String leader =
        client
            .leases()
            .inNamespace("upm-system")
            .withName("upm-runtime")
            .require()
            .getSpec()
            .getHolderIdentity();
    return client.pods().inNamespace("upm-system").list().getItems().stream()
        .filter(pod -> leader.contains(pod.getMetadata().getName()))
        .findFirst();
  }

  public String nodeOfTheLeader() {
    return leader()
        .orElseThrow(() -> new AssertionError("no runtime leads"))
        .getSpec()
        .getNodeName();
  }

  /** Waits until no node is tainted. A node that has just come back may still have a taint. */
  public void awaitAllNodes() {
    await(
        "all nodes take Pods",
        () ->
            client.nodes().list().getItems().stream()
                .allMatch(node -> node.getSpec().getTaints().isEmpty()));
  }

  public int restarts(String pod) {
    return pod(pod).orElseThrow().getStatus().getContainerStatuses().stream()
        .mapToInt(status -> status.getRestartCount())
        .sum();
  }

  /** Waits until the Service exists, and returns it. */
  public Service service(String name) {
    return Awaitility.await("Service " + name)
        .atMost(MOMENT)
        .until(client.services().inNamespace(namespace).withName(name)::get, Objects::nonNull);
  }

  /** Runs a command in a container like {@code kubectl exec}, and returns stdout and stderr. */
  public String exec(String pod, String container, String... command) {
    return run(pod, container, command).output();
  }

  /** Fails if the command fails, so that its error can't pass a check that something is absent. */
  public String execOrFail(String pod, String container, String... command) {
    ExecResult result = run(pod, container, command);
    if (result.exitCode() != 0) {
      throw new AssertionError("%s failed in %s: %s".formatted(List.of(command), pod, result));
    }
    return result.output();
  }

  private record ExecResult(int exitCode, String output) {}

  private ExecResult run(String pod, String container, String... command) {
    var output = new ByteArrayOutputStream();
    int exitCode;
    try (var watch =
        client
            .pods()
            .inNamespace(namespace)
            .withName(pod)
            .inContainer(container)
            .writingOutput(output)
            .writingError(output)
            .exec(command)) {
      // There is no exit code if the container ends first.
      exitCode = Objects.requireNonNullElse(watch.exitCode().get(60, TimeUnit.SECONDS), -1);
    } catch (Exception e) {
      throw new AssertionError("exec in " + pod, e);
    }
    return new ExecResult(exitCode, output.toString(StandardCharsets.UTF_8));
  }

  /** Returns the names in a container's directory, and fails if it can't be listed. */
  public String listDirectory(String pod, String container, String directory) {
    return execOrFail(pod, container, "ls", "-a", directory);
  }

  /** Deletes the data PVCs of all these units, and then their Pods. */
  public void loseVolumes(String... units) {
    for (String unit : units) {
      client.persistentVolumeClaims().inNamespace(namespace).withName(unit + "-data").delete();
    }
    for (String unit : units) {
      client.pods().inNamespace(namespace).withName(unit).delete();
    }
  }

  /** Sends SIGKILL to every process of that name in the container. */
  public void kill(String pod, String container, String process) {
    signal("KILL", pod, container, process);
  }

  public void signal(String signal, String pod, String container, String process) {
    exec(pod, container, "/bin/sh", "-c", "kill -" + signal + " $(pidof " + process + ")");
  }

  public String pidOf(String pod, String container, String process) {
    return exec(pod, container, "/bin/sh", "-c", "pidof " + process).strip();
  }

  public void awaitReady(String set, int units) {
    await(set + " Ready with " + units + " units", () -> isReady(set, units));
  }

  public boolean isReady(String set, int units) {
    return find("UnitSet", set)
        .filter(found -> "True".equals(condition(found, "Ready", "status")))
        .filter(found -> observed(found))
        .filter(found -> Integer.valueOf(units).equals(at(found, "status", "readyUnits")))
        .isPresent();
  }

  public void await(String what, BooleanSupplier condition) {
    await(what, BETWEEN_LOOKS, condition);
  }

  public void await(String what, Duration between, BooleanSupplier condition) {
    try {
      Awaitility.await(what)
          .atMost(PATIENCE)
          .pollDelay(BETWEEN_LOOKS)
          .pollInterval(between)
          .ignoreExceptionsInstanceOf(KubernetesClientException.class)
          .until(condition::getAsBoolean);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + Scene.of(this), e);
    }
  }

  /**
   * Waits for acknowledged writes to appear. A timeout may mean that they are lost, so it fails
   * with a {@code DataSafetyError}, which the test runner never retries.
   */
  public void awaitData(String expectation, BooleanSupplier condition) {
    DataSafety.verify(expectation, () -> await(expectation, condition));
  }

  /** Whether the condition of that type is True. */
  public boolean is(String kind, String name, String type) {
    return "True".equals(condition(find(kind, name).orElseThrow(), type, "status"));
  }

  /** A field of one of an object's conditions, or empty when it has no such condition. */
  public static String condition(GenericKubernetesResource object, String type, String field) {
    if (at(object, "status", "conditions") instanceof List<?> conditions) {
      for (Object condition : conditions) {
        if (condition instanceof Map<?, ?> map && type.equals(map.get("type"))) {
          return String.valueOf(map.get(field));
        }
      }
    }
    return "";
  }

  public static String conditions(GenericKubernetesResource object) {
    return String.valueOf(Objects.requireNonNullElse(at(object, "status", "conditions"), "none"));
  }

  public static boolean observed(GenericKubernetesResource object) {
    return at(object, "status", "observedGeneration") instanceof Number generation
        && generation.longValue() == object.getMetadata().getGeneration();
  }

  /** Returns the value at a path in the object, or null if there is none. */
  public static Object at(GenericKubernetesResource object, String... path) {
    Object value = object.getAdditionalProperties();
    for (String key : path) {
      value = value instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return value;
  }

  /** Deletes the namespace without waiting. The next call to this method checks that it is gone. */
  @Override
  public void close() {
    startDeletion();
    LEAVING.removeIf(this::awaitGone);
    LEAVING.add(namespace);
    client.close();
  }

  /**
   * Closes a namespace that has had only dry runs. It is empty, so nothing can block its deletion,
   * and nobody waits the 15 s that Kubernetes takes for that.
   */
  public void closeAfterDryRuns() {
    client.namespaces().withName(namespace).delete();
    client.close();
  }

  /** Deletes the namespace, if it exists, with any encryption keys that nobody has saved. */
  public void startDeletion() {
    var resource = client.namespaces().withName(namespace);
    try {
      resource.patch(
          PatchContext.of(PatchType.JSON_MERGE),
          "{\"metadata\":{\"annotations\":{\"upm.io/allow-data-loss\":\"true\"}}}");
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
    resource.delete();
  }

  private void deleteNamespace() {
    startDeletion();
    awaitGone(namespace);
  }

  private boolean awaitGone(String name) {
    awaitGone("namespace " + name, () -> client.namespaces().withName(name).get() == null);
    return true;
  }

  private static void awaitGone(String what, BooleanSupplier condition) {
    Awaitility.await(what + " gone")
        .atMost(PATIENCE)
        .pollInterval(BETWEEN_LOOKS)
        .until(condition::getAsBoolean);
  }

  /** Returns the definition of a cluster-scoped kind. */
  public static ResourceDefinitionContext cluster(String kind) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(GROUP)
        .withVersion("v1alpha1")
        .withKind(kind)
        .withPlural(kind.toLowerCase(java.util.Locale.ROOT) + "s")
        .withNamespaced(false)
        .build();
  }

  private static ResourceDefinitionContext context(String kind) {
    String version = kind.startsWith("Unit") ? "v1alpha2" : "v1alpha1";
    return new ResourceDefinitionContext.Builder()
        .withGroup(kind.equals("Upgrade") ? Names.PLATFORM_GROUP : GROUP)
        .withVersion(version)
        .withKind(kind)
        .withPlural(kind.toLowerCase(java.util.Locale.ROOT) + "s")
        .withNamespaced(true)
        .build();
  }

  private static java.io.InputStream stream(String yaml) {
    return new java.io.ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8));
  }
}
