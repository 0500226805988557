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
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.store.ObjectStore;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The action that lists the accidents of a set's recovery window. */
public record ListAccidents(Logs logs) implements AgentAction<ListAccidents.Parameters> {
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
      @JsonPropertyDescription("Lists only this transaction or restore point.")
          @Nullable String transaction) {

    private boolean selects(Accident one) {
      boolean isOfDatabase =
          one.kind() == Accident.Kind.RESTORE_POINT
              || allows(
                  database,
                  typed -> !TableName.findDatabase(typed, List.of(one.database())).isEmpty());
      return isOfDatabase
          && allows(transaction, one::isNamedBy)
          && (!one.kind().hitsTable()
              || allows(
                  table,
                  typed -> !TableName.find(typed, one.database(), List.of(one.table())).isEmpty()));
    }

    private static boolean allows(@Nullable String typed, Predicate<String> matches) {
      return typed == null || typed.isEmpty() || matches.test(typed);
    }
  }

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
    var collector = new AccidentCollector(parameters::selects);
    logs.search(new SetHistories(store, context).read(set), store, collector, context);
    return new ActionResult("The accidents are listed.", RecoveryCodec.encode(collector.result()));
  }
}
