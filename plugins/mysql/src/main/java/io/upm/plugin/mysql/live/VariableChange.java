package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterType;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A change of one variable. Its name comes from the catalog, so it is safe to put into a statement.
 * Values are bound.
 *
 * @param parameter the catalog's entry
 * @param before the value that the server showed
 * @param after the new value; null for the server's default
 */
public record VariableChange(Parameter parameter, String before, @Nullable String after) {
  public String name() {
    return parameter.name();
  }

  private String variable() {
    return VariableValues.variable(name());
  }

  void apply(MysqlSession session) throws SQLException {
    set(session, after);
  }

  void revert(MysqlSession session) throws SQLException {
    set(session, before);
  }

  /** Reads the value that the server took, which may be rounded. */
  String read(MysqlSession session) throws SQLException {
    return session.global(variable());
  }

  /** Whether a value from the server equals the new one. */
  boolean isApplied(String now) {
    return after == null || VariableValues.same(parameter, now, after);
  }

  /** Whether a value from the server equals the previous one. */
  boolean isReverted(String now) {
    return VariableValues.same(parameter, now, before);
  }

  private void set(MysqlSession session, @Nullable String value) throws SQLException {
    if (value == null) {
      session.run("SET GLOBAL %s = DEFAULT".formatted(variable()));
    } else {
      session.run(
          "SET GLOBAL %s = ?".formatted(variable()),
          bindValue(parameter.type(), parameter.normalize(value)));
      if (name().equals(BufferPool.SIZE)) {
        BufferPool.awaitResize(
            session, Parameter.bytes(value).map(BigDecimal::toBigIntegerExact).orElseThrow());
      }
    }
  }

  /** The server accepts numbers only as numbers, and keywords only as strings. */
  private static Object bindValue(ParameterType type, String value) {
    return switch (type) {
      case INTEGER -> number(new BigDecimal(value));
      case DECIMAL -> new BigDecimal(value);
      case SIZE -> number(Parameter.bytes(value).orElseThrow());
      case BOOLEAN ->
          switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "on", "true" -> "ON";
            default -> "OFF";
          };
      case ENUMERATION -> value.matches("\\d{1,18}") ? Long.valueOf(value) : value;
      case SET, STRING -> value;
    };
  }

  /** Converts an integer, which may exceed the range of a long. */
  private static Object number(BigDecimal value) {
    return value.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0
        ? Long.valueOf(value.longValueExact())
        : value;
  }
}
