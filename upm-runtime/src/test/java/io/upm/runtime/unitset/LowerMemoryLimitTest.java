package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.runtime.admission.AdmissionValidator;
import io.upm.runtime.admission.SetLookup;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.validation.SetSubject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The set's memory limit starts at 4Gi. */
class LowerMemoryLimitTest {
  private static final String ONE_UNIT = "spec/units=1";
  private static final String LOWER = "spec/resources/limits/memory=2Gi";

  private final SetWorld world = new SetWorld(ONE_UNIT);

  @ParameterizedTest
  @CsvSource({"3000Mi, 3000Mi", "5000Mi, 4096Mi"})
  void aLimitBelowTheDataChangesNoUnitUntilItIsReverted(String needed, String advised) {
    world.minimumMemory = Optional.of(needed);
    world.run();
    String before = CanonicalJson.hash(world.units);

    assertThat(warningsAboutLowerLimit())
        .singleElement()
        .asString()
        .contains("use at least " + advised, "db-0");
    assertThat(world.edit(ONE_UNIT, LOWER).step().problems())
        .extracting("field")
        .containsExactly("spec.resources.limits.memory");
    assertThat(CanonicalJson.hash(world.units)).isEqualTo(before);

    assertThat(world.edit(ONE_UNIT).step().problems()).isEmpty();
  }

  @Test
  void aLimitThatHoldsTheDataIsRolledOut() {
    world.minimumMemory = Optional.of("2048Mi");
    world.run();
    String before = CanonicalJson.hash(world.units);

    assertThat(warningsAboutLowerLimit()).isEmpty();
    world.edit(ONE_UNIT, LOWER).run();

    assertThat(CanonicalJson.hash(world.units)).isNotEqualTo(before);
  }

  private List<String> warningsAboutLowerLimit() {
    var lookup =
        new SetLookup() {
          @Override
          public SetSubject.Surroundings existingState(SetRef set) {
            return SetSubject.Surroundings.UNKNOWN;
          }

          @Override
          public List<Unit> units(SetRef set) {
            return List.copyOf(world.units.values());
          }
        };
    ObjectNode request = TestManifests.tree("kind: {kind: UnitSet}");
    request.set("oldObject", TestManifests.tree(TestManifests.SET, ONE_UNIT));
    request.set("object", TestManifests.tree(TestManifests.SET, ONE_UNIT, LOWER));
    return new AdmissionValidator(
            TestManifests.SERIALIZATION, world.engine, (_, _) -> Optional.empty(), Set::of, lookup)
        .validate(request)
        .warnings();
  }
}
