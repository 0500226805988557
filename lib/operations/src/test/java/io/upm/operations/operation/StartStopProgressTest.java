package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.ViewException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StartStopProgressTest {
  private static final String LOST = "DataLost";

  @Test
  void givesUpWhatUnitsWaitForNow() {
    assertThat(
            StartStopProgress.unitsWithLostData(
                whole(unit(0, LOST), unit(1, "Serving"), unit(2, LOST))))
        .hasToString("{db-0=claim-0, db-2=claim-2}");
  }

  @Test
  void acceptsNoLossThatIsStillToCome() {
    assertThatThrownBy(() -> StartStopProgress.unitsWithLostData(whole(unit(0, "Serving"))))
        .isInstanceOf(ViewException.class)
        .hasMessage(
            "UnitSet db has not lost any data, so --accept-data-loss doesn't apply. Run: upm start db");
  }

  @Test
  void endsIfTheSetIsHibernatedMeanwhile() {
    UnitSet set =
        Serialization.unmarshal(
            "metadata: {name: db}\nspec: {type: acme, units: 1, hibernate: true}", UnitSet.class);
    var now =
        new Target(
            "demo", "db-0", Optional.of(set), false, List.of(unit(0, "Hibernated")), List.of(), "");

    assertThat(StartStopProgress.check(now, List.of("db-0"), /* running= */ false).done()).isTrue();
    assertThatThrownBy(() -> StartStopProgress.check(now, List.of("db-0"), /* running= */ true))
        .hasMessageContaining("upm start db -n demo");
  }

  private static Target whole(Unit... units) {
    return new Target("demo", "db", Optional.empty(), true, List.of(units), List.of(), "");
  }

  private static Unit unit(int ordinal, String reason) {
    return TestManifests.unit(
        """
        kind: Unit
        metadata: {name: db-%1$d, namespace: demo, generation: 1}
        spec: {template: {spec: {containers: [{name: acme}]}}}
        status:
          dataClaim: claim-%1$d
          conditions: [{type: Ready, status: "False", reason: %2$s}]
        """
            .formatted(ordinal, reason));
  }
}
