package io.upm.runtime.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeParametersTest {
  @ParameterizedTest
  @CsvSource({
    "1.5G, 1500000000",
    "1.5g, 1500000000",
    "2.5m, 2500000",
    "1.5gb, 1610612736",
    "1.5Gi, 1610612736",
    "2G, 2G"
  })
  void oneLetterIsAFactorOfAThousandIfTheEngineReadsItSo(String typed, String sent) {
    assertThat(SizeParameters.toNumber(size(Parameter.THOUSANDS), typed)).isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource({"1.5G, 1610612736", "2.5m, 2621440"})
  void otherwiseItIsBinary(String typed, String sent) {
    assertThat(SizeParameters.toNumber(size("bytes"), typed)).isEqualTo(sent);
  }

  private static Parameter size(String unit) {
    return Parameter.named("buffer", ParameterType.SIZE).unit(unit).describe("A size.");
  }
}
