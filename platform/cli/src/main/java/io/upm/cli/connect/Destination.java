package io.upm.cli.connect;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BindingStatus;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.SetTopologySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.host.credential.SecretValues;
import io.upm.host.credential.UnreadableSecretException;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Target;
import io.upm.spi.Password;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.instance.ShellRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the objects that say where {@code upm connect} leads, and who logs in there. */
final class Destination {
  private final KubernetesClient client;
  private final Target target;
  private final Optional<DatabaseUser> user;

  /**
   * @param user a DatabaseUser, or its name in the engine; empty for the administrator
   */
  Destination(KubernetesClient client, Target target, Optional<String> user) {
    this.client = client;
    this.target = target;
    this.user = user.map(this::findUser);
  }

  /** Returns the name of the database behind a proxy; empty if the target is no proxy. */
  private Optional<String> backend() {
    return target
        .set()
        .map(set -> set.getSpec().topology())
        .map(SetTopologySpec::backend)
        .map(SetTopologySpec.BackendSpec::name);
  }

  private DatabaseUser findUser(String name) {
    String set = backend().orElseGet(target::setName);
    List<DatabaseUser> users =
        client
            .resources(DatabaseUser.class)
            .inNamespace(target.namespace())
            .list()
            .getItems()
            .stream()
            .filter(one -> one.getSpec().unitSet().equals(set))
            .toList();
    return Stream.concat(
            users.stream().filter(one -> one.getMetadata().getName().equals(name)),
            users.stream().filter(one -> nameInEngine(one).equals(name)))
        .findFirst()
        .orElseThrow(() ->
            new CliException(
                ExitCodes.NOT_FOUND,
                "--user: %s has no DatabaseUser \"%s\". Its users are: %s"
                    .formatted(
                        set,
                        name,
                        users.isEmpty()
                            ? "none. Omit --user to log in as the administrator"
                            : users.stream()
                                .map(Destination::nameInEngine)
                                .collect(Collectors.joining(", ")))));
  }

  private static String nameInEngine(DatabaseUser user) {
    return Objects.requireNonNullElse(user.getSpec().name(), user.getMetadata().getName());
  }

