package io.upm.cli.selftest;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.backup.BackupCommand;
import io.upm.cli.backup.CloneCommand;
import io.upm.cli.backup.RestoreCommand;
import io.upm.cli.change.CreateCommand;
import io.upm.cli.change.DeleteCommand;
import io.upm.cli.change.StartCommand;
import io.upm.cli.change.StopCommand;
import io.upm.cli.connect.UnitShell;
import io.upm.cli.support.ChangeSignal;
import io.upm.operations.DurationText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.operation.WaitMessages;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.CrashLog;
import io.upm.operations.status.StatusAssembly;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.snapshot.SnapshotSupport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A UnitSet that is named after its engine, and operated with the commands that users run. */
final class TestedUnitSet implements TestedDatabase {
  /**
   * The set to create.
   *
   * @param options options of {@code upm create}
   * @param fields fields of the spec for which that command has no option
   */
  record Desired(int units, List<String> options, Map<String, Object> fields) {}

  private static final int MAX_PROBLEMS = 3;

  private final KubernetesClient client;
  private final NestedCommands commands;
  private final Engine engine;
  private final Desired desired;
  private final ClusterReader reader;
  private final String namespace;
  private final String name;
  private final String restoredName;
  private final String cloneName;

  TestedUnitSet(KubernetesClient client, NestedCommands commands, Engine engine, Desired desired) {
    this.client = client;
    this.commands = commands;
    this.engine = engine;
    this.desired = desired;
    this.reader = new ClusterReader(client);
    this.namespace = commands.namespace();
    this.name = engine.descriptor().engine();
    this.restoredName = name + "-restored";
    this.cloneName = name + "-clone";
  }

  @Override
  public String create() throws InterruptedException {
    var arguments =
        new ArrayList<>(
            List.of(name, name, "--units=" + desired.units(), "--dry-run", "--output=json"));
    arguments.addAll(desired.options());
    GenericKubernetesResource set =
        Serialization.unmarshal(
            commands.run(new CreateCommand(), arguments.toArray(String[]::new)),
            GenericKubernetesResource.class);
    set.<Map<String, Object>>get("spec").putAll(desired.fields());
    client.resource(set).create();
    Snapshot ready = awaitReady();
    String image =
        EngineContainer.of(ready.units().getFirst()).orElseThrow().container().getImage();
    return "Version %s is ready, with the image %s."
        .formatted(StatusAssembly.assemble(ready).subject().version(), image);
  }

  private Snapshot awaitReady() throws InterruptedException {
    var messages = new WaitMessages(name);
    try (var changes = new ChangeSignal(client, namespace)) {
      while (true) {
        Snapshot snapshot = reader.read(namespace, name);
        if (SetChangeProgress.isDone(snapshot)) {
          return snapshot;
        }
        commands.steps().progress(messages.next(snapshot, Instant.now()));
        changes.await();
      }
    }
  }

  @Override
  public List<String> units() {
    return IntStream.range(0, desired.units())
        .mapToObj(ordinal -> Names.unit(name, ordinal))
        .toList();
  }

  @Override
  public Optional<String> primary() {
    return Optional.of(new TargetReader(client, namespace).find(name).source())
        .filter(unit -> !unit.isEmpty());
  }

  @Override
  public UnitShell.Reply execute(String unit, String statement) throws InterruptedException {
    return UnitShell.run(
        client, new TargetReader(client, namespace).find("unit/" + unit), engine, statement);
  }

  @Override
  public void stop(String unit) throws InterruptedException {
    commands.run(new StopCommand(), "unit/" + unit, "--wait=false");
  }

  @Override
  public void start(String unit) throws InterruptedException {
    // Another unit can take over before the shutdown has ended.
    commands.run(new StopCommand(), "unit/" + unit);
    commands.run(new StartCommand(), "unit/" + unit);
    awaitReady();
  }

  @Override
  public String backUp() throws InterruptedException {
    commands.run(new BackupCommand(), name, "--name=" + name);
    return Objects.requireNonNull(
        client
            .resources(Backup.class)
            .inNamespace(namespace)
            .withName(name)
            .require()
            .getStatus()
            .location());
  }

  @Override
  public String restore(String location, Optional<Instant> until) throws InterruptedException {
    var arguments =
        new ArrayList<>(
            List.of(restoredName, "--from=" + namespace + "/" + name, "--backup=" + location));
    if (until.isPresent()) {
      awaitLocalTime(until.get());
      arguments.add("--until=" + until.get());
    }
    commands.run(new RestoreCommand(), arguments.toArray(String[]::new));
    return Names.unit(restoredName, 0);
  }

  /** A restore to a time in this machine's future is refused. */
  private void awaitLocalTime(Instant time) throws InterruptedException {
    Duration ahead = Duration.between(Instant.now(), time);
    if (ahead.isPositive()) {
      commands
          .steps()
          .progress(
              "waiting: the server's clock is %s ahead of this machine's"
                  .formatted(DurationText.format(ahead)));
      Thread.sleep(ahead);
    }
  }

  @Override
  public Optional<String> snapshotObstacle() {
    return SnapshotSupport.read(
                new NamespaceReader(client, namespace),
                engine,
                Names.unit(name, 0),
                /* className= */ Optional.empty())
            instanceof SnapshotSupport.Missing(String reason)
        ? Optional.of("There are no snapshots, because %s.".formatted(reason))
        : Optional.empty();
  }

  @Override
  public String cloneFromSnapshot() throws InterruptedException {
    commands.run(new CloneCommand(), name, cloneName, "--via=snapshot");
    return Names.unit(cloneName, 0);
  }

  @Override
  public void delete() throws InterruptedException {
    for (String set : List.of(cloneName, restoredName, name)) {
      if (client.resources(UnitSet.class).inNamespace(namespace).withName(set).get() != null) {
        commands.run(new DeleteCommand(), set, "--delete-volumes", "--yes");
      }
    }
  }

  @Override
  public List<String> problems() {
    try {
      return Stream.of(restoredName, name)
          .map(set -> reader.read(namespace, set))
          .filter(Snapshot::found)
          .map(snapshot ->
              CrashLog.readingFrom(client)
                  .addTo(StatusAssembly.assemble(snapshot), snapshot.units()))
          .flatMap(status -> status.concerns().stream())
          .limit(MAX_PROBLEMS)
          .map(one -> WaitMessages.describe(one) + "\nHint: " + one.advice())
          .toList();
    } catch (KubernetesClientException | ViewException e) {
      return List.of("The status can't be read. " + StepFailure.describe(e));
    }
  }
}
