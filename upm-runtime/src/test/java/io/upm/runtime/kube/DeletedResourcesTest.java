package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import org.junit.jupiter.api.Test;

class DeletedResourcesTest {
  private final UnitSet set = TestManifests.set();

  @Test
  void isNotTriedAgain() {
    var control =
        DeletedResources.errorControl(set, new RuntimeException(failure(404, "unitsets", "db")));

    assertThat(control.isNoRetry()).isTrue();
  }

  @Test
  void isNothingElseThatIsMissingOrFails() {
    assertThat(
            DeletedResources.errorControl(set, failure(404, "services", "db"))
                .isDefaultErrorProcessing())
        .isTrue();
    assertThat(
            DeletedResources.errorControl(set, failure(404, "unitsets", "other"))
                .isDefaultErrorProcessing())
        .isTrue();
    assertThat(
            DeletedResources.errorControl(set, failure(409, "services", "db"))
                .isDefaultErrorProcessing())
        .isTrue();
    assertThat(
            DeletedResources.errorControl(set, new IllegalStateException("x"))
                .isDefaultErrorProcessing())
        .isTrue();
  }

  @Test
  void isCheckedAgainWhenItWasChangedMeanwhile() {
    var control = DeletedResources.errorControl(set, failure(409, "unitsets", "db"));

    assertThat(control.isNoRetry()).isTrue();
    assertThat(control.getScheduleDelay()).isPresent();
  }

  @Test
  void isWhatKubernetesWillNotMakeBecauseItsNamespaceGoes() {
    var refusal =
        new KubernetesClientException(
            "refused",
            403,
            new StatusBuilder()
                .withCode(403)
                .withNewDetails()
                .withKind("pods")
                .addNewCause()
                .withReason("NamespaceTerminating")
                .endCause()
                .endDetails()
                .build());

    assertThatThrownBy(() ->
            new RefusableWrites()
                .run(
                    "the Pod",
                    () -> {
                      throw refusal;
                    }))
        .as("it is no problem of the object's")
        .isSameAs(refusal);
    assertThat(DeletedResources.errorControl(set, refusal).isNoRetry()).isTrue();
  }

  private static KubernetesClientException failure(int code, String kind, String name) {
    return new KubernetesClientException(
        "refused",
        code,
        new StatusBuilder()
            .withCode(code)
            .withNewDetails()
            .withKind(kind)
            .withName(name)
            .endDetails()
            .build());
  }
}
