package io.upm.runtime.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.runtime.admission.ServingCertificate;
import io.upm.runtime.pki.InMemoryCa;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the runtime's own client gets the responses that it expects from an API server. */
class TrainingServerTest {
  private static final String NAMESPACE = "default";
  private static TrainingServer server;
  private static KubernetesClient client;

  @BeforeAll
  static void start() {
    var authority = InMemoryCa.ephemeral(Clock.systemUTC());
    server =
        new TrainingServer(
            new ServingCertificate(authority, Clock.systemUTC(), "localhost").context());
    client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder()
                    .withAutoConfigure(false)
                    .withMasterUrl(server.address())
                    .withCaCertData(authority.caCertificatePem())
                    .withDisableHostnameVerification(true)
                    .build())
            .build();
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  @Test
  void keepsWhatIsWrittenAndRefusesItOnceMore() {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName("key")
            .withNamespace(NAMESPACE)
            .endMetadata()
            .addToStringData("a", "b")
            .build();

    assertThat(client.resource(secret).create().getData()).containsEntry("a", "Yg==");

    assertThat(client.secrets().inNamespace(NAMESPACE).withName("key").get().getData())
        .containsEntry("a", "Yg==");
    assertThatThrownBy(() -> client.resource(secret).create())
        .isInstanceOfSatisfying(
            KubernetesClientException.class,
            refused -> assertThat(refused.getCode()).isEqualTo(409));
    assertThat(client.secrets().inNamespace("other").list().getItems()).isEmpty();
  }

  @Test
  void notifiesWatchersOfEachChange() {
    var maps = client.configMaps().inNamespace(NAMESPACE);
    client.resource(map("watched", "1")).create();
    try (var seen = maps.withName("watched").inform()) {
      await().until(() -> !seen.getStore().list().isEmpty());

      client.resource(map("watched", "2")).serverSideApply();

      await().until(() -> seen.getStore().list().getFirst().getData().equals(Map.of("n", "2")));
      maps.withName("watched").delete();
      await().until(() -> seen.getStore().list().isEmpty());
    }
  }

  @Test
  void keepsNothingOfADryRun() {
    client.resource(map("tried", "1")).dryRun().create();

    assertThat(client.configMaps().inNamespace(NAMESPACE).withName("tried").get()).isNull();
  }

  private static ConfigMap map(String name, String value) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(NAMESPACE)
        .endMetadata()
        .withData(Map.of("n", value))
        .build();
  }
}
