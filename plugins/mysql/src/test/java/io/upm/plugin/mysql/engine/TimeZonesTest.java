package io.upm.plugin.mysql.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TimeZonesTest {
  /**
   * Server initialization fails on a statement of 20,000 characters, or on one with a line break.
   */
  @Test
  void statementsAreShortAndOnOneLine() {
    assertThat(TimeZones.insertStatements())
        .hasSizeLessThan(100)
        .allSatisfy(statement -> assertThat(statement.length()).isLessThan(16_000))
        .noneMatch(statement -> statement.contains("\n"));
  }

  /**
   * The server doesn't recognize a zone with more than 370 transitions (TZ_MAX_TIMES in tzfile.h).
   */
  @Test
  void noZoneChangesTooOften() {
    var changes =
        TimeZones.insertStatements().stream()
            .filter(statement -> statement.contains("time_zone_transition "))
            .flatMap(statement -> Arrays.stream(statement.split("\\(", -1)).skip(2))
            .collect(
                Collectors.groupingBy(row -> row.replaceFirst(",.*", ""), Collectors.counting()));

    assertThat(changes).hasSizeGreaterThan(100);
    assertThat(changes.values()).allMatch(count -> count < 370);
  }

  @Test
  void areTheSameEachTimeAndAfterAccountsInTheSameRun() {
    String script = new String(TimeZones.appendTo("SELECT 1;\n".getBytes(UTF_8)), UTF_8);

    assertThat(script)
        .startsWith("SELECT 1;\nSTART TRANSACTION;\n")
        .endsWith(";\nCOMMIT;\n")
        .isASCII()
        .isEqualTo("SELECT 1;\n" + TimeZones.script(TimeZones.insertStatements()));
  }
}
