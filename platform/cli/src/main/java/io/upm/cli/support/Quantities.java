package io.upm.cli.support;

import io.upm.operations.ViewException;
import io.upm.operations.operation.QuantityText;
import java.util.function.UnaryOperator;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The converters for options whose values are {@linkplain QuantityText quantities}. */
public final class Quantities {
  private Quantities() {}

  /** Reads a size. */
  public static final class Size implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return read(text, QuantityText::size);
    }
  }

  /** Reads a number of cores or millicores. */
  public static final class Cpu implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return read(text, QuantityText::cpu);
    }
  }

  private static String read(String text, UnaryOperator<String> parser) {
    try {
      return parser.apply(text);
    } catch (ViewException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
