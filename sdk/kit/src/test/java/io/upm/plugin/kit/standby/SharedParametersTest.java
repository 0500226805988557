package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedParametersTest {
  private static final ParameterCatalog CATALOG =
      ParameterCatalog.of(
          List.of(
              Parameter.named("clients", ParameterType.INTEGER).defaultValue("100").describe(""),
              Parameter.named("cache", ParameterType.SIZE).defaultValue("(half)").describe(""),
              Parameter.named("rules", ParameterType.STRING).describe(""),
              Parameter.named("locale", ParameterType.STRING)
                  .impact(Impact.IMMUTABLE)
                  .describe("")));

  private SimulatedUnit east;
  private SimulatedUnit west;

  @BeforeEach
  void pair(@TempDir Path volumes) throws IOException {
    var bucket = new MemoryBucket();
    east = new SimulatedUnit(volumes.resolve("east"), bucket);
    west = new SimulatedUnit(volumes.resolve("west"), bucket);
    east.addKey("encryptionKey", 1);
    west.addKey("encryptionKey", 1);
    east.writable = true;
    west.seedFrom(east);
  }

  @Test
  void namesBothValuesUntilTheyAreEqual() {
    assertThat(compare(Map.of("clients", "400"), Map.of("cache", "1G")))
        .contains("cache (source: not set; standby: 1G), clients (source: 400; standby: 100).");
    assertThat(compare(Map.of("clients", "400"), Map.of("clients", "400"))).isEmpty();
  }

  @Test
  void ignoresSpellingsDefaultsAndWhatTheDataFixes() {
    assertThat(
            compare(
                Map.of("clients", "100", "cache", "1G", "rules", "a, b", "x.audit", "on"),
                Map.of("locale", "C", "cache", "1024M", "rules", "a,b", "x.audit", "true")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"rules, ldap bindpasswd=7654321", "app.jwt, word7654321", "app.pin, 7654321"})
  void comparesSecretsWithoutShowingThem(String name, String value) {
    assertThat(compare(Map.of(name, value), Map.of(name, value))).isEmpty();
    assertThat(compare(Map.of(name, value), Map.of(name, value + "0")))
        .contains(name + " (source: a hidden value; standby: a hidden value)");
    assertThat(SharedParameters.publish(east.unit()).toString()).doesNotContain("7654321");
  }

  @Test
  void limitsTheReportAndTheMessage() {
    Map<String, String> many =
        IntStream.range(0, 5000).boxed().collect(Collectors.toMap(n -> "x.n" + n, _ -> "1"));
    assertThat(compare(many, many)).startsWith("Only the source's first");
    assertThat(compare(many, Map.of())).contains(" more.").hasSizeLessThan(2000);
    assertThat(SharedParameters.publish(east.unit()).toString()).hasSizeLessThan(8300);
  }

  @Test
  void anOlderSourceIsNotTakenToHaveTheDefaults() {
    west.parameters = configured(Map.of("clients", "400"));
    assertThat(runRounds()).isEmpty();
  }

  private String compare(Map<String, String> source, Map<String, String> standby) {
    east.parameters = configured(source);
    west.parameters = configured(standby);
    return runRounds();
  }

  private String runRounds() {
    for (int round = 0; round < 8; round++) {
      for (SimulatedUnit unit : List.of(east, west)) {
        unit.now = unit.now.plusSeconds(5);
        unit.runRound();
      }
    }
    return StandbyCodec.decodeReply(west.status).differingParameters().orElse("");
  }

  private static Optional<ConfiguredParameters> configured(Map<String, String> values) {
    return Optional.of(new ConfiguredParameters(CATALOG, values, Parameter::same));
  }
}
