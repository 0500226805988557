package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One context of the kubeconfig files.
 *
 * @param config the settings that the client library understands
 * @param user the context's whole entry in {@code users}
 * @param cluster the context's whole entry in {@code clusters}
 */
record Kubeconfig(Config config, AuthInfo user, Cluster cluster) {
  /** Reads the files of {@code KUBECONFIG} or the default one. In a Pod, there may be none. */
  static Kubeconfig fromEnvironment(@Nullable String context) {
    List<File> files =
        Config.getKubeconfigFilenames().stream()
            .map(File::new)
            .filter(file -> file.isFile() && file.canRead() && file.length() > 0)
            .toList();
    if (files.isEmpty()
        || !Utils.getSystemPropertyOrEnvVar(
            Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY, true)) {
      return new Kubeconfig(Config.autoConfigure(context), new AuthInfo(), new Cluster());
    }
    Kubeconfig read = read(files, context);
    Config.configFromSysPropsOrEnvVars(read.config);
    // The library then reads all files again when it refreshes a token.
    read.config.setAutoConfigure(true);
    return read;
  }

  /** Reads the files without running a credential plugin. The first entry of a name wins. */
  static Kubeconfig read(List<File> files, @Nullable String context) {
    var parsed =
        files.stream()
            .map(Kubeconfig::parse)
            .toArray(io.fabric8.kubernetes.api.model.Config[]::new);
    Config config = Config.empty();
    // The library runs the plugin itself unless there is a token provider.
    config.setOauthTokenProvider(() -> "");
    KubeConfigUtils.merge(config, context, parsed);
    config.setOauthTokenProvider(null);
    if (config.getCurrentContext() == null) {
      return new Kubeconfig(config, new AuthInfo(), new Cluster());
    }
    var names = config.getCurrentContext().getContext();
    return new Kubeconfig(
        config,
        Stream.of(parsed)
            .flatMap(file -> Stream.ofNullable(file.getUsers()).flatMap(List::stream))
            .filter(one -> Objects.equals(one.getName(), names.getUser()))
            .findFirst()
            .map(NamedAuthInfo::getUser)
            .orElseGet(AuthInfo::new),
        Stream.of(parsed)
            .flatMap(file -> Stream.ofNullable(file.getClusters()).flatMap(List::stream))
            .filter(one -> Objects.equals(one.getName(), names.getCluster()))
            .findFirst()
            .map(NamedCluster::getCluster)
            .orElseGet(Cluster::new));
  }

  private static io.fabric8.kubernetes.api.model.Config parse(File file) {
    try {
      return KubeConfigUtils.parseConfig(file);
    } catch (KubernetesClientException e) {
      // The parser's message may quote a token.
      throw Connection.failure(
          "%s is not a valid kubeconfig. To see why, run: kubectl --kubeconfig %s config view"
              .formatted(file, file));
    }
  }

  /** As with kubectl, any other credential of the user takes precedence over the plugin. */
  Optional<CredentialPlugin> credentialPlugin() {
    boolean hasCredential =
        Stream.of(
                config.getOauthToken(),
                config.getAutoOAuthToken(),
                config.getUsername(),
                config.getClientCertFile(),
                config.getClientCertData())
            .anyMatch(Utils::isNotNullOrEmpty);
    return user.getExec() == null || hasCredential
        ? Optional.empty()
        : Optional.of(new CredentialPlugin(this));
  }

  Optional<String> tlsServerName() {
    return Optional.ofNullable(cluster.getTlsServerName()).filter(name -> !name.isEmpty());
  }
}
