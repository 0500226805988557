package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import io.upm.api.VersionSkewModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the cluster and the namespace. */
public final class Connection {
  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "Namespace. Default: the namespace of the kubeconfig context.")
  private @Nullable String namespace;

  @Option(
      names = "--context",
      paramLabel = "CONTEXT",
      description = "Kubeconfig context. Default: the current context.")
  private @Nullable String context;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig file. Default: the variable KUBECONFIG, or else ~/.kube/config.")
  private @Nullable Path kubeconfig;

  private String optionPrefix = "--";

  /**
   * Creates a client with short timeouts and one retry, because a user is waiting.
   *
   * @throws CliException if the file or the context doesn't exist
   */
  public KubernetesClient open() {
    return open(VersionSkewModule.serialization());
  }

  /** Like {@link #open()}, but quicker. Each request must name the class or kind that it reads. */
  public KubernetesClient openForReading() {
    return open(LazyModelModule.serialization());
  }

  private KubernetesClient open(KubernetesSerialization serialization) {
    Kubeconfig selected = readKubeconfig();
    Config config = requireContext(selected.config());
    impersonate(config, selected.user());
    config.setConnectionTimeout(5_000);
    config.setRequestTimeout(10_000);
    config.setRequestRetryBackoffLimit(1);
    var transport = new ClusterTransport(config, selected.tlsServerName());
    Optional<PluginLogin> login =
        selected.credentialPlugin().map(plugin -> new PluginLogin(plugin, transport));
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(serialization)
        .withHttpClientFactory(transport)
        .withHttpClientBuilderConsumer(http ->
            login.ifPresent(one -> http.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, one)))
        .build();
  }

  /** Returns a failure to connect that has its own message, of the type that commands expect. */
  static KubernetesClientException failure(String message) {
    return new KubernetesClientException(message, new CliException(ExitCodes.NO_CLUSTER, message));
  }

  /** Returns the selected namespace. */
  public String namespace(KubernetesClient client) {
    if (namespace != null) {
      return namespace;
    }
    return Optional.ofNullable(client.getConfiguration().getNamespace()).orElse("default");
  }

  /** Returns the namespace only if the command line names it. */
  public Optional<String> namedNamespace() {
    return Optional.ofNullable(namespace);
  }

  /** Returns the connection to a second cluster. What isn't given is as in this one. */
  public Connection toOther(@Nullable Path otherKubeconfig, @Nullable String otherContext) {
    var other = new Connection();
    other.optionPrefix = "--to-";
    other.kubeconfig = otherKubeconfig == null ? kubeconfig : otherKubeconfig;
    other.context = otherContext == null && otherKubeconfig == null ? context : otherContext;
    return other;
  }

  private Kubeconfig readKubeconfig() {
    if (kubeconfig == null) {
      return Kubeconfig.fromEnvironment(context);
    }
    if (!Files.isReadable(kubeconfig)) {
      throw new CliException(
          ExitCodes.USAGE,
          optionPrefix
              + "kubeconfig: file %s doesn't exist or is not readable".formatted(kubeconfig));
    }
    return Kubeconfig.read(List.of(kubeconfig.toFile()), context);
  }

  /**
   * Applies the fields {@code as}, {@code as-groups} and {@code as-user-extra} of the context's
   * user. The client library ignores them, so commands would have more rights than kubectl has.
   */
  private static void impersonate(Config config, AuthInfo user) {
    if (user.getAs() != null) {
      config.setImpersonateUsername(user.getAs());
      config.setImpersonateGroups(user.getAsGroups().toArray(String[]::new));
      config.setImpersonateExtras(user.getAsUserExtra());
    }
  }

  /** Rejects an unknown context, which would otherwise silently select another cluster. */
  private Config requireContext(Config config) {
    if (context == null) {
      return config;
    }
    List<String> contexts = config.getContexts().stream().map(NamedContext::getName).toList();
    if (!contexts.contains(context)) {
      throw new CliException(
          ExitCodes.USAGE,
          optionPrefix
              + "context: the kubeconfig has no context \"%s\". Available contexts: %s"
                  .formatted(context, contexts.isEmpty() ? "none" : String.join(", ", contexts)));
    }
    return config;
  }
}