  /** Returns the entries of the user's connection Secret, or else of the administrator's. */
  Map<String, String> connectionSecret() {
    Optional<BindingStatus> binding =
        user.isPresent()
            ? user.map(DatabaseUser::getStatus).map(ProvisionStatus::binding)
            : target.set().map(UnitSet::getStatus).map(UnitSetStatus::binding);
    var entries = new TreeMap<String, String>();
    binding
        .map(one -> client.secrets().inNamespace(target.namespace()).withName(one.name()).get())
        .map(Secret::getData)
        .orElse(Map.of())
        .forEach((key, value) ->
            entries.put(
                key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
    return entries;
  }

  /** Returns the port that clients connect to in a unit's Pod. */
  int port(Unit unit) {
    String published = backend().isPresent() ? null : connectionSecret().get("port");
    return published != null
        ? Integer.parseInt(published)
        : engine(unit).container().getPorts().stream()
            .findFirst()
            .orElseThrow(
                () -> new CliException(ExitCodes.FAILURE, target.displayName() + " has no port"))
            .getContainerPort();
  }

  /**
   * Returns the URI with the login, or only host and port if the engine has no URIs.
   *
   * @param address host and port to use instead of the Service's
   */
  String uri(Optional<String> address) {
    if (backend().isPresent() && user.isEmpty()) {
      throw new CliException(
          ExitCodes.USAGE, "%s is a proxy, so --uri needs --user".formatted(target.setName()));
    }
    Map<String, String> entries = connectionSecret();
    if (entries.isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "there is no connection Secret yet. To see why, run: upm status %s -n %s"
              .formatted(backend().orElseGet(target::setName), target.namespace()));
    }
    return uriOf(entries, address.or(this::proxyAddress));
  }

  private Optional<String> proxyAddress() {
    return backend()
        .map(_ ->
            "%s.%s.svc:%d"
                .formatted(
                    Names.service(target.setName()),
                    target.namespace(),
                    port(target.servingUnit())));
  }

  static String uriOf(Map<String, String> entries, Optional<String> address) {
    String uri = entries.get(ConnectionProfile.URI);
    if (uri == null) {
      return address.orElse(entries.get("host") + ":" + entries.get("port"));
    }
    return address
        .map(other ->
            uri.replaceFirst("(://(?:[^@/]*@)?)[^/?]*", "$1" + Matcher.quoteReplacement(other)))
        .orElse(uri);
  }

  static EngineContainer engine(Unit unit) {
    return EngineContainer.of(unit)
        .orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                unit.getMetadata().getName() + " has no container for its engine"));
  }

  /** Returns the instance as its agent sees it, whatever kind of manifest it came from. */
  InstanceDocument document(Unit unit) {
    String name = Names.instanceConfigMap(unit.getMetadata().getName());
    return Optional.ofNullable(
            client.configMaps().inNamespace(target.namespace()).withName(name).get())
        .map(map -> map.getData().get(Names.KEY_INSTANCE))
        .map(InstanceDocuments::read)
        .orElseThrow(() -> ViewException.notFound("ConfigMap", name, target.namespace()));
  }

  /**
   * Returns the login of the user, or else of the administrator.
   *
   * @param administrator empty if the engine has no such account. User and password are then empty
   * @param database the database that the user named
   */
  ShellRequest.Login login(
      Pod pod,
      InstanceDocument document,
      Optional<String> administrator,
      Optional<String> database) {
    if (user.isEmpty()) {
      return new ShellRequest.Login(
          administrator.orElse(""),
          administrator.map(name -> accountPassword(pod, document, name)).orElse(Password.of("")),
          database.orElse(""),
          /* administrator= */ true);
    }
    DatabaseUser declared = user.get();
    DatabaseUserSpec.PasswordReference reference = declared.passwordReference();
    byte[] value = value(reference.name(), reference.key());
    return new ShellRequest.Login(
        nameInEngine(declared),
        decode(
            reference.name(),
            value,
            SecretValues.isEncrypted(value) ? cipherKey(pod, document) : Optional.empty()),
        database.orElseGet(() -> connectionSecret().getOrDefault(ConnectionProfile.DATABASE, "")),
        /* administrator= */ false);
  }

  private Password accountPassword(Pod pod, InstanceDocument document, String account) {
    String secret = secretMountedAt(pod, document.secretPath());
    return decode(secret, value(secret, account), cipherKey(pod, document));
  }

  private Optional<byte[]> cipherKey(Pod pod, InstanceDocument document) {
    String file = document.cipherPath();
    int slash = file.lastIndexOf('/');
    return slash < 0
        ? Optional.empty()
        : Optional.of(
            value(secretMountedAt(pod, file.substring(0, slash)), file.substring(slash + 1)));
  }

  private static String secretMountedAt(Pod pod, String path) {
    Set<String> volumes =
        pod.getSpec().getContainers().stream()
            .flatMap(container -> container.getVolumeMounts().stream())
            .filter(mount -> Path.of(mount.getMountPath()).equals(Path.of(path)))
            .map(mount -> mount.getName())
            .collect(Collectors.toSet());
    return pod.getSpec().getVolumes().stream()
        .filter(volume -> volumes.contains(volume.getName()) && volume.getSecret() != null)
        .map(volume -> volume.getSecret().getSecretName())
        .findFirst()
        .orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                "%s mounts no Secret with passwords, so there is no login"
                    .formatted(pod.getMetadata().getName())));
  }

  private byte[] value(String secret, String key) {
    return Optional.ofNullable(
            client.secrets().inNamespace(target.namespace()).withName(secret).get())
        .map(found -> found.getData().get(key))
        .map(Base64.getDecoder()::decode)
        .orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                "the login needs the key \"%s\" of Secret %s, which doesn't exist"
                    .formatted(key, secret)));
  }

  private static Password decode(String secret, byte[] value, Optional<byte[]> cipherKey) {
    try {
      return SecretValues.decode(value, cipherKey);
    } catch (UnreadableSecretException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the password in Secret %s can't be read: %s".formatted(secret, e.getMessage()));
    }
  }
}
