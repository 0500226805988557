package io.upm.cli.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.upm.cli.UpmCli;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the command against a real API server. The hub has no Pod. */
@Timeout(120)
@Tag("side-by-side")
@SuppressWarnings("NullAway.Init") // set before each test
class HubOpenCommandIT {
  private static final Map<String, String> LABELS = Map.of("app.kubernetes.io/name", "upm-hub");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private TestCluster cluster;

  @BeforeEach
  void open() throws IOException {
    cluster = TestCluster.open();
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void saysHowToInstallAMissingHub() {
    assertThat(run()).isEqualTo(3);
    assertThat(err.toString()).contains("isn't installed", "--set hub.enabled=true");
  }

  @Test
  void usesThePublicUrlAndReplacesTheEarlierLink() {
    install(new EnvVar("UPM_HUB_URL", "https://upm.example.com", null));

    assertThat(run("--print")).isZero();
    assertThat(run("--print")).isZero();

    String link = out.toString().lines().toList().getLast();
    assertThat(link).startsWith("https://upm.example.com/login#token=");
    Secret expected = new OneTimeLogin(link.replaceFirst(".*=", ""), Instant.EPOCH).secret("any");
    assertThat(HubLoginTest.value(secret(), "sha256"))
        .isEqualTo(HubLoginTest.value(expected, "sha256"));
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void aGivenAddressComesFirst() {
    install(new EnvVar("UPM_HUB_URL", "https://upm.example.com", null));

    assertThat(run("--print", "--address", "localhost:9000")).isZero();
    assertThat(out.toString()).startsWith("http://localhost:9000/login#token=");
  }

  @Test
  void printingWithoutAnAddressNamesThePortToForward() {
    install();

    assertThat(run("--print", "--port", "9000")).isZero();
    assertThat(out.toString()).startsWith("http://127.0.0.1:9000/login#token=");
    assertThat(err.toString()).contains("port-forward service/upm-hub 9000:http");
  }

  @Test
  void forwardsOnlyToAReadyHub() {
    install();

    assertThat(run()).isEqualTo(1);
    assertThat(err.toString()).contains("the hub has no ready Pod");
    assertThat(out.toString()).isEmpty();
  }

  private void install(EnvVar... environment) {
    var deployment =
        new DeploymentBuilder()
            .withNewMetadata()
            .withName("upm-hub")
            .withLabels(LABELS)
            .endMetadata()
            .withNewSpec()
            .withReplicas(0)
            .withNewSelector()
            .withMatchLabels(LABELS)
            .endSelector()
            .withNewTemplate()
            .withNewMetadata()
            .withLabels(LABELS)
            .endMetadata()
            .withNewSpec()
            .addNewContainer()
            .withName("hub")
            .withImage("upm.local/upm-hub:1")
            .withEnv(environment)
            .endContainer()
            .endSpec()
            .endTemplate()
            .endSpec()
            .build();
    cluster.client().resource(deployment).inNamespace(cluster.namespace()).create();
  }

  private Secret secret() {
    return cluster.get(Secret.class, OneTimeLogin.SECRET);
  }

  private int run(String... options) {
    Stream<String> command =
        Stream.of(
            "hub", "open", "-n", cluster.namespace(), "--kubeconfig", TestCluster.kubeconfig());
    return UpmCli.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
