package io.upm.view.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.SetBackupSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.records.recovery.Accident;
import io.upm.records.recovery.AccidentList;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.recovery.TableName;
import io.upm.spi.action.RecoveryActions;
import io.upm.view.ViewException;
import io.upm.view.operation.Poller;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks a set's primary for the drops and truncations in its logs, and picks the one that a user
 * means. Each name is as the user has typed it.
 */
public record AccidentSearch(
    UnitSet set, Optional<String> database, Optional<String> table, Optional<String> transaction) {
  private static final Duration DEADLINE = Duration.ofSeconds(120);
  private static final Duration KEEP_CALL = Duration.ofHours(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  public static AccidentSearch forAll(UnitSet set) {
    return new AccidentSearch(set, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static AccidentSearch forTransaction(UnitSet set, String transaction) {
    return new AccidentSearch(set, Optional.empty(), Optional.empty(), Optional.of(transaction));
  }

  /** Whether an engine's plugin can list accidents and recover tables. */
  public static boolean isSupportedBy(EngineSpec engine) {
    return engine.actions().stream().anyMatch(one -> one.name().equals(RecoveryActions.LOAD));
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
    // A table can also be recovered as of another object's accident.
    table.filter(_ -> transaction.isEmpty()).ifPresent(name -> parameters.put("table", name));
    transaction.ifPresent(id -> parameters.put("transaction", normalized(id)));
    String primary = LogFlush.primaryOf(set);
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName(primary + "-accidents-")
            .withNamespace(set.getMetadata().getNamespace())
            .build());
    call.setSpec(
        new GrpcCallSpec(
                primary,
                set.getSpec().type(),
                RecoveryActions.LIST_ACCIDENTS,
                parameters,
                /* secretRef= */ null,
                Math.toIntExact(KEEP_CALL.toSeconds()),
                Math.toIntExact(DEADLINE.toSeconds()),
                /* retries= */ 1,
                /* cancel= */ null)
            .withStore(Objects.requireNonNull(set.getSpec().backup()).store()));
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
        new Poller(() -> Thread.sleep(POLL_INTERVAL), progress)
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

  /** Like {@link #run}, and adds the other tables of the likeliest accident's transaction. */
  public AccidentList runWithWholeTransaction(KubernetesClient client, PrintWriter progress)
      throws InterruptedException {
    AccidentList own = run(client, progress);
    if (table.isEmpty() || transaction.isPresent()) {
      return own;
    }
    AccidentList whole =
        forTransaction(set, matches(own).getFirst().transaction())
            .run(client, new PrintWriter(Writer.nullWriter()));
    return new AccidentList(
        Stream.concat(own.accidents().stream(), whole.accidents().stream()).toList(), own.notes());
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

  /**
   * Returns the accidents that match, with the likeliest first: the newest of the object itself,
   * and then those of its database or of its tables.
   *
   * @throws ViewException if none matches, or if a name is ambiguous
   */
  public List<Accident> matches(AccidentList list) {
    List<Accident> candidates =
        list.accidents().stream()
            .filter(one ->
                transaction
                    .map(id -> normalized(id).equalsIgnoreCase(one.transaction()))
                    .orElse(true))
            .toList();
    List<Accident> named = database.map(name -> ofObject(name, candidates)).orElse(candidates);
    List<Accident> found = named.isEmpty() && transaction.isPresent() ? candidates : named;
    if (found.isEmpty()) {
      throw notFound(list);
    }
    return found;
  }

  /**
   * Returns the one of the {@link #matches} before which the recovery stops.
   *
   * @throws ViewException if several could be meant
   */
  public Accident meant(AccidentList list) {
    List<Accident> matches = matches(list);
    if (transaction.isPresent()) {
      return matches.getFirst();
    }
    if (table.isPresent()) {
      return MeantAccident.ofTable(matches);
    }
    if (list.incomplete()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "UPM can't tell where the accident began. %s The earliest entry is %s. Choose a time with --until, or a transaction with --before."
              .formatted(
                  String.join(" ", list.notes()),
                  describe(
                      matches.stream().min(Comparator.comparing(Accident::time)).orElseThrow())));
    }
    return MeantAccident.ofDatabase(matches);
  }

  private List<Accident> ofObject(String typedDatabase, List<Accident> all) {
    List<String> databases =
        requireUnambiguous(
            typedDatabase,
            TableName.findDatabase(typedDatabase, all.stream().map(Accident::database).toList()));
    Map<Boolean, List<Accident>> dropsDatabase =
        all.stream()
            .filter(one -> databases.contains(one.database()))
            .collect(Collectors.partitioningBy(one -> one.kind() == Accident.Kind.DROP_DATABASE));
    List<Accident> ofDatabase = dropsDatabase.getOrDefault(true, List.of());
    List<Accident> ofTables = dropsDatabase.getOrDefault(false, List.of());
    if (table.isEmpty() || databases.isEmpty()) {
      return Stream.concat(ofDatabase.stream(), ofTables.stream()).toList();
    }
    List<TableName> tables =
        requireUnambiguous(
            table.get(),
            TableName.find(
                table.get(),
                databases.getFirst(),
                ofTables.stream().map(Accident::table).toList()));
    return Stream.concat(
            ofTables.stream().filter(one -> tables.contains(one.table())), ofDatabase.stream())
        .toList();
  }

  private static <T> List<T> requireUnambiguous(String typed, List<T> found) {
    if (found.size() > 1) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "The name %s is ambiguous. Use one of: %s"
              .formatted(
                  typed, found.stream().map(Object::toString).collect(Collectors.joining(", "))));
    }
    return found;
  }

  private ViewException notFound(AccidentList list) {
    String subject =
        transaction
            .map("by transaction %s"::formatted)
            .orElseGet(() ->
                table.map("of table %s "::formatted).orElse("")
                    + "in database "
                    + database.orElse(""));
    return new ViewException(
        ViewException.Kind.NOT_FOUND,
        "The logs of %1$s show no drop or truncation %2$s. %3$sChoose a time with --until, or list the accidents with: upm recover %1$s -n %4$s"
            .formatted(
                set.getMetadata().getName(),
                subject,
                list.notes().stream().map(note -> note + " ").collect(Collectors.joining()),
                set.getMetadata().getNamespace()));
  }

  private static String normalized(String transaction) {
    return transaction.replaceAll("[\\s'\"]", "").toLowerCase(Locale.ROOT);
  }

  /** Describes an accident, for the middle of a message. */
  public static String describe(Accident accident) {
    String object =
        accident.kind() == Accident.Kind.DROP_DATABASE
            ? accident.database()
            : accident.table().toString();
    return "%s %s at %s (transaction %s)"
        .formatted(
            accident.kind().statement(),
            accident.hasName() ? object : "with an unknown name",
            accident.time().truncatedTo(ChronoUnit.SECONDS),
            accident.transaction());
  }
}
