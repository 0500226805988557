package io.upm.cli.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code upm cluster leave}. */
@Command(
    name = "leave",
    description = {
      "Disconnects the kubeconfig's cluster from its hub, by deleting the link's Secret. The"
          + " databases keep running. The hub lists the cluster as unreachable until upm cluster"
          + " remove. Without --namespace, the link is searched in all namespaces."
    },
    exitCodeList = {
      "0:done, or the cluster had not joined",
      "1:not confirmed",
      ExitCodes.HELP_USAGE,
      "3:the link isn't installed",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = "  upm cluster leave --context east")
final class ClusterLeaveCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Override
  public Integer call() {
    try (KubernetesClient client = connection.open()) {
      // The Secret outlives a link that was disabled, so a named namespace needs no Deployment.
      InstalledLink link =
          connection
              .namedNamespace()
              .map(namespace -> new InstalledLink(client, namespace))
              .orElseGet(() -> InstalledLink.find(client, Optional.empty()));
      String result =
          link.secret()
              .map(secret -> leave(link, secret))
              .orElse(
                  "Nothing was changed, because namespace %s has no Secret %s."
                      .formatted(link.namespace(), LinkSecret.NAME));
      spec.commandLine().getOut().println(result);
      spec.commandLine().getOut().flush();
      return ExitCodes.OK;
    }
  }

  private String leave(InstalledLink link, LinkSecret secret) {
    String cluster = secret.cluster().isEmpty() ? "this cluster" : "cluster " + secret.cluster();
    confirmation.requireYes(
        "Disconnect %s from %s? Joining again needs a new token.".formatted(cluster, secret.hub()));
    link.deleteSecret();
    String result = "The link to %s was deleted.".formatted(secret.hub());
    return secret.hasJoined() && !secret.cluster().isEmpty()
        ? "%s To remove the cluster from the hub's list, run: upm cluster remove %s"
            .formatted(result, secret.cluster())
        : result;
  }
}
