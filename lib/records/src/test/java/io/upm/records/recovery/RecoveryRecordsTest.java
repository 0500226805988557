package io.upm.records.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryRecordsTest {
  private static final List<TableName> TABLES =
      List.of(
          new TableName("public", "items"),
          new TableName("public", "Items"),
          new TableName("public", "public.items"),
          new TableName("a.b", "c"),
          new TableName("a", "b.c"),
          new TableName("Odd schema", "all \"types\"?"),
          new TableName("", "odd `name`.\t100%+\r\n表"));

  @Test
  void eachPrintedNameFindsOnlyItsTable() {
    assertThat(TABLES)
        .allSatisfy(table ->
            assertThat(TableName.find(table.toString(), "shop", TABLES)).containsExactly(table));
  }

  @Test
  void caseIsIgnoredOnlyWithoutAnExactMatch() {
    assertThat(TableName.find("Items", "shop", TABLES)).containsExactly(TABLES.get(1));
    assertThat(TableName.find("ITEMS", "shop", TABLES)).isEqualTo(TABLES.subList(0, 2));
  }

  @Test
  void aTableWithoutASchemaMayBeQualifiedByItsDatabase() {
    List<TableName> tables = List.of(new TableName("", "items"));

    assertThat(TableName.find("`shop`.`items`", "shop", tables)).isEqualTo(tables);
    assertThat(TableName.find("other.items", "shop", tables)).isEmpty();
  }

  @Test
  void anyNameSurvivesTheCodec() {
    var accidents =
        new AccidentList(
            TABLES.stream()
                .map(table ->
                    new Accident(
                        Instant.EPOCH, Accident.Kind.TRUNCATE, table.name(), table, "7", ""))
                .toList(),
            List.of("Two\nlines."));
    var data =
        new RecoveredData(
            "shop",
            TABLES.stream().map(table -> new RecoveredData.Table(table, 3)).toList(),
            List.of());

    assertThat(RecoveryCodec.decodeAccidents(RecoveryCodec.encode(accidents))).isEqualTo(accidents);
    assertThat(RecoveryCodec.decodeRecovered(RecoveryCodec.encode(data))).isEqualTo(data);
  }

  @Test
  void resultOfManyTablesKeepsTheLargestAndTheTotals() {
    List<RecoveredData.Table> tables =
        IntStream.rangeClosed(1, 20_000)
            .mapToObj(rows -> new RecoveredData.Table(new TableName("public", "t" + rows), rows))
            .toList();

    Map<String, String> values = RecoveryCodec.encode(new RecoveredData("shop", tables, List.of()));

    assertThat(RecoveryCodec.decodeRecovered(values))
        .isEqualTo(
            new RecoveredData(
                "shop", tables.subList(19_500, 20_000), 20_000, 200_010_000, List.of()));
    assertThat(values.toString()).hasSizeLessThan(20_000);
  }

  @Test
  void damagedLinesAreSkippedAndLaterFieldsAreIgnored() {
    assertThat(
            RecoveryCodec.decodeRecovered(
                    Map.of("tables", "%zz\nshort\n\tt\tmany\n\titems\t3\tlater"))
                .tables())
        .containsExactly(new RecoveredData.Table(new TableName("", "items"), 3));
  }
}
