package io.upm.runtime.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.TestManifests;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.unit.UnitViews;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginForecastTest {
  @ParameterizedTest
  @ValueSource(strings = {"max_links", "max-links", "Max_Links"})
  void aDefaultDoesNotCountWhereTheSetHasAValue(String name) {
    assertThat(changes("spec/parameters={%s: 5}".formatted(name))).isEmpty();
    assertThat(changes("spec/parameters={}"))
        .containsExactly(new FieldChange("default of max_links", "100", "200"));
  }

  @Test
  void namesAUnitWhoseAgentCannotRunTheBuild() {
    var next = new AcmeEngine();
    next.requiredSpi = ">=0.1.5 & <0.2.0";
    var forecast = new PluginForecast(TestManifests.set(), Optional.empty(), next);

    assertThat(
            forecast.describeOldAgent(
                TestManifests.unit(UnitViews.BY_HAND, "status={agent: {version: 0.4.0}}")))
        .contains(
            "unit solo-0 keeps its plugin until its agent is upgraded, because plugin acme@1.0.0 needs SPI >=0.1.5 & <0.2.0, and the agent has 0.1.4");
    assertThat(
            forecast.describeOldAgent(
                TestManifests.unit(
                    UnitViews.BY_HAND, "status={agent: {version: 0.5.0, spi: 0.1.5}}")))
        .isEmpty();
  }

  private static List<FieldChange> changes(String edit) {
    return new PluginForecast(TestManifests.set(edit), Optional.of(engine("100")), engine("200"))
        .parameters();
  }

  /** Returns an engine that has one parameter, with the given default. */
  private static Engine engine(String value) {
    var acme = new AcmeEngine();
    var catalog =
        ParameterCatalog.of(
            List.of(
                Parameter.named("max_links", ParameterType.INTEGER)
                    .defaultValue(value)
                    .describe("most links")));
    return (Engine)
        Proxy.newProxyInstance(
            Engine.class.getClassLoader(),
            new Class<?>[] {Engine.class},
            (proxy, method, arguments) ->
                method.getName().equals("parameters") ? catalog : method.invoke(acme, arguments));
  }
}
