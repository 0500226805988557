package io.upm.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.hubclient.HubAddress;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubOptions;
import io.upm.cli.hubclient.TokenInput;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.UserTerminal;
import io.upm.operations.DurationText;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm cluster join}. */
@Command(
    name = "join",
    description = {
      "Connects the kubeconfig's cluster to a hub, and waits until it is connected. It asks for the"
          + " token from upm cluster add. With --name it gets the token from the hub itself, which"
          + " needs upm hub login. The cluster needs the chart value link.enabled=true. Without"
          + " --namespace, the link is searched in all namespaces."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:refused, already joined, or not connected within --timeout",
      ExitCodes.HELP_USAGE,
      "3:the link isn't installed",
      "4:the cluster or the hub is unreachable, or rejected the request"
    },
    footer = {
      "  upm cluster join https://upm.example.com",
      "  upm cluster join https://upm.example.com --token-stdin < token.txt",
      "  upm cluster join https://upm.example.com --name east --context east"
    })
final class ClusterJoinCommand extends BaseCommand {

  @Parameters(
      paramLabel = "URL",
      description = "Address at which the cluster's Pods reach the hub.")
  private String url;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final TokenInput tokenInput = new TokenInput();

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description =
          "The hub's CA in PEM format, if it is private. Default: that of your login to URL.")
  private @Nullable String caFile;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Registers the cluster under this name if necessary, and needs no token.")
  private @Nullable String name;

  @Option(
      names = {"-l", "--label"},
      paramLabel = "KEY=VALUE",
      split = ",",
      description = "With --name: a label that approval rules can match. Can be repeated.")
  private List<String> labels = List.of();

  @Option(
      names = "--hub",
      paramLabel = "URL",
      description = "With --name: the address at which you are logged in, if it differs from URL.")
  private @Nullable String loginUrl;

  @Option(
      names = "--replace",
      description =
          "Joins even if the cluster or the name has already joined. If the new link fails, the previous one is restored.")
  private boolean replace;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long to wait for the connection. Default: 2m.")
  private Duration timeout = Duration.ofMinutes(2);

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    URI hub = HubAddress.forTokens("URL", url);
    String ca = HubOptions.certificates(hub, caFile, UserTerminal.of(spec));
    try (KubernetesClient client = connection.open()) {
      InstalledLink link = InstalledLink.find(client, connection.namedNamespace());
      Optional<LinkSecret> previous = link.secret().filter(LinkSecret::hasJoined);
      if (previous.isPresent() && !replace) {
        throw alreadyJoined(previous.get());
      }
      String token = name == null ? tokenInput.read("Join token") : requestToken(hub, ca, name);
      link.write(LinkSecret.joining(hub, token, ca));
      Optional<LinkSecret> result = awaitReport(link, hub);
      if (result.filter(LinkSecret::isConnected).isEmpty()) {
        throw failure(link, result, previous);
      }
      PrintWriter out = spec.commandLine().getOut();
      out.printf("Cluster %s is connected to %s.%n", result.get().cluster(), hub);
      out.flush();
      return ExitCodes.OK;
    }
  }

  private void checkOptions() {
    tokenInput.refuseArgument();
    if (name == null && (loginUrl != null || !labels.isEmpty())) {
      throw new CliException(ExitCodes.USAGE, "--hub and --label work only with --name");
    }
    if (name != null && tokenInput.isPiped()) {
      throw new CliException(
          ExitCodes.USAGE,
          "--name and --token-stdin can't be used together, because a token already belongs to a name");
    }
  }

  private static CliException alreadyJoined(LinkSecret secret) {
    return new CliException(
        ExitCodes.FAILURE,
        "this cluster has already joined %s%s, and %s. To join anyway, add --replace."
            .formatted(
                secret.hub(),
                secret.cluster().isEmpty() ? "" : " as " + secret.cluster(),
                secret.isConnected() ? "is connected" : "reconnects when that hub is reachable"));
  }

  private String requestToken(URI linkUrl, @Nullable String linkCa, String clusterName) {
    UserTerminal terminal = UserTerminal.of(spec);
    URI origin = loginUrl == null ? linkUrl : HubAddress.forTokens("--hub", loginUrl);
    String ca = origin.equals(linkUrl) ? linkCa : HubOptions.certificates(origin, null, terminal);
    try (HubClient hub = HubOptions.open(origin, ca, HubOptions.DEFAULT_TIMEOUT, terminal)) {
      var clusters = new HubClusters(hub);
      JsonNode token =
          clusters
              .find(clusterName)
              .map(registered -> renewToken(clusters, registered))
              .orElseGet(() -> clusters.add(clusterName, Assignments.flat(labels)));
      return token.path("token").asText();
    }
  }

  private JsonNode renewToken(HubClusters clusters, JsonNode cluster) {
    if (cluster.path("joined").asBoolean() && !cluster.path("local").asBoolean() && !replace) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("a cluster has already joined the hub as %s. Choose another name, or add --replace to"
                  + " disconnect that cluster's link.")
              .formatted(HubClusters.nameOf(cluster)));
    }
    JsonNode token = clusters.renewToken(cluster);
    if (!labels.isEmpty()) {
      clusters.label(cluster, labels);
    }
    return token;
  }

  /** Returns the Secret as it was last read, or nothing if somebody has deleted it. */
  private Optional<LinkSecret> awaitReport(InstalledLink link, URI hub)
      throws InterruptedException {
    return new Poller(new GrowingPause(), spec.commandLine().getErr())
        .pollUntilDone(
            timeout,
            () -> {
              Optional<LinkSecret> secret = link.secret();
              boolean done = secret.map(one -> one.isConnected() || one.isRefused()).orElse(true);
              String step =
                  "The link in namespace %s is connecting to %s.".formatted(link.namespace(), hub);
              String message =
                  secret.map(LinkSecret::message).filter(text -> !text.isEmpty()).orElse(step);
              return done
                  ? new Poller.Result<>(secret, done, "")
                  : Poller.Result.blocked(secret, step, message);
            })
        .value();
  }

  private CliException failure(
      InstalledLink link, Optional<LinkSecret> result, Optional<LinkSecret> previous) {
    if (result.isEmpty()) {
      return new CliException(
          ExitCodes.FAILURE, "Secret upm-link was deleted while the link was joining");
    }
    LinkSecret secret = result.get();
    String cause;
    if (secret.isRefused()) {
      cause = "the link can't join. " + secret.message();
    } else if (secret.message().isEmpty()) {
      cause =
          "the link hasn't reported within %s. To see whether it runs, use \"%s\"."
              .formatted(DurationText.format(timeout), link.inspectionCommand());
    } else {
      cause =
          "the link hasn't connected within %s. %s"
              .formatted(DurationText.format(timeout), secret.message());
    }
    // Once the hub has accepted the token, it may no longer accept the previous key.
    if (previous.isPresent() && secret.hasToken()) {
      link.write(previous.get());
      cause += " The previous link to %s was restored.".formatted(previous.get().hub());
    } else if (!secret.isRefused()) {
      cause += " The link keeps trying. To change its URL or CA, run this command again.";
    }
    return new CliException(ExitCodes.FAILURE, cause);
  }
}
