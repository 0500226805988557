package io.upm.plugin.kit.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a set archives its logs, from the variables in {@code spec.env}. The keys are in a mounted
 * Secret, because each unit needs them at all times, even when the runtime is down.
 *
 * @param variables the {@code archiveSettings} of the plugin's {@code BackupProfile}
 */
public record LogArchiveSettings(Map<String, String> variables, Instance instance) {
  private static final String DESTINATION = "destination";
  private static final String ENDPOINT = "endpoint";
  private static final String REGION = "region";
  private static final String COMPRESSION = "compression";
  private static final String ENCRYPTION = "encryption";
  private static final String SECRET = "secretMount";

  private String variable(String parameter) {
    return Objects.requireNonNull(variables.get(parameter), parameter);
  }

  public boolean isEnabled() {
    return !value(DESTINATION).isEmpty();
  }

  /** Returns the object store's URL; empty for Amazon S3. */
  public String endpoint() {
    return value(ENDPOINT);
  }

  /** Validates the settings. Has no side effects. */
  public List<Problem> problems() {
    boolean hasOtherSettings =
        Stream.of(ENDPOINT, REGION, COMPRESSION, ENCRYPTION, SECRET)
            .anyMatch(name -> !value(name).isEmpty());
    boolean encrypted = value(ENCRYPTION).equalsIgnoreCase("AES256");
    return Stream.of(
            check(DESTINATION, Place.FORM + (hasOtherSettings ? "" : "|"), Place.WORDS),
            check(ENDPOINT, Place.URL, Place.URL_WORDS),
            check(COMPRESSION, WantedEncoding.COMPRESSION, WantedEncoding.COMPRESSION_WORDS),
            check(ENCRYPTION, WantedEncoding.ENCRYPTION, WantedEncoding.ENCRYPTION_WORDS),
            check(
                SECRET,
                encrypted ? "/.+" : "/.+|",
                "the path at which spec.extraVolume mounts the object store's Secret"))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> check(String name, String pattern, String allowed) {
    return value(name).matches(pattern)
        ? Optional.empty()
        : Optional.of(new Problem("spec.env." + variable(name), value(name), allowed));
  }

  /** Returns the location of the full backups that the logs continue. */
  public Place backupLocation() {
    return Place.of("destination", value(DESTINATION)).of(instance.identity());
  }

  /**
   * Returns the same location, or its variant with doubled slashes if the set already has backups
   * there.
   */
  public Place backupLocation(ObjectStore store) {
    return Place.ofSet("destination", value(DESTINATION), instance.identity(), store);
  }

  public ObjectStore store(AgentContext agent) {
    return store(agent, backupLocation());
  }

  /** Returns the bucket of another location, with this set's endpoint and Secret. */
  public ObjectStore store(AgentContext agent, Place place) {
    ActionContext secret = mountedSecret(agent);
    return AuthenticatedStore.of(
        agent.store(place.location(value(ENDPOINT), value(REGION), secret)),
        place.bucket(),
        secret);
  }

  public WantedEncoding encoding(AgentContext agent) {
    return WantedEncoding.of(
        value(COMPRESSION), value(ENCRYPTION), new MountedSecretContext(this, agent));
  }

  public ActionContext mountedSecret(AgentContext agent) {
    return new MountedSecretContext(this, agent);
  }

  /** The kit's messages name the Secret by a GrpcCall's field, so that name is replaced. */
  String withEnvFieldName(String message) {
    return message.replace("spec.secretRef", "spec.env." + variable(SECRET));
  }

  private String value(String name) {
    return instance.settings().getOrDefault(variable(name), "").strip();
  }

  /** Reads the key at each use, so that changes are picked up. */
  private Optional<Password> secret(String key) {
    if (key.equals(BackupManifest.REQUIRE_AUTHENTICATION)) {
      return Optional.ofNullable(
              instance.settings().get(BackupManifest.REQUIRE_AUTHENTICATION_VARIABLE))
          .map(Password::of);
    }
    if (value(SECRET).isEmpty()) {
      return Optional.empty();
    }
    Path mount = Path.of(value(SECRET));
    if (!Files.isDirectory(mount)) {
      throw PluginException.user(
          "spec.env.%s: nothing is mounted at %s".formatted(variable(SECRET), mount));
    }
    return Optional.of(mount.resolve(key))
        .filter(Files::exists)
        .map(file ->
            Password.of(FileWork.get(key + " can't be read", () -> Files.readString(file))));
  }

  /** Presents the mounted Secret as an action's Secret, which is what the kit expects. */
  private record MountedSecretContext(LogArchiveSettings settings, AgentContext agent)
      implements ActionContext {
    @Override
    public Optional<Password> secret(String key) {
      return settings.secret(key);
    }

    @Override
    public Instance instance() {
      return settings.instance();
    }

    @Override
    public Accounts accounts() {
      return agent.accounts();
    }

    @Override
    public ProcessRunner processes() {
      return agent.processes();
    }

    @Override
    public void progress(Progress progress) {}

    @Override
    public boolean cancelled() {
      return false;
    }
  }
}
