package io.upm.acceptance.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.acceptance.author.LocalRepository;
import io.upm.acceptance.docs.PageCommands;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.HostRegistry;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command of {@code docs/plugins/authors.md}, from creating the project to a running
 * database. Only what is specific to this machine is adapted: the registry is local and has no TLS,
 * UPM's artifacts come from this checkout, and Debian's image has another name.
 */
@Tag("base-image")
@Tag("docs")
@Tag("scenarios")
@FollowsHints("INSTALL")
class NewPluginIT {
  private static final String REGISTRY = "registry.example.com";
  private static final String SET = "first";
  private static final int PORT = 7070;
  private static final int UNITS = 2;
  private static final long LIMIT_MINUTES = 20;

  @TempDir private Path root;

  private Path home;
  private Path kubeconfig;

  @Test
  void fromNothingToADatabase() throws Exception {
    home = Files.createDirectories(root.resolve("home"));
    try (var cluster = Cluster.inNamespace("acceptance-new-plugin")) {
      kubeconfig = ownKubeconfig(cluster.namespace);
      String host = URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost();
      for (List<String> command : PageCommands.of("plugins/authors.md")) {
        run(adapted(command, host));
        if (command.contains("init")) {
          useArtifactsOfThisCheckout();
        }
        if (command.getLast().equals("my-engine") && command.contains("try")) {
          use(cluster);
          installAgainAsAdvised(cluster);
        }
      }
      cluster.await("no unit is left", () -> cluster.list("Unit").isEmpty());
    }
  }

  /** Checks that the new engine keeps a written value when its Pod is replaced. */
  private static void use(Cluster cluster) throws IOException {
    cluster.awaitReady(SET, UNITS);
    for (int ordinal = 0; ordinal < UNITS; ordinal++) {
      assertThat(ask(cluster, SET + "-" + ordinal, "SET unit " + ordinal)).isEqualTo("OK");
    }
    String uid = cluster.pod(SET + "-1").orElseThrow().getMetadata().getUid();
    cluster.client.pods().inNamespace(cluster.namespace).withName(SET + "-1").delete();
    cluster.await(
        "another Pod",
        () ->
            cluster
                .pod(SET + "-1")
                .filter(pod -> !pod.getMetadata().getUid().equals(uid))
                .isPresent());
    cluster.awaitReady(SET, UNITS);
    DataSafety.verify(
        "the value outlives the Pod",
        () -> assertThat(ask(cluster, SET + "-1", "GET unit")).isEqualTo("VALUE 1"));
    assertThat(ask(cluster, SET + "-0", "GET unit")).isEqualTo("VALUE 0");
  }

  private static void installAgainAsAdvised(Cluster cluster) {
    var upm = new Advised(cluster);
    var plugins = cluster.client.genericKubernetesResources(Cluster.cluster("Plugin"));
    var plugin = plugins.withName("my-engine").require();
    Advised.shell("upm plugin remove my-engine --orphan", "");
    cluster.await("no plugin", () -> plugins.withName("my-engine").get() == null);

    assertThat(upm.await(SET, Advised.remedy("INSTALL", "no plugin is installed for")).type())
        .contains("--source");
    Advised.shell(
        "upm plugin install my-engine %s --source '%s' --image 12=upm.local/base:bookworm"
            .formatted(Cluster.at(plugin, "spec", "version"), Cluster.at(plugin, "spec", "source")),
        "");

    upm.awaitWell(SET);
    // "try --clean" removes only what "try" has created, so apply the Plugin as "try" does.
    plugin.setMetadata(new ObjectMetaBuilder().withName("my-engine").build());
    plugin.getAdditionalProperties().remove("status");
    plugins.resource(plugin).fieldManager("upm-plugin-try").forceConflicts().serverSideApply();
  }

  private static String ask(Cluster cluster, String pod, String question) throws IOException {
    try (var socket = new Socket(cluster.podAddress(pod), PORT)) {
      socket.getOutputStream().write((question + "\n").getBytes(StandardCharsets.UTF_8));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
          .readLine();
    }
  }

  private static List<String> adapted(List<String> command, String host) {
    var words = new ArrayList<>(command);
    if (command.stream().anyMatch(word -> word.contains(REGISTRY))) {
      String registry = HostRegistry.start(host);
      words.replaceAll(word -> word.replace(REGISTRY, registry));
    }
    switch (words.getFirst()) {
      case "upm" -> words.set(0, Path.of("..", "upm").toAbsolutePath().normalize().toString());
      case "kubectl" -> words.set(0, Tool.kubectl());
      default -> {}
    }
    if (words.contains("push")) {
      words.add("--plain-http");
    }
    if (words.contains("try") || words.contains("install")) {
      words.addAll(List.of("--image", "12=upm.local/base:bookworm"));
    }
    return words;
  }

  private void run(List<String> command) throws IOException, InterruptedException {
    Path said = root.resolve("said");
    var builder = new ProcessBuilder(command).directory(home.toFile());
    builder.redirectErrorStream(true).redirectOutput(said.toFile());
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    Process process = builder.start();
    if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
      process.destroyForcibly();
      throw new AssertionError(command + " doesn't end: " + Files.readString(said));
    }
    assertThat(process.exitValue()).as(command + "\n" + Files.readString(said)).isZero();
    if (command.contains("--scenarios")) {
      assertThat(Files.readString(said))
          .contains("my-engine scenario 4b passed", "my-engine scenario 7 doesn't apply");
    }
  }

  private void useArtifactsOfThisCheckout() throws IOException {
    Path repository =
        LocalRepository.make(
            Files.createDirectories(root.resolve("repository")), LocalRepository.upmVersion());
    Path config = home.resolve("my-engine/.mvn/maven.config");
    Files.createDirectories(Objects.requireNonNull(config.getParent()));
    Files.writeString(config, "-Dmaven.repo.local=%s\n".formatted(repository));
  }

  /** Returns a copy of the kubeconfig with this namespace as its default. */
  private Path ownKubeconfig(String namespace) throws IOException, InterruptedException {
    Path own = root.resolve("kubeconfig");
    Files.copy(Path.of(Objects.requireNonNull(System.getenv("UPM_KUBECONFIG"))), own);
    kubeconfig = own;
    run(List.of(Tool.kubectl(), "config", "set-context", "--current", "--namespace=" + namespace));
    return own;
  }
}
