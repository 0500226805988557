package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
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

  /**
   * Creates a client with short timeouts and one retry, because a user is waiting.
   *
   * @throws CliException if the file or the context doesn't exist
   */
  public KubernetesClient open() {
    var config =
        new ConfigBuilder(withImpersonation(config()))
            .withConnectionTimeout(5_000)
            .withRequestTimeout(10_000)
            .withRequestRetryBackoffLimit(1)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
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

  private Config config() {
    if (kubeconfig == null) {
      return requireContext(Config.autoConfigure(context));
    }
    if (!Files.isReadable(kubeconfig)) {
      throw new CliException(
          ExitCodes.USAGE,
          "--kubeconfig: file %s doesn't exist or is not readable".formatted(kubeconfig));
    }
    return requireContext(Config.fromKubeconfig(context, kubeconfig.toFile()));
  }

  /**
   * Applies the fields {@code as}, {@code as-groups} and {@code as-user-extra} of the context's
   * user. The client library ignores them, so commands would have more rights than kubectl has.
   */
  private static Config withImpersonation(Config config) {
    NamedContext current = config.getCurrentContext();
    File file = config.getFileWithAuthInfo();
    if (current == null || current.getContext() == null || file == null) {
      return config;
    }
    KubeConfigUtils.parseConfig(file).getUsers().stream()
        .filter(user -> Objects.equals(user.getName(), current.getContext().getUser()))
        .map(NamedAuthInfo::getUser)
        .filter(user -> user != null && user.getAs() != null)
        .findFirst()
        .ifPresent(user -> {
          config.setImpersonateUsername(user.getAs());
          config.setImpersonateGroups(user.getAsGroups().toArray(String[]::new));
          config.setImpersonateExtras(user.getAsUserExtra());
        });
    return config;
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
          "--context: the kubeconfig has no context \"%s\". Available contexts: %s"
              .formatted(context, contexts.isEmpty() ? "none" : String.join(", ", contexts)));
    }
    return config;
  }
}
