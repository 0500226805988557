package io.upm.cli.author;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Plugin;
import io.upm.cli.plugin.ClusterInstallation;
import io.upm.cli.plugin.RegistryTrust;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DockerConfig;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.cli.text.ArchiveText;
import io.upm.host.archive.PluginArchive;
import io.upm.operations.InstalledKinds;
import io.upm.operations.StatusView;
import io.upm.runtime.plugin.source.PluginPush;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin try}. */
@Command(
    name = "try",
    description = {
      "Runs a database from a plugin project: builds the plugin, pushes it to a"
          + " registry, installs it, applies the project's example and waits until it"
          + " is ready. Run it again to apply your changes while the databases keep"
          + " running."
    },
    exitCodeList = {
      "0:the example is ready, or the cleanup is done",
      "1:the example is not ready within --timeout, or a scenario failed",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm plugin try my-engine",
      "  upm plugin try my-engine --registry registry.example.com/upm",
      "  upm plugin try my-engine --scenarios",
      "  upm plugin try my-engine --clean"
    })
public final class PluginTryCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "DIRECTORY",
      defaultValue = ".",
      description = "The project directory. Default: the current directory.")
  private Path directory;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final MavenOptions maven = new MavenOptions();
  @Mixin private final RegistryTrust trust = new RegistryTrust();
  @Mixin private final DockerConfig dockerConfig = new DockerConfig();

  @Option(
      names = "--registry",
      paramLabel = "REGISTRY",
      description =
          "Host and path to push the plugin to, such as registry.example.com/upm."
              + " Default: a local registry that is started for the node of ./upm up.")
  private @Nullable String registry;

  @Option(
      names = "--example",
      paramLabel = "FILE",
      description =
          "Manifest with a UnitSet. Default: the project's examples/unitset.yaml, or"
              + " the only manifest in examples.")
  private @Nullable Path example;

  @Option(
      names = "--image",
      paramLabel = "VERSION=IMAGE",
      description =
          "Image for an engine version or release series, instead of the plugin's"
              + " default. Can be repeated, and is remembered for later runs.")
  private Map<String, String> images = Map.of();

  @Option(
      names = "--clean",
      description =
          "Removes what this command created: the example's databases with their"
              + " volumes, the plugin, and the local registry.")
  private boolean clean;

  @Option(
      names = "--scenarios",
      description =
          "Also runs the scenario suite with the project's adapter, in a temporary namespace.")
  private boolean allScenarios;

  @Option(
      names = "--scenario",
      paramLabel = "IDS",
      description = "Runs only these scenarios, such as 4,8b.")
  private String selectedScenarios = "";

  @Override
  public Integer call() throws IOException, InterruptedException {
    var project = new PluginProject(directory);
    try (KubernetesClient client = connection.open()) {
      requireRuntime(client);
      String namespace = connection.namespace(client);
      PluginExample manifest = PluginExample.read(client, namespace, directory, example);
      new PluginTryObjects(client).check(manifest, clean);
      if (clean) {
        new PluginTryCleanup(client, project.crdNames(), out(), waiting.timeout()).run(manifest);
        stopRegistry(client);
        return ExitCodes.OK;
      }
      ScenarioLauncher scenarios =
          allScenarios || !selectedScenarios.isEmpty()
              ? new ScenarioLauncher(directory, client.getConfiguration())
              : null;
      PluginArchive archive = ArchiveText.read(project.build(maven.arguments(), err()));
      String source = push(client, archive);
      printProgress("installing %s %s".formatted(archive.key().id(), archive.key().version()));
      Plugin desired = new PluginTryObjects(client).install(archive, source, images);
      int code = new ClusterInstallation(client, archive.key().id()).await(desired, waiting, err());
      if (code != ExitCodes.OK) {
        throw new CliException(code, notActiveMessage());
      }
      printProgress("applying %s".formatted(manifest.file()));
      new PluginTryObjects(client).apply(manifest);
      if (waiting.waits()) {
        await(client, manifest);
      }
      if (scenarios != null) {
        printProgress("running the scenarios");
        scenarios.run(maven.arguments(), selectedScenarios);
      }
      printNextSteps(namespace, manifest);
      return ExitCodes.OK;
    }
  }

  /** Runs before the build, so that a user without a cluster doesn't wait for Maven first. */
  private static void requireRuntime(KubernetesClient client) {
    boolean installed;
    try {
      installed = new InstalledKinds(client).installed();
    } catch (KubernetesClientException e) {
      if (e.getStatus() != null && e.getStatus().getMessage() != null) {
        throw e;
      }
      throw new CliException(
          ExitCodes.NO_CLUSTER,
          ("the cluster at %s is unreachable. Create a local one with ./upm up in a"
                      + " checkout, or select")
                  .formatted(client.getMasterUrl())
              + " another one with --kubeconfig.");
    }
    if (!installed) {
      throw new CliException(
          ExitCodes.NO_CLUSTER,
          ("UPM is not installed in the cluster at %s. Install it first, with its Helm"
                  + " chart or ./upm up")
              .formatted(client.getMasterUrl()));
    }
  }

  /**
   * Keeps the registry running while any plugin comes from it, because a new runtime Pod downloads
   * that plugin again.
   */
  private static void stopRegistry(KubernetesClient client)
      throws IOException, InterruptedException {
    String localPrefix = "oci://%s:".formatted(client.getMasterUrl().getHost());
    if (client.resources(Plugin.class).list().getItems().stream()
        .noneMatch(plugin -> plugin.getSpec().source().startsWith(localPrefix))) {
      LocalRegistry.forCluster(client).stop();
    }
  }

  /** Pushes the plugin, and returns the source for its Plugin object. */
  private String push(KubernetesClient client, PluginArchive archive)
      throws IOException, InterruptedException {
    String host = registry == null ? LocalRegistry.forCluster(client).start() + "/upm" : registry;
    String source = "oci://%s/%s".formatted(host, archive.key().id());
    printProgress("pushing %s".formatted(source));
    var target =
        new PluginPush.Target(
            source,
            dockerConfig.read(),
            registry == null || trust.plainHttp(),
            trust.authorities());
    try {
      PluginPush.push(target, archive.key().version(), List.of(archive.path()));
      return source;
    } catch (IllegalArgumentException e) {
      throw new CliException(
          ExitCodes.USAGE,
          "--registry: \"%s\" is not a host and a path, such as registry.example.com/upm"
              .formatted(host));
    } catch (IOException e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }

  private String notActiveMessage() {
    return trust.plainHttp()
        ? "the plugin is not active. A registry without TLS must be listed in the"
            + " chart's plugins.unencryptedRegistries."
        : "the plugin is not active. Fix the error above, and run this command again.";
  }

  private void await(KubernetesClient client, PluginExample manifest) throws InterruptedException {
    for (GenericKubernetesResource set : manifest.sets()) {
      String name = set.getMetadata().getName();
      String namespace = set.getMetadata().getNamespace();
      StatusView view = new PluginTryWait(client, err()).await(namespace, name, waiting.timeout());
      out().printf("%s is ready with %d units%n", name, view.subject().readyUnits());
      view.services().stream()
          .filter(service -> service.unit().isEmpty() && !service.address().isEmpty())
          .forEach(service -> out().printf("  %s at %s%n", service.name(), service.address()));
      view.concerns()
          .forEach(concern -> out().printf("  %s: %s%n", concern.about(), concern.message()));
    }
  }

  private void printNextSteps(String namespace, PluginExample manifest) {
    String name = manifest.sets().getFirst().getMetadata().getName();
    String retryCommand = "upm plugin try " + directory;
    out()
        .printf(
            """
            To see details: upm status %s -n %s
            After a change: %s
            To clean up:    %3$s --clean
            """,
            name, namespace, retryCommand);
    out().flush();
  }

  private void printProgress(String message) {
    err().println(message);
    err().flush();
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
