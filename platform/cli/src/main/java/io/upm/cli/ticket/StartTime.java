package io.upm.cli.ticket;

import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code --not-before}. A time needs its zone, because a guess could be hours too early. */
final class StartTime implements ITypeConverter<Instant> {
  @Override
  public Instant convert(String text) {
    return parse(text, Instant.now());
  }

  static Instant parse(String text, Instant now) {
    return TypedDuration.parse(text.strip().replaceFirst("^\\+", ""))
        .map(delay -> now.plus(delay).truncatedTo(ChronoUnit.SECONDS))
        .or(() -> TypedTime.parse(text))
        .orElseThrow(() ->
            new TypeConversionException(
                "'%s' is not a valid start: %s, or a delay such as 90m, 2h or 1d"
                    .formatted(text, TypedTime.advice(text))));
  }
}
