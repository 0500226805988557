package io.upm.cli.connect;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Unit;
import io.upm.api.VolumeNames;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import io.upm.operations.operation.Target;
import io.upm.runtime.engine.Engine;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ShellRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The engine's own client in the Pod of a target's serving unit. */
public final class UnitShell {
  /** What the user chose. See {@link ShellRequest}. */
  record Options(Optional<String> database, boolean terminal, List<String> arguments) {}

  /** The exit code of a client, and what it printed. */
  public record Reply(int exitCode, String output, String errors) {}

  private final Destination destination;
  private final Pod pod;
  private final InstanceDocument document;
  private final PodProcess.Place place;

  UnitShell(KubernetesClient client, Target target, Destination destination) {
    Unit unit = target.servingUnit();
    this.destination = destination;
    this.pod = target.pod(unit).orElseThrow();
    this.document = destination.document(unit);
    this.place =
        new PodProcess.Place(
            client,
            target.namespace(),
            pod.getMetadata().getName(),
            Destination.engine(unit).type());
  }

  /**
   * Does what {@code upm connect --command} does, and returns the output instead of printing it.
   */
  public static Reply run(KubernetesClient client, Target target, Engine engine, String command)
      throws InterruptedException {
    var output = new ByteArrayOutputStream();
    var errors = new ByteArrayOutputStream();
    try {
      int exitCode =
          new UnitShell(client, target, new Destination(client, target, Optional.empty()))
              .session(engine, new Options(Optional.empty(), /* terminal= */ false, List.of()))
              .run(inputOf(command), output, errors);
      return new Reply(
          exitCode,
          output.toString(StandardCharsets.UTF_8),
          errors.toString(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static InputStream inputOf(String command) {
    return new ByteArrayInputStream((command + "\n").getBytes(StandardCharsets.UTF_8));
  }

  String engineType() {
    return document.engine();
  }

  String podName() {
    return place.pod();
  }

  /** Asks the plugin for its client. The session doesn't need the plugin any more. */
  ShellSession session(Engine engine, Options options) {
    Path run = Path.of(VolumeNames.RUN_PATH);
    Instance instance =
        InstanceDocuments.toInstance(document, engine.descriptor().dataVolume().name(), run);
    Optional<String> administrator = engine.descriptor().account("admin").map(instance::user);
    var request =
        new ShellRequest(
            instance,
            engine.parameters(instance.version()).normalize(document.parameters()),
            destination.login(pod, document, administrator, options.database()),
            run.resolve("connect-" + UUID.randomUUID()),
            options.terminal(),
            options.arguments());
    return new ShellSession(
        place, request, engine.shell(request).orElseThrow(() -> noShell(engine)));
  }

  private static CliException noShell(Engine engine) {
    return new CliException(
        ExitCodes.FAILURE,
        "the plugin for %s has no shell. To use a client on this machine, add --port 0"
            .formatted(engine.descriptor().displayName()));
  }
}
