package io.upm.operations.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.SetBackupSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.ViewException;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.capability.TableName;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks a set's primary for the accidents in its logs. Each name is as the user has typed it. */
public record AccidentSearch(
    UnitSet set, Optional<String> database, List<String> tables, Optional<String> transaction) {
  private static final Duration DEADLINE = Duration.ofSeconds(120);
  private static final PrimaryCall SEARCH =
      new PrimaryCall(RecoveryActions.LIST_ACCIDENTS, "accidents", DEADLINE, /* retries= */ 1);

  public static AccidentSearch forAll(UnitSet set) {
    return new AccidentSearch(set, Optional.empty(), List.of(), Optional.empty());
  }

  public static AccidentSearch forDatabase(UnitSet set, String database) {
    return new AccidentSearch(set, Optional.of(database), List.of(), Optional.empty());
  }

  public static AccidentSearch forTransaction(UnitSet set, String transaction) {
    return new AccidentSearch(set, Optional.empty(), List.of(), Optional.of(transaction));
  }

  /** Whether an engine's plugin can list accidents and recover tables. */
  public static boolean isSupportedBy(EngineSpec engine, UnitSet set) {
    return new EngineCapabilities(engine).of(set.effectiveSpec()).contains(Kind.RECOVERY);
  }

  /** Returns why nothing can be recovered into a set, as a complete message. */
  public static Optional<String> obstacle(UnitSet set) {
    String name = set.getMetadata().getName();
    SetBackupSpec backup = set.getSpec().backup();
    StandbyOfSpec standbyOf = set.getSpec().standbyOf();
    if (backup == null || !backup.archivesLogs()) {
      return Optional.of(
          "UnitSet %s doesn't archive its logs with spec.backup, so it has no recovery window. If it has a backup, restore that into a new set."
              .formatted(name));
    }
    if (standbyOf != null && !Boolean.TRUE.equals(standbyOf.detach())) {
      return Optional.of(
          "UnitSet %s is a read-only standby. Recover the data in its source.".formatted(name));
    }
    return Optional.of("UnitSet %s is hibernated. Start it first.".formatted(name))
        .filter(_ -> set.getSpec().hibernate());
  }

  /**
   * Builds the call.
   *
   * @throws ViewException if there is an {@link #obstacle}
   */
  public GrpcCall call() {
    obstacle(set)
        .ifPresent(message -> {
          throw new ViewException(ViewException.Kind.REFUSED, message);
        });
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    database.ifPresent(name -> parameters.put("database", name));
    if (tables.size() == 1) {
      parameters.put("table", tables.getFirst());
    } else {
      tables.forEach(name -> parameters.withArrayProperty("tables").add(name));
    }
    transaction.ifPresent(id -> parameters.put("transaction", id));
    GrpcCall call = SEARCH.build(set, parameters);
    call.setSpec(call.getSpec().withStore(Objects.requireNonNull(set.getSpec().backup()).store()));
    return call;
  }

  /**
   * Runs the call, and waits for its result.
   *
   * @throws ViewException if it fails
   */
  public AccidentList run(KubernetesClient client, PrintWriter progress)
      throws InterruptedException {
    GrpcCall created = client.resource(call()).create();
    String searching = set.getMetadata().getName() + " is searching its logs";
    return resultOf(
        new Poller(new GrowingPause(), progress)
            .pollUntilDone(
                DEADLINE.plusSeconds(5),
                () -> {
                  GrpcCall call =
                      Objects.requireNonNullElse(client.resource(created).get(), created);
                  return new Poller.Result<>(
                      call, call.getStatus() != null && call.getStatus().ended(), searching);
                })
            .value());
  }

  /**
   * Searches for the accidents of some objects, or for a named transaction. A filter finds them in
   * logs of any size. A second search adds what else has happened in the database.
   */
  public static AccidentList runFor(
      UnitSet set,
      RecoveryScope scope,
      Optional<String> transaction,
      KubernetesClient client,
      PrintWriter progress)
      throws InterruptedException {
    AccidentList found = runInDatabase(set, scope, transaction, client, progress);
    if (found.accidents().stream()
        .anyMatch(one -> transaction.isPresent() || one.kind() != Accident.Kind.RESTORE_POINT)) {
      return found;
    }
    // The other names show what a typo may have meant. One that differs only in case stays out.
    Stream<Accident> others =
        forAll(set).run(client, new PrintWriter(Writer.nullWriter())).accidents().stream()
            .filter(
                one -> TableName.findDatabase(scope.database(), List.of(one.database())).isEmpty());
    return new AccidentList(others.toList(), found.notes(), found.incomplete());
  }

  private static AccidentList runInDatabase(
      UnitSet set,
      RecoveryScope scope,
      Optional<String> transaction,
      KubernetesClient client,
      PrintWriter progress)
      throws InterruptedException {
    AccidentSearch ofDatabase = forDatabase(set, scope.database());
    if (transaction.isEmpty() && (scope.tables().isEmpty() || !scope.schemas().isEmpty())) {
      return ofDatabase.run(client, progress);
    }
    AccidentList own =
        (transaction.isPresent()
                ? forTransaction(set, transaction.get())
                : new AccidentSearch(set, ofDatabase.database(), scope.tables(), Optional.empty()))
            .run(client, progress);
    if (scope.coversDatabase()) {
      return own;
    }
    // A table that differs only in case must not be taken for one that has no entry.
    Stream<Accident> others =
        ofDatabase.run(client, new PrintWriter(Writer.nullWriter())).accidents().stream()
            .filter(one ->
                scope.tables().stream()
                    .allMatch(typed ->
                        TableName.find(typed, one.database(), List.of(one.table())).isEmpty()));
    return new AccidentList(Stream.concat(own.accidents().stream(), others).toList(), own.notes());
  }

  /** Searches for all that belongs to a transaction's accident, or has followed a restore point. */
  public static AccidentList runAround(
      UnitSet set,
      String transaction,
      Optional<String> database,
      KubernetesClient client,
      PrintWriter progress)
      throws InterruptedException {
    AccidentList all = forAll(set).run(client, progress);
    if (!all.incomplete()) {
      return all;
    }
    // Another database's many entries may have used up the list.
    AccidentList own = forTransaction(set, transaction).run(client, progress);
    String name = database.orElse(new AccidentChooser(set, own).entry(transaction).database());
    AccidentList around = name.isEmpty() ? all : forDatabase(set, name).run(client, progress);
    return new AccidentList(
        Stream.concat(own.accidents().stream(), around.accidents().stream()).toList(),
        around.notes(),
        around.incomplete());
  }

  /**
   * Reads the result of a call.
   *
   * @throws ViewException unless it has succeeded
   */
  public static AccidentList resultOf(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status != null && status.phase() == GrpcCallStatus.Phase.SUCCEEDED) {
      return RecoveryCodec.decodeAccidents(status.values());
    }
    throw new ViewException(
        ViewException.Kind.REFUSED,
        "%s can't search its logs: %s"
            .formatted(
                call.getSpec().targetUnit(),
                status == null ? "the runtime doesn't answer." : status.message()));
  }

  /** Describes an accident, for the middle of a message. */
  public static String describe(Accident accident) {
    return "%s %s at %s (%s %s)"
        .formatted(
            accident.kind() == Accident.Kind.RESTORE_POINT ? "restore point" : accident.statement(),
            accident.hasName() ? accident.objectName() : "with an unknown name",
            accident.time().truncatedTo(ChronoUnit.SECONDS),
            accident.statement().equals(accident.kind().statement()) ? "transaction" : "id",
            accident.transaction());
  }
}
