package io.upm.cli.importing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.Fields;
import io.upm.records.capability.ImportCodec;
import io.upm.records.capability.ImportCodec.Step;
import io.upm.spi.capability.ImportCapability.Findings;
import io.upm.spi.capability.ImportStatus.State;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps of {@code upm import} for one UnitSet. The plugin decides what is safe. */
record ImportWorkflow(
    KubernetesClient client, UnitSet set, ImportCalls calls, ObjectNode options, PrintWriter out) {
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(2);

  /** Returns the Secret of the set's running import. */
  Optional<Secret> findSecret() {
    return Optional.ofNullable(
        client
            .secrets()
            .inNamespace(set.getMetadata().getNamespace())
            .withName(ImportSecret.name(set))
            .get());
  }

  /** Prints the findings, and returns whether the import can start. */
  boolean check(Map<String, String> source) throws InterruptedException {
    String name = ImportSecret.name(set) + "-check-" + source.get(ImportSecret.ID);
    Secret secret = client.resource(ImportSecret.build(set, name, source)).create();
    // Ctrl-C must not leave the password behind.
    var cleanup = new Thread(() -> client.resource(secret).delete());
    Runtime.getRuntime().addShutdownHook(cleanup);
    try {
      return printFindings(calls.run(Step.CHECK, secret, options));
    } finally {
      Runtime.getRuntime().removeShutdownHook(cleanup);
      client.resource(secret).delete();
    }
  }

  /** Returns whether nothing prevents the import. */
  boolean printFindings(GrpcCallStatus result) {
    Findings findings = ImportCodec.decodeFindings(Fields.text(result.message()), result.values());
    print(findings.summary());
    printList("Not imported", findings.omissions());
    printList("Fix first", findings.blockers());
    return findings.blockers().isEmpty();
  }

  int start(Map<String, String> source) throws InterruptedException {
    Secret secret =
        client.resource(ImportSecret.build(set, ImportSecret.name(set), source)).create();
    try {
      calls.run(Step.START, secret, options);
    } catch (CliException e) {
      throw new CliException(
          e.exitCode(),
          "%s%nTo discard this import, run: %s"
              .formatted(e.getMessage(), calls.command("--abort")));
    }
    reapplyDeclarations();
    return follow(secret);
  }

  /** Shows the progress until the copy is done, and then the lag. */
  int follow(Secret secret) throws InterruptedException {
    for (GrpcCall call : calls.unfinished(secret)) {
      if (call.getSpec().action().equals(Step.START.action())) {
        calls.await(call);
        reapplyDeclarations();
      }
    }
    String printed = "";
    while (true) {
      GrpcCallStatus status = calls.run(Step.STATUS, secret, options);
      String message = Fields.text(status.message());
      if (!message.equals(printed)) {
        print(message);
        printed = message;
      }
      State state = ImportCodec.decodeState(status.values()).orElse(State.BROKEN);
      if (state == State.ABSENT && calls.successfulCutover(secret).isPresent()) {
        return printNextStep(State.COMPLETE);
      }
      if (state != State.COPYING
          || calls.remaining().compareTo(STATUS_INTERVAL.multipliedBy(2)) < 0) {
        return printNextStep(state);
      }
      Thread.sleep(STATUS_INTERVAL);
    }
  }

  private int printNextStep(State state) {
    print(
        switch (state) {
          case FOLLOWING -> "To move the writes to the UnitSet, run: " + calls.command("--cutover");
          case COMPLETE -> "To finish the cleanup, run: " + calls.command("--cutover");
          case COPYING, STALLED -> "To check again, run: " + calls.command("");
          case ABSENT, BROKEN -> "To discard the import, run: " + calls.command("--abort");
        });
    return state == State.FOLLOWING || state == State.COMPLETE ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  void compare(Secret secret) throws InterruptedException {
    print(Fields.text(calls.run(Step.COMPARE, secret, options).message()));
  }

  void cutOver(Secret secret) throws InterruptedException {
    GrpcCallStatus result;
    try {
      result = calls.run(Step.CUTOVER, secret, options);
    } catch (CliException e) {
      // An interrupted command's cutover continues, and then the unit has no import any more.
      result = calls.successfulCutover(secret).orElseThrow(() -> e);
    }
    printOpened(result);
    print(
        "The source stays read-only. To make it writable again, run there: "
            + ImportCodec.decodeUnfence(result.values()));
    client.resource(secret).delete();
    reapplyDeclarations();
    startFullBackup();
  }

  void printOpened(GrpcCallStatus result) {
    print(Fields.text(result.message()));
    print("Point your applications at UnitSet %s now.".formatted(set.getMetadata().getName()));
  }

  /**
   * Until then, a restore would have to replay the whole import. The backup expires with the
   * scheduled ones.
   */
  void startFullBackup() {
    String name = set.getMetadata().getName();
    String namespace = set.getMetadata().getNamespace();
    if (set.getSpec().backup() == null) {
      return;
    }
    try {
      BackupSchedule schedule =
          client
              .resources(BackupSchedule.class)
              .inNamespace(namespace)
              .withName(Names.backupSchedule(name))
              .require();
      var backup = new Backup();
      backup.setMetadata(
          new ObjectMetaBuilder()
              .withGenerateName(name + "-import-")
              .withNamespace(namespace)
              .addToLabels(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule(name))
              .build());
      backup.setSpec(schedule.getSpec().backup());
      print(
          "Backup %s of the imported data has started. To follow it, run: upm status %s -n %s"
              .formatted(
                  client.resource(backup).create().getMetadata().getName(), name, namespace));
    } catch (KubernetesClientException e) {
      print(
          "Warning: no full backup could be started. To take one, run: upm backup %s -n %s"
              .formatted(name, namespace));
    }
  }

  void abort(Secret secret) throws InterruptedException {
    calls.unfinished(secret).forEach(calls::cancel);
    GrpcCallStatus result = calls.run(Step.ABORT, secret, options);
    print(Fields.text(result.message()));
    String cleanup = ImportCodec.decodeCleanup(result.values());
    if (!cleanup.isEmpty()) {
      print("If the source still exists, run there: " + cleanup);
    }
    client.resource(secret).delete();
    reapplyDeclarations();
  }

  /** An import replaces an empty declared database, and its tables need the declared grants. */
  private void reapplyDeclarations() {
    String namespace = set.getMetadata().getNamespace();
    String name = set.getMetadata().getName();
    String patch =
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
            .formatted(Names.ANNOTATION_APPLY, Instant.now());
    Stream.<HasMetadata>concat(
            client.resources(Database.class).inNamespace(namespace).list().getItems().stream()
                .filter(one -> name.equals(one.getSpec().unitSet())),
            client.resources(DatabaseUser.class).inNamespace(namespace).list().getItems().stream()
                .filter(one -> name.equals(one.getSpec().unitSet())))
        .forEach(declared ->
            client.resource(declared).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
  }

  private void printList(String heading, List<String> lines) {
    if (!lines.isEmpty()) {
      print("%n%s:".formatted(heading));
      lines.forEach(line -> print("  * " + line));
    }
  }

  private void print(String line) {
    out.println(line);
    out.flush();
  }
}
