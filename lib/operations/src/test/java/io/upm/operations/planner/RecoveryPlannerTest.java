package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.ConditionTypes;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.ViewException;
import io.upm.operations.backup.AccidentChooser;
import io.upm.operations.backup.RecoveryScope;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.TableName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryPlannerTest {
  private static final Instant NOW = at("23:00");
  private static final RecoveryScope SHOP = RecoveryScope.ofDatabase("shop");
  private static final Accident TRUNCATION =
      accident("03:00", Kind.TRUNCATE, "public", "items", "700");
  private static final Accident DROP = accident("15:00", Kind.DROP_TABLE, "public", "items", "750");

  private final List<Recovery> recoveries = new ArrayList<>();
  private UnitSet set = set("backup: {store: s3}");
  private List<Backup> backups =
      List.of(
          backup("night", "02:00", "s3"),
          backup("noon", "12:00", "s3"),
          backup("offsite", "14:00", "other"));

  @ParameterizedTest
  @ValueSource(strings = {"items", " Items ", "public.items", "\"public\".\"items\"", "'ITEMS'"})
  void choosesTheLastAccidentAndTheBackupBeforeIt(String table) {
    OperationPlan plan = recover(" Shop", table, null, TRUNCATION, DROP);

    assertThat(specOf(plan))
        .isEqualTo(
            new RecoverySpec(
                "orders",
                "shop",
                "public.items",
                List.of(),
                List.of(),
                null,
                "before:750",
                "s3",
                "noon",
                null,
                null,
                "1.2",
                null,
                null));
    assertThat(plan.warnings()).singleElement().asString().contains("TRUNCATE", "--before 700");
  }

  @Test
  void namesTheOtherTablesOfTheTransaction() {
    Accident cascaded = accident("03:00", Kind.TRUNCATE, "public", "payments", "700");

    assertThat(recover("shop", "items", null, TRUNCATION, cascaded).warnings())
        .singleElement()
        .asString()
        .contains("also hit public.payments.", "--accident 700");
    assertThat(recover("shop", null, null, TRUNCATION, cascaded).warnings()).isEmpty();
  }

  @Test
  void goesBackToANamedTransaction() {
    assertThat(specOf(recover("shop", "items", " 700", TRUNCATION, DROP)))
        .extracting(RecoverySpec::until, RecoverySpec::backup)
        .containsExactly("before:700", "night");
  }

  @Test
  void avoidsABackupThatEndedInTheSecondOfTheAccident() {
    Accident drop = accident("12:00", Kind.DROP_TABLE, "public", "items", "720");

    assertThat(specOf(recover("shop", "items", null, drop)).backup()).isEqualTo("night");
  }

  @Test
  void recoversADatabaseFromBeforeAllDropsOfAReloadedDump() {
    OperationPlan plan =
        recover(
            "shop",
            null,
            null,
            accident("14:59", Kind.DROP_TABLE, "public", "customers", "748"),
            accident("15:00", Kind.DROP_TABLE, "public", "orders", "749"),
            DROP);

    assertThat(specOf(plan).until()).isEqualTo("before:748");
    assertThat(plan.warnings()).singleElement().asString().contains("first of 3 transactions");
  }

  @ParameterizedTest
  @CsvSource({
    "13:00, DROP_DATABASE, ''",
    "15:00, DROP_DATABASE, ''",
    "13:00, DROP_TABLE, orders",
    "15:00, TRUNCATE, items"
  })
  void refusesToGuessBetweenTheAccidentsOfADatabase(String time, Kind kind, String table) {
    Accident other = accident(time, kind, table.isEmpty() ? "" : "public", table, "730");

    assertThatThrownBy(() -> recover("shop", null, null, other, DROP))
        .hasMessageContainingAll("2 accidents", "--before 730", "--before 750");
    assertThat(specOf(recover("shop", null, "730", other, DROP)).until()).isEqualTo("before:730");
  }

  @Test
  void refusesToGuessFromAnIncompleteList() {
    var list =
        new AccidentList(List.of(DROP), List.of("There were too many."), /* incomplete= */ true);

    assertThatThrownBy(() -> new AccidentChooser(set, list).objects(SHOP, Optional.empty()))
        .hasMessageContainingAll("too many", "transaction 750");
  }

  @Test
  void refusesToGuessForATableWhoseDatabaseWasDroppedLater() {
    Accident drop = accident("13:00", Kind.DROP_DATABASE, "", "", "730");

    assertThatThrownBy(() -> recover("shop", "items", null, TRUNCATION, drop))
        .hasMessageContainingAll("--before 700", "--before 730");
  }

  @Test
  void takesTheUsersNameForAnAccidentWithoutOne() {
    Accident nameless = accident("13:00", Kind.DROP_TABLE, "", "", "730");

    assertThat(specOf(recover("shop", "items", "730", nameless)).table()).isEqualTo("items");
  }

  @Test
  void refusesUnknownAndAmbiguousTables() {
    Accident other = accident("16:00", Kind.DROP_TABLE, "old", "items", "760");

    assertThatThrownBy(() -> recover("shop", "itmes", null, DROP))
        .hasMessageContainingAll(
            "no accident of table itmes in database shop", "upm recover orders -n sales");
    assertThatThrownBy(() -> recover("shop", "items", null, DROP, other))
        .hasMessageEndingWith("old.items, public.items");
  }

  @ParameterizedTest
  @CsvSource({
    "2026-11-22T11:00:00Z, is in a gap",
    "2026-11-22T01:00:00Z, night is the earliest",
    "2026-11-23T01:00:00Z, is in the future",
    "2026-11-22 13:00, a time with its zone",
    "latest, a time with its zone"
  })
  void refusesATimeThatCannotBeReached(String until, String message) {
    assertThatThrownBy(() -> planner().atTime(SHOP, until, RecoveryPlanner.Load.AT_ONCE))
        .isInstanceOf(ViewException.class)
        .hasMessageContaining(message);
  }

  @Test
  void acceptsATimeBeforeAGap() {
    assertThat(
            specOf(
                    planner()
                        .atTime(SHOP, "2026-11-22 10:00 +01", RecoveryPlanner.Load.AT_ONCE)
                        .plan())
                .until())
        .isEqualTo("2026-11-22T09:00:00Z");
  }

  @Test
  void readsTheBucketWithoutBackupObjects() {
    backups = List.of();

    OperationPlan plan = recover("shop", "items", null, DROP);

    assertThat(specOf(plan))
        .extracting(RecoverySpec::backup, RecoverySpec::source)
        .containsExactly(null, "s3://backups/sales/orders/stored/");
    assertThat(plan.risks()).singleElement().asString().contains("not authenticated");
  }

  @Test
  void refusesToRepeatARunningRecovery() {
    var running = new Recovery();
    running.setMetadata(
        new ObjectMetaBuilder().withName("first").withCreationTimestamp(NOW.toString()).build());
    running.setSpec(specOf(recover("shop", "items", null, DROP)));
    recoveries.add(running);

    assertThatThrownBy(() -> recover("shop", "items", null, DROP))
        .hasMessageStartingWith("Recovery first is already");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backup: null | no recovery window",
        "backup: {store: s3, archiveLogs: false} | no recovery window",
        "backup: {store: s3}, hibernate: true | hibernated",
        "backup: {store: s3}, standbyOf: {source: x} | read-only standby"
      })
  void refusesASetThatCannotGetData(String fields, String message) {
    set = set(fields);

    assertThatThrownBy(this::planner).hasMessageContaining(message);
  }

  private OperationPlan recover(
      String database,
      @Nullable String table,
      @Nullable String transaction,
      Accident... accidents) {
    return planner()
        .beforeAccident(
            new AccidentChooser(set, new AccidentList(List.of(accidents), List.of()))
                .objects(
                    new RecoveryScope(database, List.of(), Stream.ofNullable(table).toList()),
                    Optional.ofNullable(transaction)),
            RecoveryPlanner.Load.AT_ONCE)
        .plan();
  }

  /** The primary reports a gap from 10:00 until the backup at noon. */
  private RecoveryPlanner planner() {
    Unit primary =
        Serialization.unmarshal(
            "metadata: {name: orders-0, creationTimestamp: '2026-11-22T00:00:00Z'}\nspec: {}\nstatus: {phase: Ready, conditions: [{type: %s, message: '%s'}]}"
                .formatted(
                    ConditionTypes.RESTORABLE_UNTIL,
                    "now"
                        + ArchiveReportCodec.formatGaps(
                            List.of(new ArchiveReport.Gap(at("10:00"), at("12:00"))))),
            Unit.class);
    return new RecoveryPlanner(
        new RecoveryPlanner.Surroundings(
            List.of(primary), backups, recoveries, /* storeEncrypts= */ true),
        set,
        Optional.empty(),
        () ->
            CatalogCodec.fromObjects(
                "sales", "orders", List.of(backup("stored", "02:00", "s3")), List.of()),
        NOW);
  }

  private static RecoverySpec specOf(OperationPlan plan) {
    return new JsonMapper()
        .convertValue(plan.writes().getFirst().body().get("spec"), RecoverySpec.class);
  }

  private static UnitSet set(String fields) {
    return Serialization.unmarshal(
        "metadata: {name: orders, namespace: sales, creationTimestamp: \"2026-11-22T00:00:00Z\"}\nspec: {type: acme, units: 1, %s}"
            .formatted(fields),
        UnitSet.class);
  }

  private static Backup backup(String name, String time, String store) {
    return Serialization.unmarshal(
        """
        metadata: {name: %1$s, namespace: sales}
        spec: {unitSet: orders, type: acme, action: backup, store: %2$s}
        status: {phase: Succeeded, engineVersion: "1.2", location: "s3://backups/sales/orders/%1$s/", completionTime: "%3$s"}
        """
            .formatted(name, store, at(time)),
        Backup.class);
  }

  private static Accident accident(String time, Kind kind, String schema, String table, String id) {
    return new Accident(at(time), kind, "shop", new TableName(schema, table), id, "before:" + id);
  }

  private static Instant at(String time) {
    return Instant.parse("2026-11-22T%s:00Z".formatted(time));
  }
}
