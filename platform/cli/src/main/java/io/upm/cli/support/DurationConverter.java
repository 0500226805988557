package io.upm.cli.support;

import io.upm.records.time.TypedDuration;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration on the command line. */
public final class DurationConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    return TypedDuration.parse(text)
        .orElseThrow(() ->
            new TypeConversionException(
                "'%s' is not a valid duration: %s"
                    .formatted(text, TypedDuration.advice(text, "one such as 90s, 5m, 1h or 7d"))));
  }
}
