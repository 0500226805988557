package io.upm.cli.hub;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.upm.cli.connect.PodProcess;
import io.upm.cli.support.ChartDeployment;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A temporary Pod with the hub's image and store, in which its data are copied. So that works while
 * the hub is down, and takes none of its memory. The Pod ends by itself when it is left behind.
 */
final class HubDataPod implements AutoCloseable {
  private static final String NAME = "upm-hub-data";
  private static final int CHUNK_BYTES = 1 << 16;

  /** Java's own warnings would otherwise get into a backup. */
  private static final List<String> PROGRAM =
      List.of(
          "/opt/java/bin/java", "-Xlog:disable", "-Xlog:all=warning:stderr", "@/opt/upm/hub.args");

  private final HubWorkload hub;
  private final Pod pod;
  private final PrintWriter messages;

  private HubDataPod(HubWorkload hub, Pod pod, PrintWriter messages) {
    this.hub = hub;
    this.pod = pod;
    this.messages = messages;
  }

  /** Starts a Pod with the store that the hub is set up for. */
  static HubDataPod start(HubWorkload hub, Duration timeout, PrintWriter messages) {
    if (!hub.usesMysql() && hub.sqliteClaim().isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the hub has no volume, so its data are lost with its Pod, and no other Pod can reach"
              + " them. To give it one, set the chart value hub.persistence.enabled to true");
    }
    return start(hub, specOf(hub), timeout, messages);
  }

  /** Starts a Pod with both the hub's MySQL and its previous SQLite volume. */
  static HubDataPod startWithClaim(
      HubWorkload hub, String claim, Duration timeout, PrintWriter messages) {
    PodSpec spec = specOf(hub);
    spec.getVolumes()
        .add(
            new VolumeBuilder()
                .withName("data")
                .withNewPersistentVolumeClaim(claim, /* readOnly= */ false)
                .build());
    spec.getContainers()
        .getFirst()
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName("data").withMountPath("/var/lib/upm-hub").build());
    return start(hub, spec, timeout, messages);
  }

  private static PodSpec specOf(HubWorkload hub) {
    PodSpec spec =
        new PodSpecBuilder(hub.podSpec())
            .withRestartPolicy("Never")
            .withAutomountServiceAccountToken(false)
            .withTerminationGracePeriodSeconds(1L)
            // SQLite's locks work only within one node.
            .withNodeName(nodeWithSqlite(hub).orElse(null))
            .build();
    if (spec.getAffinity() != null) {
      spec.getAffinity().setPodAntiAffinity(null);
    }
    // The folder must hold an uncompressed copy of the data.
    spec.getVolumes().stream()
        .filter(volume -> volume.getName().equals("tmp"))
        .forEach(volume -> volume.getEmptyDir().setSizeLimit(null));
    Container container = spec.getContainers().getFirst();
    container.setArgs(List.of("idle"));
    container.setPorts(List.of());
    container.setLifecycle(null);
    container.setStartupProbe(null);
    container.setLivenessProbe(null);
    container.setReadinessProbe(null);
    return spec;
  }

  private static Optional<String> nodeWithSqlite(HubWorkload hub) {
    return hub.podsOnSqlite().stream()
        .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
        .map(pod -> pod.getSpec().getNodeName())
        .findFirst();
  }

  private static HubDataPod start(
      HubWorkload hub, PodSpec spec, Duration timeout, PrintWriter messages) {
    var pods = hub.client().pods().inNamespace(hub.namespace());
    pods.withLabel(ChartDeployment.NAME_LABEL, NAME).list().getItems().stream()
        .filter(left -> List.of("Succeeded", "Failed").contains(phaseOf(left)))
        .forEach(left -> pods.resource(left).delete());
    Pod pod =
        pods.resource(
                new PodBuilder()
                    .withNewMetadata()
                    .withGenerateName(NAME + "-")
                    .addToLabels(ChartDeployment.NAME_LABEL, NAME)
                    .endMetadata()
                    .withSpec(spec)
                    .build())
            .create();
    var started = new HubDataPod(hub, pod, messages);
    if (!started.runsWithin(timeout)) {
      started.close();
      throw new CliException(
          ExitCodes.FAILURE,
          ("nothing was changed, because the Pod %2$s didn't start. To see why, run: kubectl -n"
                  + " %1$s events --for pod/%2$s")
              .formatted(hub.namespace(), pod.getMetadata().getName()));
    }
    return started;
  }

  private boolean runsWithin(Duration timeout) {
    try {
      Pod now =
          hub.client()
              .resource(pod)
              .waitUntilCondition(
                  seen -> seen == null || !phaseOf(seen).equals("Pending"),
                  timeout.toMillis(),
                  TimeUnit.MILLISECONDS);
      return now != null && phaseOf(now).equals("Running");
    } catch (KubernetesClientTimeoutException e) {
      return false;
    }
  }

  private static String phaseOf(Pod pod) {
    return Objects.requireNonNullElse(pod.getStatus().getPhase(), "Pending");
  }

  /** Runs one of the hub's commands, prints its messages, and returns whether it has succeeded. */
  boolean run(List<String> arguments, InputStream input, OutputStream output)
      throws IOException, InterruptedException {
    var place =
        new PodProcess.Place(hub.client(), hub.namespace(), pod.getMetadata().getName(), "hub");
    try (PodProcess process =
        PodProcess.start(
            "command",
            place,
            Stream.concat(PROGRAM.stream(), arguments.stream()).toList(),
            new PodProcess.Streams(output, new MessageStream(), /* terminal= */ false))) {
      for (byte[] chunk = input.readNBytes(CHUNK_BYTES);
          chunk.length > 0;
          chunk = input.readNBytes(CHUNK_BYTES)) {
        process.write(chunk);
      }
      process.closeInput();
      return process.awaitExit() == 0;
    }
  }

  private final class MessageStream extends OutputStream {
    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      messages.print(new String(bytes, offset, length, StandardCharsets.UTF_8));
      messages.flush();
    }
  }

  @Override
  public void close() {
    hub.client().resource(pod).delete();
  }
}
