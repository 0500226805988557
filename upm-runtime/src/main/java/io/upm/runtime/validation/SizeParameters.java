package io.upm.runtime.validation;

import io.upm.records.size.TypedSize;
import io.upm.spi.config.Parameter;
import java.math.BigInteger;
import java.util.Map;

/**
 * Reads the sizes in parameters that a plugin can't read, such as {@code 1Gi} and {@code 1.5G}. Has
 * no side effects.
 */
final class SizeParameters {
  private static final Map<String, Long> BYTES_BY_UNIT =
      Map.of("bytes", 1L, "KiB", 1L << 10, "MiB", 1L << 20);

  private SizeParameters() {}

  /** Returns such a size as a number of the parameter's unit, and any other value unchanged. */
  static String toNumber(Parameter parameter, String value) {
    Long unit =
        switch (parameter.type()) {
          case SIZE -> Long.valueOf(1);
          case INTEGER -> BYTES_BY_UNIT.get(parameter.unit());
          default -> null;
        };
    if (unit == null
        || parameter.check(value).isEmpty()
        || TimeParameters.hasFactor(parameter, value)) {
      return value;
    }
    // For such an engine 1G is a billion bytes, so 1.5G is one and a half.
    boolean isDecimal =
        parameter.unit().equals(Parameter.THOUSANDS)
            && !value.strip().matches("(?is).*(i|b|bytes?)");
    return TypedSize.parseSetting(value)
        .map(size -> isDecimal ? size.asDecimal() : size)
        .map(size -> size.wholeBytes().divideAndRemainder(BigInteger.valueOf(unit)))
        .filter(parts -> parts[1].signum() == 0)
        .map(parts -> parts[0].toString())
        .filter(number -> parameter.check(number).isEmpty())
        .orElse(value);
  }
}
