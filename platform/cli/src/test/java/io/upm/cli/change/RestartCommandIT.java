package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Unit;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restarts an OnDelete unit whose Pod changes after the command has read it. */
@Timeout(120)
@Tag("side-by-side")
@SuppressWarnings("NullAway.Init") // set before each test
class RestartCommandIT {
  private static final String UNIT = "solo";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private TestCluster cluster;

  @BeforeEach
  void createUnit() throws IOException {
    cluster = TestCluster.open();
    cluster.applyUnit(UNIT);
    cluster
        .client()
        .resources(Unit.class)
        .inNamespace(cluster.namespace())
        .withName(UNIT)
        .patch(MERGE, "{\"spec\": {\"podUpdatePolicy\": \"OnDelete\"}}");
    createPod();
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void deletesAPodWhoseStatusHasChanged() {
    restartAfter(
        () -> pod().subresource("status").patch(MERGE, "{\"status\": {\"message\": \"changed\"}}"));

    assertThat(hasLivePod()).isFalse();
  }

  @Test
  void keepsAPodThatHasAlreadyReplacedTheObservedOne() {
    restartAfter(() -> {
      pod().withGracePeriod(0).delete();
      createPod();
    });

    assertThat(hasLivePod()).isTrue();
  }

  @Test
  void acceptsThatThePodIsAlreadyGone() {
    restartAfter(() -> pod().withGracePeriod(0).delete());
  }

  private void restartAfter(Runnable change) {
    RacingCommand.run(cluster, change, "restart", "unit/" + UNIT, "--wait=false");
  }

  private boolean hasLivePod() {
    Pod pod = pod().get();
    return pod != null && !pod.isMarkedForDeletion();
  }

  private PodResource pod() {
    return cluster.client().pods().inNamespace(cluster.namespace()).withName(UNIT);
  }

  private void createPod() {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(UNIT)
            .endMetadata()
            .withNewSpec()
            .withNodeSelector(Map.of("upm.test/nowhere", "true"))
            .addNewContainer()
            .withName("acme")
            .withImage("acme:1.2.3")
            .endContainer()
            .endSpec()
            .build();
    cluster.client().resource(pod).inNamespace(cluster.namespace()).create();
  }
}
