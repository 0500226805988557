package io.upm.runtime.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.operations.plan.Redaction;
import io.upm.records.log.LogLiterals;
import io.upm.records.log.QuotedErrors;
import io.upm.records.size.TypedSize;
import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedPeriod;
import io.upm.records.time.TypedTime;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.EngineVersion;
import io.upm.testkit.fuzz.Fuzzer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fuzzes the parsers of the shared modules that read what a tenant has typed or logged. */
class TypedTextFuzzTest {

  @Test
  void durations() {
    Fuzzer.of("1.5h 30m", "P1DT2H", "14 days, 1 hour")
        .runWithText(text -> {
          TypedDuration.parse(text)
              .ifPresent(length -> assertThat(length.toNanos()).isNotNegative());
          TypedDuration.parse(text)
              .filter(_ -> TypedPeriod.isValid(text))
              .ifPresent(length ->
                  assertThat(TypedDuration.parse(TypedPeriod.normalize(text))).contains(length));
        });
  }

  @Test
  void sizesMeanTheSameToKubernetes() {
    Fuzzer.of("1.5Gi", "512 MB", "10G", "1e3", "64k")
        .runWithText(text -> {
          assertThat(TypedSize.advice(text)).isNotEmpty();
          Sizes.bytes(text).ifPresent(bytes -> assertThat(bytes).isPositive());
          TypedSize.parse(text)
              .ifPresent(size ->
                  assertThat(new Quantity(size.quantity()).getNumericalAmount())
                      .isCloseTo(size.bytes(), withinPercentage(1e-9)));
        });
  }

  @Test
  void times() {
    Fuzzer.of(
            "2027-01-02T15:04:05.5+01:00",
            "2027-01-02 15:04 Etc/GMT+1",
            "2027-01-02 15:04 CET",
            "Sat Jan  2 15:04:00 UTC 2027")
        .runWithText(text -> {
          var _ = TypedTime.parse(text);
          assertThat(TypedTime.advice(text)).isNotEmpty();
        });
  }

  @Test
  void versions() {
    Fuzzer.of("8.4.2", "17.12-valkey").runWithText(EngineVersion::tryParse);
  }

  @Test
  void parameters() {
    List<Parameter> parameters =
        List.of(
            Parameter.named("a", ParameterType.INTEGER).unit("seconds").describe("A time."),
            Parameter.named("b", ParameterType.INTEGER).unit("MiB").describe("A size."),
            Parameter.named("c", ParameterType.DECIMAL).unit("percent").describe("A share."),
            Parameter.named("d", ParameterType.SIZE).unit(Parameter.THOUSANDS).describe("A size."));
    Fuzzer.of("30m", "1.5 GiB", "75 %", "-12")
        .runWithText(text -> {
          for (Parameter parameter : parameters) {
            String value =
                SizeParameters.toNumber(parameter, TimeParameters.toNumber(parameter, text));
            if (parameter.check(value).isEmpty()) {
              parameter.normalize(value);
            }
          }
        });
  }

  @Test
  void cronSchedules() {
    Instant now = Instant.parse("2027-03-28T00:30:00Z");
    Fuzzer.of("0 2 * * SUN", "*/15 1-5,22 1,31 JAN-MAR 1-5/2", "@daily")
        .including("0 0 31 2 *", "0 0 * * 1-", "/ * * * *", "* * * * 1-5/\1")
        // The library searches a fixed number of years for a day that doesn't exist.
        .mayAllocate(128)
        .mayThrow(IllegalArgumentException.class)
        .runWithText(text -> {
          CronTimes times = CronTimes.of(text, ZoneId.of("Europe/Berlin"));
          times.next(now).ifPresent(next -> assertThat(next).isAfter(now));
          times.last(now).ifPresent(last -> assertThat(last).isBeforeOrEqualTo(now));
        });
  }

  @Test
  void scriptsInPlans() {
    Fuzzer.of(
            "CREATE USER a PASSWORD 'b'; -- c\n/* d */ INSERT INTO `e` VALUES ('${secret:f}', \"g\");\nDO $h$ SELECT $$i$$ $h$;\nCOPY j FROM stdin;\nk\n\\.\n",
            "host=a password='b c' postgres://d:e@f/g?token=h ldapbindpasswd=\"i\"")
        .including(
            "SELECT " + "/* ".repeat(50_000),
            "\n".repeat(100_000),
            "password".repeat(20_000),
            "-----BEGIN PRIVATE KEY-----".repeat(8000))
        .runWithText(Redaction::inValue);
  }

  @Test
  void errorsInMessages() {
    Fuzzer.of(
            "Duplicate entry 'a' for key 'b'; invalid input syntax for type integer: \"c\". COPY d, line 1: value \"e\" is out of range",
            "spec.parameters.variables.a: \"b\" is not allowed: at or near <redacted> Key (c)=(d) already exists")
        .including("at or near <redacted> ".repeat(5000))
        .runWithText(QuotedErrors::mask);
  }

  @Test
  void logs() {
    Fuzzer.of(
            "2027-01-02 15:04:05.123 UTC [7] ERROR:  duplicate key \"a\" at character 9\n2027-01-02 15:04:05.123 UTC [7] STATEMENT:  INSERT INTO b /* c */\n\tVALUES ($1, 'd', $e$f$e$)",
            "# Time: 2027-01-02T15:04:05Z\nSET timestamp=1;\nSELECT `a`, 1.5, \"b\" -- c\n2027-01-02T15:04:05Z 8 [ERROR] [MY-1] [Repl] Duplicate entry 'd', Error_code: 1062",
            "[2027-01-02T15:04:05,123][WARN ][a] source[{\"b\":1}]\njava.io.IOException: c\n\tat a.b(C.java:1)\n7:M 02 Jan 2027 15:04:05.123 # d 'e'")
        .runWithText(text -> {
          var log = new LogLiterals();
          text.lines().forEach(log::mask);
        });
  }
}
