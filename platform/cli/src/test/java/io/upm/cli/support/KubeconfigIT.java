package io.upm.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.TestManifests;
import io.upm.cli.ToolRun;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Credential plugins and {@code tls-server-name} with a real API server. kubectl is the reference.
 */
@SuppressWarnings("NullAway.Init") // set before each test
class KubeconfigIT {
  private static final String API_VERSION = "client.authentication.k8s.io/v1";
  private static final String EXEC = "users/0/user/exec/";
  private static final String SERVER_NAME = "clusters/0/cluster/tls-server-name=";
  private static final List<String> KUBECTL = List.of("kubectl", "get", "--raw", "/apis");
  private static final List<String> UPM =
      ToolRun.command(System.getProperty("java.class.path"), "get", "unitsets");

  @TempDir Path folder;
  private TestCluster cluster;
  private Config admin;
  private Path kubeconfig;

  @BeforeEach
  void open() throws IOException {
    cluster = TestCluster.open();
    admin = cluster.client().getConfiguration();
    kubeconfig = folder.resolve("kubeconfig");
    answer(adminCertificate());
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void showsAWarningAndGivesThePluginWhatKubectlDoes() throws Exception {
    configure(
        "echo \"Warning: $1 $REGION.\" >&2; cat >>input",
        EXEC + "args=['$a b']",
        EXEC + "env=[{name: REGION, value: north}]",
        EXEC + "provideClusterInfo=true",
        SERVER_NAME + "kubernetes",
        "clusters/0/cluster/extensions=[{name: client.authentication.k8s.io/exec, extension: {audience: x}}]");

    for (List<String> tool : List.of(KUBECTL, UPM)) {
      assertThat(run(tool, "a manifest").expect(0).err()).contains("Warning: $a b north.");
    }

    assertThat(calls()).hasSize(2).containsOnly(calls().getFirst());
    assertThat(folder.resolve("input")).isEmptyFile();
  }

  @Test
  void thePluginPromptsOnATerminalEvenIfTheOutputIsRedirected() throws Exception {
    configure("printf 'Code: ' >&2; read -r code; test \"$code\" = 123456");

    for (List<String> tool : List.of(KUBECTL, UPM)) {
      String line = tool.stream().collect(Collectors.joining("' '", "'", "' >/dev/null"));
      assertThat(run(List.of("script", "-qec", line, "/dev/null"), "123456\n").expect(0).out())
          .contains("Code: ");
    }

    assertThat(calls()).hasSize(2).containsOnly(calls().getFirst());
  }

  @Test
  void renewsACredentialOnlyIfItHasExpiredOrIsRejected() throws IOException {
    var account =
        new ServiceAccountBuilder().withNewMetadata().withName("reader").endMetadata().build();
    var accounts = cluster.client().serviceAccounts().inNamespace(cluster.namespace());
    accounts.resource(account).create();
    String token = accounts.withName("reader").tokenRequest().getStatus().getToken();
    answer(status().put("token", token).put("expirationTimestamp", "2020-01-01T00:00:00+01:00"));
    Files.move(folder.resolve("answer"), folder.resolve("second"));
    answer(status().put("token", "revoked"));
    configure("if [ $(wc -l <calls) = 2 ]; then mv second answer; fi");

    try (KubernetesClient client =
        CommandLine.populateCommand(new Connection(), "--kubeconfig", kubeconfig.toString())
            .open()) {
      assertThat(userOf(client)).endsWith(":reader");
      answer(adminCertificate());
      assertThat(List.of(userOf(client), userOf(client))).containsOnly(userOf(cluster.client()));
    }

    assertThat(calls()).hasSize(3);
  }

  @Test
  void explainsWhyThePluginGaveNoCredential() throws Exception {
    configure("exit 3");
    assertThat(errorWhereKubectlFails())
        .startsWith("upm: the kubeconfig's credential plugin ./plugin failed with exit code 3");
    configure("echo confidential");
    assertThat(errorWhereKubectlFails())
        .contains("didn't print an ExecCredential")
        .doesNotContain("confidential");
    configure("true", EXEC + "command=./missing", EXEC + "installHint=Install it first.");
    assertThat(errorWhereKubectlFails()).contains("can't be run", "Install it first.");
    configure("true", EXEC + "interactiveMode=Always");
    assertThat(errorWhereKubectlFails()).contains("standard input is not a terminal");
  }

  @Test
  void verifiesTheServerCertificateForTheServerName() throws Exception {
    configure("true", SERVER_NAME + "other.invalid");

    assertThat(errorWhereKubectlFails()).contains("not verified");
  }

  private String errorWhereKubectlFails() throws Exception {
    run(KUBECTL, /* input= */ "").expect(1);
    return ToolRun.of("get", "unitsets", "--kubeconfig", kubeconfig.toString())
        .expect(ExitCodes.NO_CLUSTER)
        .err();
  }

  private ToolRun run(List<String> tool, String input) throws Exception {
    var command = new ProcessBuilder(tool);
    command.environment().put("KUBECONFIG", kubeconfig.toString());
    return ToolRun.of(command, input, folder);
  }

  /** Writes a kubeconfig whose plugin records the call, runs the script, and prints the answer. */
  private void configure(String script, String... changes) throws IOException {
    Path plugin =
        Files.writeString(
            folder.resolve("plugin"),
            """
            #!/bin/sh -e
            cd "$(dirname "$0")"
            echo $KUBERNETES_EXEC_INFO >>calls
            %s
            cat answer
            """
                .formatted(script));
    Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));
    String yaml =
        """
        apiVersion: v1
        kind: Config
        current-context: one
        contexts: [{name: one, context: {cluster: c, user: u}}]
        clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: "%s"}}]
        users: [{name: u, user: {exec: {apiVersion: %s, command: ./plugin, env: null, interactiveMode: IfAvailable}}}]
        """
            .formatted(admin.getMasterUrl(), admin.getCaCertData(), API_VERSION);
    Files.writeString(kubeconfig, TestManifests.tree(yaml, changes).toString());
  }

  private void answer(ObjectNode status) throws IOException {
    Files.writeString(
        folder.resolve("answer"),
        TestManifests.SERIALIZATION.asJson(
            Map.of("apiVersion", API_VERSION, "kind", "ExecCredential", "status", status)));
  }

  private ObjectNode adminCertificate() {
    return status()
        .put(
            "clientCertificateData",
            new String(Base64.getDecoder().decode(admin.getClientCertData()), UTF_8))
        .put(
            "clientKeyData",
            new String(Base64.getDecoder().decode(admin.getClientKeyData()), UTF_8));
  }

  private static ObjectNode status() {
    return TestManifests.tree("{}");
  }

  private List<JsonNode> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls")).stream()
        .<JsonNode>map(TestManifests::tree)
        .toList();
  }

  private static String userOf(KubernetesClient client) {
    String review =
        client.raw("/apis/authentication.k8s.io/v1/selfsubjectreviews", "POST", Map.of());
    return TestManifests.tree(review).at("/status/userInfo/username").asText();
  }
}
