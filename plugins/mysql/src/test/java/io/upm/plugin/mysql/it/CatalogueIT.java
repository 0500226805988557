package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.MysqlParameters;
import io.upm.plugin.mysql.live.VariableValues;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterType;
import io.upm.testkit.engine.LocalImages;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the catalog with what a real server reports about its variables. */
@ParameterizedClass(name = "{0}")
@MethodSource("units")
final class CatalogueIT {
  private static final int READ_ONLY_VARIABLE = 1238;
  private static final int REPLICATION_MUST_STOP = 3017;

  /** The catalog need not allow smaller values, to which the server may give a special meaning. */
  private static final BigDecimal LEAST = BigDecimal.TWO;

  private static final BigDecimal ENOUGH = BigDecimal.valueOf(Integer.MAX_VALUE);

  private final MysqlUnit unit;
  private final List<Parameter> parameters;

  CatalogueIT(MysqlUnit unit) {
    this.unit = unit;
    this.parameters = MysqlParameters.of(unit.instance().version()).all();
  }

  static Stream<MysqlUnit> units() {
    return new LocalImages("mysql")
        .all().stream()
            .map(image ->
                MysqlUnit.running(MysqlUnit.Plan.of(image, "rpl_semi_sync", 0).withMemory(1024)));
  }

  private record Variable(String value, String source, BigDecimal least, BigDecimal most) {
    static Variable of(Map<String, String> row) {
      return new Variable(
          row.getOrDefault("value", ""),
          row.getOrDefault("source", ""),
          new BigDecimal(row.getOrDefault("least", "0")),
          new BigDecimal(row.getOrDefault("most", "0")));
    }
  }

  private Map<String, Variable> variables() {
    return unit
        .rows(
            """
            SELECT i.variable_name AS name, g.variable_value AS value,
              i.variable_source AS source, i.min_value AS least, i.max_value AS most
            FROM performance_schema.variables_info i
            JOIN performance_schema.global_variables g USING (variable_name)\
            """)
        .stream()
        .collect(Collectors.toMap(row -> row.get("name"), Variable::of));
  }

  private static String variable(Parameter parameter) {
    return VariableValues.variable(parameter.name());
  }

  @Test
  void everyParameterIsAVariableOfTheServer() {
    Map<String, Variable> variables = variables();

    assertThat(parameters)
        .hasSizeGreaterThanOrEqualTo(88)
        .allSatisfy(one -> assertThat(variables).containsKey(variable(one)));
  }

  @Test
  void boundsAreWithinThoseOfTheServer() {
    Map<String, Variable> variables = variables();
    var wider = new ArrayList<String>();
    var narrower = new ArrayList<String>();
    for (Parameter parameter : parameters) {
      Variable variable = variables.get(variable(parameter));
      Parameter.Range range = parameter.range();
      if (range.minimum() == null || range.maximum() == null) {
        continue;
      }
      // The server reports integer bounds, even where it accepts 99.99.
      BigDecimal most = range.maximum().setScale(0, RoundingMode.FLOOR);
      if (range.minimum().compareTo(variable.least()) < 0 || most.compareTo(variable.most()) > 0) {
        wider.add(
            "%s %s, the server has %s to %s"
                .formatted(parameter.name(), range, variable.least(), variable.most()));
      }
      boolean fewer =
          range.minimum().compareTo(variable.least().max(LEAST)) > 0
              || range.maximum().compareTo(variable.most().min(ENOUGH)) < 0;
      if (fewer && parameter.type() != ParameterType.DECIMAL) {
        narrower.add(
            "%s %s, the server has %s to %s"
                .formatted(parameter.name(), range, variable.least(), variable.most()));
      }
    }
    assertThat(wider).isEmpty();
    assertThat(narrower).isEmpty();
  }

