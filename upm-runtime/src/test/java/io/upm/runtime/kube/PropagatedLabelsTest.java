package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PropagatedLabelsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "applyset.kubernetes.io/part-of",
        "argocd.argoproj.io/instance",
        "argocd.argoproj.io/tracking-id",
        "helm.sh/chart",
        "helm.toolkit.fluxcd.io/name",
        "kapp.k14s.io/app",
        "kustomize.toolkit.fluxcd.io/name",
        "meta.helm.sh/release-name",
        "objectset.rio.cattle.io/hash"
      })
  void handsTheMarkOfAToolOnToNothing(String key) {
    assertThat(PropagatedLabels.forOwned(Map.of(key, "shop"))).isEmpty();
    assertThat(PropagatedLabels.forUnowned(Map.of(key, "shop"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"app.kubernetes.io/instance", "app.kubernetes.io/managed-by"})
  void handsWhatUsersSelectPodsByOnToWhatHasAnOwner(String key) {
    assertThat(PropagatedLabels.forOwned(Map.of(key, "shop"))).containsEntry(key, "shop");
    assertThat(PropagatedLabels.forUnowned(Map.of(key, "shop"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app.kubernetes.io/name",
        "field.cattle.io/projectId",
        "myhelm.sh/team",
        "release",
        "unit-operator/unitset.name",
        "upm.api/service-group.name"
      })
  void handsAllElseOnToEverything(String key) {
    assertThat(PropagatedLabels.forOwned(Map.of(key, "shop"))).containsEntry(key, "shop");
    assertThat(PropagatedLabels.forUnowned(Map.of(key, "shop"))).containsEntry(key, "shop");
  }

  @Test
  void handsNothingOnWhereThereAreNoLabels() {
    assertThat(PropagatedLabels.forUnowned(null)).isEmpty();
  }
}
