package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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
  private static final KubernetesSerialization PARSER = LazyModelModule.serialization();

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
            .flatMap(file -> items(file.getUsers()))
            .filter(one -> Objects.equals(one.getName(), names.getUser()))
            .findFirst()
            .map(NamedAuthInfo::getUser)
            .orElseGet(AuthInfo::new),
        Stream.of(parsed)
            .flatMap(file -> items(file.getClusters()))
            .filter(one -> Objects.equals(one.getName(), names.getCluster()))
            .findFirst()
            .map(NamedCluster::getCluster)
            .orElseGet(Cluster::new));
  }

  /**
   * Does what {@link KubeConfigUtils#parseConfig} does, without loading the classes of all kinds.
   * The library needs each entry's file for relative paths, and to store a refreshed token.
   */
  private static io.fabric8.kubernetes.api.model.Config parse(File file) {
    try (InputStream text = Files.newInputStream(file.toPath())) {
      var parsed = PARSER.unmarshal(text, io.fabric8.kubernetes.api.model.Config.class);
      items(parsed.getContexts())
          .forEach(one -> one.setAdditionalProperty("KUBERNETES_CONFIG_CONTEXT_FILE_KEY", file));
      items(parsed.getClusters())
          .forEach(one -> one.setAdditionalProperty("KUBERNETES_CONFIG_CLUSTER_FILE_KEY", file));
      items(parsed.getUsers())
          .forEach(one -> one.setAdditionalProperty("KUBERNETES_CONFIG_AUTH_INFO_FILE_KEY", file));
      return parsed;
    } catch (IOException | RuntimeException e) {
      // The parser's message may quote a token.
      throw Connection.failure(
          "%s is not a valid kubeconfig. To see why, run: kubectl --kubeconfig %s config view"
              .formatted(file, file));
    }
  }

  /** kubectl writes an empty list as null. */
  static <T> Stream<T> items(@Nullable List<T> list) {
    return list == null ? Stream.empty() : list.stream();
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
