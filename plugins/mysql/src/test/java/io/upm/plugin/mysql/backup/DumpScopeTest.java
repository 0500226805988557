package io.upm.plugin.mysql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.dump.DumpScope;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DumpScopeTest {
  @Test
  void isTheWholeServerWhenNothingElseIsSaid() {
    assertThat(DumpScope.of(null, null, null)).isEmpty();
    assertThat(DumpScope.of("full", "", List.of())).isEmpty();
  }

  @Test
  void isADatabaseOrSomeOfItsTables() {
    assertThat(DumpScope.of(null, "shop", null)).contains(new DumpScope("shop", List.of()));
    assertThat(DumpScope.of("database", "shop", null)).contains(new DumpScope("shop", List.of()));
    assertThat(DumpScope.of("table", "shop", List.of("t")))
        .contains(new DumpScope("shop", List.of("t")));
  }

  @ParameterizedTest
  @CsvSource({
    "database, , , 'spec.parameters.backupType: \"database\" is not allowed: full, or'",
    "incremental, , , 'spec.parameters.backupType: \"incremental\" is not allowed: full, or'",
    "full, shop, , 'spec.parameters.backupType: \"full\" is not allowed: database, because'",
    "table, shop, , 'spec.parameters.backupType: \"table\" is not allowed: database, because'",
    "database, shop, t, 'spec.parameters.backupType: \"database\" is not allowed: table, because'",
    ", , t, 'spec.parameters.database is missing: the database that the tables are in'"
  })
  void isNothingThatContradictsItself(String type, String database, String table, String says) {
    List<String> tables = table == null ? List.of() : List.of(table);

    assertThatThrownBy(() -> DumpScope.of(type, database, tables)).hasMessageStartingWith(says);
  }

  @Test
  void isDumpedWithoutAnOptionThatANameWouldBe() {
    assertThat(new DumpScope("--all-databases", List.of("--help")).arguments(List.of()))
        .containsSubsequence("--", "--all-databases", "--help")
        .doesNotContain("--routines", "--events");
    assertThat(new DumpScope("shop", List.of()).arguments(List.of())).containsExactly("--", "shop");
  }

  @Test
  void liesBesideTheBackupsOfAllDatabases() {
    assertThat(DumpScope.folder(Place.of("destination", "s3://backups/x").below("ns").below("set")))
        .hasToString("s3://backups/x/ns/set/databases/");
  }
}
