package io.upm.plugin.kit.recovery;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.records.recovery.Accident;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.recovery.TableName;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.store.ObjectStore;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The action that lists the accidents of a set's recovery window.
 *
 * @param live a name that the server has doesn't select an entry that differs from it in case
 */
public record ListAccidents(Logs logs, ServerNames live)
    implements AgentAction<ListAccidents.Parameters> {
  /** An engine's archived and local logs. */
  public interface Logs {
    /**
     * Adds the accidents of each folder's {@link AccidentJournal}, and those that are not recorded
     * yet.
     */
    void search(
        SetHistory history, ObjectStore store, AccidentCollector collector, ActionContext context);
  }

  /** The first five come from the BackupStore. The others never exclude an entry without a name. */
  public record Parameters(
      @JsonPropertyDescription(BackupParameters.DESTINATION)
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String destination,
      @JsonPropertyDescription(BackupParameters.ENDPOINT) @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @Nullable String region,
      @JsonPropertyDescription(BackupParameters.COMPRESSION) @Nullable String compression,
      @JsonPropertyDescription(WantedEncoding.DESCRIPTION) @Nullable String encryption,
      @JsonPropertyDescription("Lists only this database.") @Nullable String database,
      @JsonPropertyDescription("Lists no other table than this.") @Nullable String table,
      @JsonPropertyDescription("Lists no other tables than these.") @Nullable List<String> tables,
      @JsonPropertyDescription("Lists only this transaction or restore point.")
          @Nullable String transaction) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        RecoveryActions.LIST_ACCIDENTS,
        Parameters.class,
        /* destructive= */ false,
        ActionDescriptor.Engine.RUNNING,
        /* cancellable= */ true);
  }

  @Override
  public String description() {
    return "Used by upm recover: lists the accidents in the recovery window.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    ObjectStore store =
        new SourceParameters(parameters.destination(), parameters.endpoint(), parameters.region())
            .store(context);
    Place set =
        Place.ofSet("destination", parameters.destination(), context.instance().identity(), store);
    var collector = new AccidentCollector(selection(parameters, context));
    logs.search(new SetHistories(store, context).read(set), store, collector, context);
    return new ActionResult("The accidents are listed.", RecoveryCodec.encode(collector.result()));
  }

  private Predicate<Accident> selection(Parameters parameters, ActionContext context) {
    String database = Objects.toString(parameters.database(), "");
    String transaction = Objects.toString(parameters.transaction(), "");
    List<String> tables =
        Stream.concat(
                Stream.ofNullable(parameters.table()),
                Stream.ofNullable(parameters.tables()).flatMap(List::stream))
            .filter(typed -> !typed.isEmpty())
            .toList();
    var liveDatabases = new ArrayList<String>();
    var liveTables = new ArrayList<TableName>();
    try {
      if (!database.isEmpty()) {
        liveDatabases.addAll(TableName.findDatabase(database, live.databases(context)));
      }
      if (liveDatabases.size() == 1 && !tables.isEmpty()) {
        List<TableName> all = live.tables(liveDatabases.getFirst(), context);
        tables.forEach(
            typed -> liveTables.addAll(TableName.find(typed, liveDatabases.getFirst(), all)));
      }
    } catch (SQLException e) {
      throw PluginException.retryable("The server's names can't be read: " + live.describe(e), e);
    }
    Predicate<Accident> isOfDatabase =
        one ->
            database.isEmpty()
                || one.kind() == Accident.Kind.RESTORE_POINT
                || TableName.findDatabase(database, with(liveDatabases, one.database()))
                    .contains(one.database());
    Predicate<Accident> isOfTables =
        one ->
            tables.isEmpty()
                || !one.kind().hitsTable()
                || tables.stream()
                    .anyMatch(typed ->
                        TableName.find(typed, one.database(), with(liveTables, one.table()))
                            .contains(one.table()));
    return isOfDatabase
        .and(isOfTables)
        .and(one -> transaction.isEmpty() || one.isNamedBy(transaction));
  }

  private static <T> List<T> with(List<T> names, T another) {
    return Stream.concat(names.stream(), Stream.of(another)).toList();
  }
}