  /** The applier runs during the test, because it prevents changes to some variables. */
  @Test
  void dynamicOnesCanBeSetAndOthersCannot() throws SQLException {
    var wrong = new ArrayList<String>();
    try (MysqlSession session = unit.admin()) {
      session.run(
          "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_AUTO_POSITION = 1");
      session.run("START REPLICA SQL_THREAD");
      for (Parameter parameter : parameters) {
        int error = setToItself(session, variable(parameter));
        boolean fine =
            parameter.impact() == Impact.DYNAMIC
                ? error == 0
                : error == READ_ONLY_VARIABLE || error == REPLICATION_MUST_STOP;
        if (!fine) {
          wrong.add("%s %s: error %d".formatted(parameter.name(), parameter.impact(), error));
        }
      }
      session.run("STOP REPLICA");
      session.run("RESET REPLICA ALL");
    }
    assertThat(wrong).isEmpty();
  }

  private static int setToItself(MysqlSession session, String variable) {
    try {
      session.run("SET GLOBAL %1$s = @@global.%1$s".formatted(variable));
      return 0;
    } catch (SQLException e) {
      return e.getErrorCode();
    }
  }

  @Test
  void allowedValuesAreTakenByTheServer() throws SQLException {
    var refused = new ArrayList<String>();
    try (MysqlSession session = unit.admin()) {
      for (Parameter parameter : parameters) {
        for (String value : parameter.range().values()) {
          if (VariableValues.impact(parameter, "", value) != Impact.DYNAMIC) {
            continue;
          }
          try {
            boolean number = value.matches("\\d+");
            session.run(
                "SET GLOBAL %s = ?".formatted(parameter.name()),
                number ? (Object) Long.valueOf(value) : value);
          } catch (SQLException e) {
            refused.add(parameter.name() + "=" + value + ": " + e.getMessage());
          }
        }
      }
    }
    unit.stop();
    unit.start();
    assertThat(refused).isEmpty();
  }

  @Test
  void defaultsAreThoseOfTheServer() {
    Map<String, Variable> variables = variables();
    var wrong = new ArrayList<String>();
    int compared = 0;
    for (Parameter parameter : parameters) {
      Variable variable = variables.get(variable(parameter));
      if (variable.source().equals("COMPILED") && !parameter.defaultValue().startsWith("(")) {
        compared++;
        if (!same(parameter, variable.value())) {
          wrong.add(
              "%s: %s, the server has %s"
                  .formatted(parameter.name(), parameter.defaultValue(), variable.value()));
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(compared).isGreaterThan(100);
  }

  private static boolean same(Parameter parameter, String value) {
    String expected = parameter.defaultValue();
    return switch (parameter.type()) {
      case INTEGER, SIZE, DECIMAL -> new BigDecimal(expected).compareTo(new BigDecimal(value)) == 0;
      case SET -> List.of(expected.split(",", -1)).containsAll(List.of(value.split(",", -1)));
      default -> expected.toLowerCase(Locale.ROOT).equals(value.toLowerCase(Locale.ROOT));
    };
  }

  /**
   * This also checks that each name is an option and that its value is parsed, which the variable
   * alone doesn't show.
   */
  @Test
  void theServerTakesEveryDefaultFromTheFile() {
    var all = new HashMap<String, String>();
    for (Parameter parameter : parameters) {
      boolean sized = parameter.defaultValue().startsWith("(");
      if (!sized && parameter.type() != ParameterType.STRING) {
        all.put(parameter.name(), parameter.defaultValue());
      }
    }
    var plan =
        MysqlUnit.Plan.of(unit.box().image(), "rpl_semi_sync", 1)
            .withMemory(1024)
            .withParameters(all);
    try (MysqlUnit other = MysqlUnit.running(plan)) {
      // UPM sets this option for builds with NUMA support, and other builds ignore it.
      assertThat(other.box().log())
          .doesNotContainPattern("unknown variable '(?!loose_innodb_numa_interleave)");
      assertThat(other.value("SELECT @@global.super_read_only")).isEqualTo("1");
    }
  }
}
