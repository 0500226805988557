package io.upm.runtime.unit.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.upm.runtime.unit.UnitDecision;
import io.upm.runtime.unit.UnitView;
import io.upm.runtime.unit.UnitViews;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodIdsTest {
  private static final PodIds GIVEN = new PodIds(1000680000, 1000690000);
  private static final PodIds ENGINE = new PodIds(1999, 1999);

  private final UnitViews views = new UnitViews();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1000680000/10000      | ''       | 1000680000 | 1000680000
          1000680000-1000689999 | 7/1,9/10 | 1000680000 | 7
          0/10000               | 7/1      |            |
          many                  | ''       |            |
          """)
  void areTheFirstOfTheRanges(String users, String groups, Long user, Long group) {
    var namespace =
        new NamespaceBuilder()
            .withNewMetadata()
            .addToAnnotations("openshift.io/sa.scc.uid-range", users)
            .addToAnnotations("openshift.io/sa.scc.supplemental-groups", groups)
            .endMetadata()
            .build();

    assertThat(PodIds.assignedBy(namespace))
        .isEqualTo(Optional.ofNullable(user).map(first -> new PodIds(first, group)));
  }

  @Test
  void aUnitKeepsThoseOfItsNamespaceWhenItsPvcIsLost() {
    give(GIVEN);
    assertThat(ids(views.decideAndKeepDocument())).isEqualTo(GIVEN);

    give(new PodIds(5, 5));

    assertThat(ids(views.decide())).isEqualTo(GIVEN);
  }

  @Test
  void aNewUnitHasThoseOfThePvcThatWasKept() {
    give(GIVEN);
    keepPvc();

    give(new PodIds(5, 5));

    assertThat(ids(views.decide())).isEqualTo(GIVEN);
  }

  @Test
  void aVolumeOfTheEnginesUserStaysHis() {
    keepPvc();

    give(GIVEN);

    assertThat(ids(views.decide())).isEqualTo(ENGINE);
  }

  @Test
  void aUnitThatRanAsTheEnginesUserDoesSoWithAnotherPvc() {
    views.decideAndKeepDocument();

    give(GIVEN);

    assertThat(ids(views.decide())).isEqualTo(ENGINE);
  }

  private void keepPvc() {
    PersistentVolumeClaim claim = views.decide().claims().getFirst();
    views.claims = Map.of(claim.getMetadata().getName(), claim);
  }

  private void give(PodIds ids) {
    views.place =
        new UnitView.UnitPlacement(
            Optional.empty(), List.of(), Map.of(), List.of(), Map.of(), Optional.of(ids));
  }

  private static PodIds ids(UnitDecision decision) {
    PodSecurityContext context =
        ((UnitDecision.PodStep.Create) decision.pod()).pod().getSpec().getSecurityContext();
    return new PodIds(context.getRunAsUser(), context.getFsGroup());
  }
}
