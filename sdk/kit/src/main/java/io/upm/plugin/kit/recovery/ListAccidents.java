package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.TableName;
import io.upm.spi.store.ObjectStore;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the accidents of a set's recovery window.
 *
 * @param live a name that the server has doesn't select an entry that differs from it in case
 */
public record ListAccidents(Logs logs, ServerNames live) {
  /** An engine's archived and local logs. */
  public interface Logs {
    /**
     * Adds the accidents of each folder's {@link AccidentJournal}, and those that are not recorded
     * yet.
     */
    void search(
        SetHistory history, ObjectStore store, AccidentCollector collector, ActionContext context);
  }

  /** Returns the accidents that the query selects. */
  public AccidentList list(AccidentQuery parameters, ActionContext context) {
    ObjectStore store =
        new SourceParameters(parameters.destination(), parameters.endpoint(), parameters.region())
            .store(context);
    Place set =
        Place.ofSet("destination", parameters.destination(), context.instance().identity(), store);
    var collector = new AccidentCollector(selection(parameters, context));
    logs.search(new SetHistories(store, context).read(set), store, collector, context);
    return collector.result();
  }

  private Predicate<Accident> selection(AccidentQuery parameters, ActionContext context) {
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
