package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.UnitSet;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.TableName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccidentChooserTest {
  private static final UnitSet SET =
      Serialization.unmarshal(
          "metadata: {name: orders, namespace: sales}\nspec: {type: acme}", UnitSet.class);

  private final List<Accident> entries = new ArrayList<>();
  private boolean incomplete;

  @Test
  void anyTransactionOfAMigrationSelectsAllOfIt() {
    add(0, Kind.DROP_TABLE, "public.older");
    migrate(1000);
    add(2000, Kind.DROP_TABLE, "public.newer");

    RecoveryChoice choice = chooser().wholeAccident("1020", Optional.empty());

    assertThat(choice.scope())
        .isEqualTo(
            new RecoveryScope("shop", List.of("crm"), List.of("public.items", "public.carts")));
    assertThat(choice.before().transaction()).isEqualTo("1000");
    assertThat(choice.skipsMissing()).isTrue();
    assertThat(choice.warnings()).singleElement().asString().contains("has 4 transactions");
  }

  @Test
  void aTypoGetsASuggestion() {
    restorePoint(995, "before-42");
    migrate(1000);

    assertThatThrownBy(() -> choose(List.of(), List.of("item")))
        .hasMessageContaining("Did you mean items?");
    assertThatThrownBy(() -> choose(List.of("cm"), List.of()))
        .hasMessageContaining("Did you mean crm?");
    assertThatThrownBy(() -> chooser().entry("before_42"))
        .hasMessageContaining("Did you mean before-42?");
    assertThatThrownBy(() -> chooser().objects(RecoveryScope.ofDatabase("shops"), Optional.empty()))
        .hasMessageContaining("Did you mean shop?");
    assertThatThrownBy(() -> choose(List.of(), List.of("invoices")))
        .hasMessageNotContaining("Did you mean");
  }

  @Test
  void aRecoverysTargetNamesItsTransaction() {
    migrate(1000);

    assertThat(chooser().entry("before:1020").transaction()).isEqualTo("1020");
  }

  @Test
  void aSecondAttemptStartsAfterTheLongestPause() {
    add(0, Kind.DROP_TABLE, "public.items");
    add(30, Kind.UPDATE, "public.prices");
    add(31, Kind.DROP_TABLE, "public.carts");
    add(32, Kind.DROP_TABLE, "public.items");

    assertThat(chooser().wholeAccident("32", Optional.empty()).scope().tables())
        .containsExactly("public.prices", "public.carts", "public.items");
    assertThat(chooser().wholeAccident("0", Optional.empty()).scope().tables())
        .containsExactly("public.items");
  }

  @Test
  void aDumpStartsWithItsConstraints() {
    add(0, Kind.DROP_DEFINITION, ".");
    add(1, Kind.DROP_TABLE, "public.items");

    RecoveryChoice whole = chooser().wholeAccident("1", Optional.empty());
    assertThat(whole.before().transaction()).isEqualTo("0");
    assertThat(whole.scope().tables()).containsExactly("public.items");
    assertThat(choose(List.of(), List.of()).before().transaction()).isEqualTo("0");
    assertThat(choose(List.of(), List.of("items")).warnings())
        .singleElement()
        .asString()
        .contains("without them", "--before 0");
  }

  @Test
  void aRoutineJobNeitherJoinsNorSplitsNorLinksAccidents() {
    for (int second = 5; second < 3000; second += 10) {
      add(second, Kind.DELETE, "public.queue");
    }
    add(500, Kind.DROP_TABLE, "public.older");
    migrate(1000);

    assertThat(chooser().wholeAccident("1030", Optional.empty()).before().transaction())
        .isEqualTo("1000");
    assertThat(chooser().wholeAccident("1030", Optional.empty()).scope().tables())
        .containsExactly("public.items", "public.carts");
    assertThat(chooser().wholeAccident("1005", Optional.empty()).scope().tables())
        .containsExactly("public.queue");
  }

  @Test
  void aRestorePointEndsAnAccidentAndSelectsAllThatFollows() {
    add(990, Kind.DROP_TABLE, "public.older");
    restorePoint(995, "Before-42");
    migrate(1000);
    add(2000, Kind.DROP_TABLE, "public.newer");

    RecoveryChoice choice = chooser().wholeAccident("before-42", Optional.empty());

    assertThat(choice.before().target()).isEqualTo("before:995");
    assertThat(choice.scope().tables())
        .containsExactly("public.items", "public.carts", "public.newer");
    assertThat(chooser().wholeAccident("1000", Optional.empty()).before().transaction())
        .isEqualTo("1000");
  }

  @Test
  void refusesToGuessBetweenRestorePointsOrDatabases() {
    restorePoint(10, "deploy");
    restorePoint(20, "deploy");
    assertThatThrownBy(() -> chooser().entry("deploy"))
        .hasMessageContainingAll("transaction 10", "transaction 20");
    assertThatThrownBy(() -> chooser().wholeAccident("20", Optional.empty()))
        .hasMessageContaining("no accident since restore point deploy");

    add(30, Kind.TRUNCATE, "public.items");
    entries.add(new Accident(at(31), Kind.DROP_DATABASE, "blog", TableName.NONE, "31", "x"));

    assertThatThrownBy(() -> chooser().wholeAccident("20", Optional.empty()))
        .hasMessageContaining("shop, blog");
    assertThat(chooser().wholeAccident("20", Optional.of("blog")).scope())
        .isEqualTo(RecoveryScope.ofDatabase("blog"));
  }

  @Test
  void namedObjectsComeFromBeforeTheirFirstStatement() {
    migrate(1000);

    assertThat(choose(List.of(), List.of("items")).before().transaction()).isEqualTo("1000");
    assertThat(choose(List.of("CRM"), List.of()).before().transaction()).isEqualTo("1030");
    RecoveryChoice both = choose(List.of("crm"), List.of("carts"));
    assertThat(both.before().transaction()).isEqualTo("1020");
    assertThat(both.skipsMissing()).isFalse();
    assertThat(both.warnings()).singleElement().asString().contains("also hit public.items");
  }

  @Test
  void saysThatADatabaseHasNoSchemas() {
    add(0, Kind.DROP_TABLE, ".items");

    assertThatThrownBy(() -> choose(List.of("shop"), List.of()))
        .hasMessageContaining("has no schemas");
  }

  @Test
  void refusesTablesOfDifferentAccidents() {
    add(0, Kind.DROP_TABLE, "public.older");
    migrate(1000);

    assertThatThrownBy(() -> choose(List.of(), List.of("older", "carts")))
        .hasMessageContainingAll("--before 0", "--before 1020");
  }

  @Test
  void refusesToReturnATableThatWasEmptiedJustBeforeItsDrop() {
    add(0, Kind.DELETE, "public.items");
    add(5, Kind.DROP_TABLE, "public.items");

    assertThatThrownBy(() -> choose(List.of(), List.of("items")))
        .hasMessageContainingAll("--before 0", "--before 5");
  }

  @Test
  void anEarlierUpdateDoesNotCompeteWithADropButALaterOneDoes() {
    add(0, Kind.UPDATE, "public.items");
    add(1000, Kind.TRUNCATE, "public.items");
    assertThat(choose(List.of(), List.of("items")).before().transaction()).isEqualTo("1000");
    assertThat(choose(List.of(), List.of()).before().transaction()).isEqualTo("1000");

    add(2000, Kind.UPDATE, "public.items");

    assertThatThrownBy(() -> choose(List.of(), List.of("items")))
        .hasMessageContainingAll("--before 1000", "--before 2000");
  }

  @Test
  void neverTakesAPartForTheWholeAccident() {
    migrate(1000);
    entries.add(new Accident(at(1040), Kind.DROP_TABLE, "shop", TableName.NONE, "1040", "x"));
    assertThat(chooser().wholeAccident("1000", Optional.empty()).scope().coversDatabase()).isTrue();

    incomplete = true;

    assertThatThrownBy(() -> chooser().wholeAccident("1020", Optional.empty()))
        .hasMessageContaining("upm recover orders -n sales --database shop --before 1000");
  }

  private void migrate(int second) {
    add(second, Kind.UPDATE, "public.items");
    add(second + 10, Kind.DROP_COLUMN, "public.items");
    add(second + 20, Kind.DROP_TABLE, "public.carts");
    add(second + 30, Kind.DROP_SCHEMA, "crm.");
    add(second + 30, Kind.DROP_TABLE, "crm.leads");
  }

  private void add(int second, Kind kind, String table) {
    String[] name = table.split("\\.", -1);
    entries.add(
        new Accident(
            at(second),
            kind,
            "shop",
            new TableName(name[0], name[1]),
            String.valueOf(second),
            "before:" + second));
  }

  private void restorePoint(int second, String name) {
    entries.add(
        Accident.restorePoint(at(second), name, String.valueOf(second), "before:" + second));
  }

  private RecoveryChoice choose(List<String> schemas, List<String> tables) {
    return chooser().objects(new RecoveryScope("shop", schemas, tables), Optional.empty());
  }

  private AccidentChooser chooser() {
    return new AccidentChooser(SET, new AccidentList(entries, List.of(), incomplete));
  }

  private static Instant at(int second) {
    return Instant.parse("2026-11-22T00:00:00Z").plusSeconds(second);
  }
}
