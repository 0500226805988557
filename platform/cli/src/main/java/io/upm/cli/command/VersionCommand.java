package io.upm.cli.command;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.preflight.CurrentInstallation;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code upm version}, which also provides the version for {@code upm --version}. */
@Command(
    name = "version",
    description = {"Shows the versions of this tool, the runtime and the cluster."},
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE, ExitCodes.HELP_NO_CLUSTER},
    footerHeading = "%nExample:%n",
    footer = {"  upm version", "  upm version --client"})
public final class VersionCommand implements Callable<Integer>, IVersionProvider {

  @Spec private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();

  @Option(
      names = "--client",
      description = "Shows only the version of this tool. Needs no cluster.")
  private boolean client;

  @Override
  public String[] getVersion() {
    return new String[] {"upm " + toolVersion()};
  }

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    out.println("upm " + toolVersion());
    out.flush();
    if (client) {
      return ExitCodes.OK;
    }
    try (KubernetesClient cluster = connection.open()) {
      lines(cluster).forEach(out::println);
    }
    out.flush();
    return ExitCodes.OK;
  }

  /** Returns the versions of the runtime and of Kubernetes. */
  public static List<String> lines(KubernetesClient cluster) {
    var lines = new ArrayList<String>();
    for (Deployment runtime : runtimes(cluster)) {
      for (Container container : runtime.getSpec().getTemplate().getSpec().getContainers()) {
        lines.add(
            "runtime %s (%s in %s)"
                .formatted(
                    runtime
                        .getMetadata()
                        .getLabels()
                        .getOrDefault("app.kubernetes.io/version", "of unknown version"),
                    container.getImage(),
                    runtime.getMetadata().getNamespace()));
      }
    }
    if (lines.isEmpty()) {
      lines.add("runtime: none found in this cluster");
    }
    lines.add("Kubernetes " + cluster.getKubernetesVersion().getGitVersion());
    return lines;
  }

  private static List<Deployment> runtimes(KubernetesClient cluster) {
    try {
      return CurrentInstallation.readRuntimes(cluster);
    } catch (KubernetesClientException e) {
      if (e.getCode() == 403) {
        return List.of();
      }
      throw e;
    }
  }

  /** Returns the version that Maven wrote into the jar. */
  public static String toolVersion() {
    var properties = new Properties();
    try (InputStream stream =
        VersionCommand.class.getResourceAsStream("/META-INF/maven/io.upm/upm-cli/pom.properties")) {
      if (stream != null) {
        properties.load(stream);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version", "(not from a jar)");
  }
}
