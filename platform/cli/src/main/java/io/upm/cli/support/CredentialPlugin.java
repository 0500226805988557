package io.upm.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs the {@code exec} command of a kubeconfig's user as kubectl does. The command's standard
 * error reaches the user, and it can prompt on the terminal. The client library would hide both.
 */
final class CredentialPlugin {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String KIND = "ExecCredential";
  private static final String CLUSTER_EXTENSION = "client.authentication.k8s.io/exec";

  /** A token, or a client certificate with its key as PEM, or both. What is missing is empty. */
  record Credential(String token, String certificate, String key, Instant expiry) {
    @Override
    public String toString() {
      return "a credential that expires at " + expiry;
    }
  }

  private final Kubeconfig kubeconfig;
  private final ExecConfig exec;

  CredentialPlugin(Kubeconfig kubeconfig) {
    this.kubeconfig = kubeconfig;
    this.exec = kubeconfig.user().getExec();
  }

  /** Runs the command. There is no timeout, because it may wait for the user to log in. */
  Credential run() {
    try {
      Process process = start();
      process.getOutputStream().close();
      byte[] output = process.getInputStream().readAllBytes();
      if (process.waitFor() != 0) {
        throw failure(
            "failed with exit code %d. If your session has expired, log in again."
                .formatted(process.exitValue()));
      }
      return parse(JSON.readTree(output));
    } catch (JsonProcessingException | DateTimeParseException e) {
      // The parser's message may quote the token.
      throw invalidOutput();
    } catch (IOException e) {
      throw failure(
          "can't be run (%s). %s"
              .formatted(
                  Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                  Objects.requireNonNullElse(
                      exec.getInstallHint(), "Check that it is installed.")));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure("was interrupted.");
    }
  }

  private Process start() throws IOException, InterruptedException {
    boolean interactive = !"Never".equals(exec.getInteractiveMode()) && isInputATerminal();
    if (!interactive && "Always".equals(exec.getInteractiveMode())) {
      throw failure("has interactiveMode Always, but standard input is not a terminal.");
    }
    var command = new ArrayList<>(List.of(program()));
    Kubeconfig.items(exec.getArgs()).forEach(command::add);
    var builder =
        new ProcessBuilder(command)
            .redirectError(Redirect.INHERIT)
            // Piped input, such as a manifest or a SQL script, is not meant for the plugin.
            .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
    Kubeconfig.items(exec.getEnv())
        .forEach(
            one -> builder.environment().put(one.getName(), Objects.toString(one.getValue(), "")));
    ObjectNode info =
        JSON.createObjectNode().put("kind", KIND).put("apiVersion", exec.getApiVersion());
    ObjectNode spec = info.putObject("spec").put("interactive", interactive);
    if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
      spec.set("cluster", clusterInfo());
    }
    builder.environment().put("KUBERNETES_EXEC_INFO", info.toString());
    return builder.start();
  }

  /** A plain name is searched in the PATH. A relative path starts at the kubeconfig's directory. */
  private String program() {
    String command = Objects.toString(exec.getCommand(), "");
    Path file = kubeconfig.config().getFileWithAuthInfo().toPath().toAbsolutePath();
    return command.contains(File.separator) ? file.resolveSibling(command).toString() : command;
  }

  private ObjectNode clusterInfo() throws IOException {
    ObjectNode cluster = JSON.valueToTree(kubeconfig.cluster());
    for (JsonNode extension : cluster.path("extensions")) {
      if (extension.path("name").asText().equals(CLUSTER_EXTENSION)) {
        cluster.set("config", extension.get("extension"));
      }
    }
    String caFile = kubeconfig.config().getCaCertFile();
    if (caFile != null) {
      cluster.put("certificate-authority-data", Files.readAllBytes(Path.of(caFile)));
    }
    return cluster.remove(List.of("extensions", "certificate-authority"));
  }

  private Credential parse(JsonNode output) {
    JsonNode status = output.path("status");
    String expiry = status.path("expirationTimestamp").textValue();
    var credential =
        new Credential(
            status.path("token").asText("").strip(),
            status.path("clientCertificateData").asText(""),
            status.path("clientKeyData").asText(""),
            expiry == null ? Instant.MAX : Instant.parse(expiry));
    if (!output.path("apiVersion").asText().equals(exec.getApiVersion())
        || credential.certificate().isEmpty() != credential.key().isEmpty()
        || (credential.token().isEmpty() && credential.certificate().isEmpty())) {
      throw invalidOutput();
    }
    return credential;
  }

  /**
   * Java has a console only if the output is a terminal too, which {@code upm get | less} lacks.
   */
  private static boolean isInputATerminal() throws InterruptedException {
    try {
      return new ProcessBuilder("test", "-t", "0").redirectInput(Redirect.INHERIT).start().waitFor()
          == 0;
    } catch (IOException e) {
      return new ProcessTerminal().isInteractive();
    }
  }

  KubernetesClientException invalidOutput() {
    return failure(
        "didn't print an %s of %s with a token, or with a client certificate and its key."
            .formatted(KIND, exec.getApiVersion()));
  }

  private KubernetesClientException failure(String predicate) {
    return Connection.failure(
        "the kubeconfig's credential plugin %s %s".formatted(exec.getCommand(), predicate));
  }
}
