package io.upm.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Clone;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.planner.CloneObstacle;
import io.upm.operations.planner.ClonePlanner;
import io.upm.operations.planner.ObjectWrite;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClonePlannerTest {
  private static final Instant CREATED = Instant.parse("2027-01-04T09:00:00Z");

  /** An expiry reads nothing, so this sends no request. */
  @AutoClose
  private static final KubernetesClient UNUSED =
      new KubernetesClientBuilder().withConfig(Config.empty()).build();

  @ParameterizedTest
  @CsvSource({"P2D, 2d2m", "PT90M, 1h32m", "PT1S, 1m25s"})
  void anExpiryIsWrittenAsPeopleReadIt(Duration remaining, String expiresAfter) {
    Clone clone =
        Serialization.unmarshal(
            "metadata: {name: dev, namespace: shop, uid: a, creationTimestamp: '%s'}\nspec: {unitSet: orders}"
                .formatted(CREATED),
            Clone.class);
    var planner = new ClonePlanner(new NamespaceReader(UNUSED, "shop"), CREATED.plusMillis(84_500));

    ObjectWrite write = planner.expireIn(clone, remaining).writes().getFirst();

    assertThat(write.body().at("/spec/expiresAfter").asText()).isEqualTo(expiresAfter);
    assertThat(ClonePlanner.parseLifetime(expiresAfter).map(CREATED::plus))
        .contains(planner.expiryIn(clone, remaining));
  }

  @Test
  void aTimeAfterTheSourcesHibernationIsRefused() {
    UnitSet source =
        Serialization.unmarshal(
            "metadata: {name: orders}\nspec: {hibernate: true}\nstatus: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '%s'}]}"
                .formatted(CREATED),
            UnitSet.class);

    assertThat(CloneObstacle.ofHibernation(source, CREATED.minusSeconds(1))).isEmpty();
    assertThat(CloneObstacle.ofHibernation(source, CREATED.plusSeconds(1)))
        .hasValueSatisfying(obstacle -> assertThat(obstacle.message()).contains("is hibernated"));
  }
}
