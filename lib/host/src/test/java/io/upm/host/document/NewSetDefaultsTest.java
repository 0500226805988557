package io.upm.host.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewSetDefaultsTest {
  private static final Parameter LOG =
      Parameter.named("log", ParameterType.STRING).defaultValue("off").describe("The log.");
  private static final RevisedDefault ON =
      new RevisedDefault("Log", "It logs.", Map.of("log", "on"));

  @Test
  void showsTheNewValueAndNamesTheOldOne() {
    assertThat(NewSetDefaults.applyTo(LOG, List.of(ON)))
        .extracting(Parameter::defaultValue, Parameter::description)
        .containsExactly("on", "The log. An older set has off until it adopts Log.");
  }

  @Test
  void aValueThatNotAllNewSetsGetIsNotTheDefault() {
    assertThat(NewSetDefaults.applyTo(LOG, List.of(ON.optIn()))).isEqualTo(LOG);
    assertThat(NewSetDefaults.applyTo(LOG, List.of(ON.inModes("ring").withCertificate())))
        .extracting(Parameter::defaultValue, Parameter::description)
        .containsExactly("off", "The log. A new set in the mode ring with a certificate gets on.");
  }
}
