package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The WAL archiving settings of a set, from the variables in {@code spec.env}. The keys are in a
 * mounted Secret, because each unit needs them at all times, even when the runtime is down.
 */
public record ArchiveSettings(Instance instance) {
  public static final String DESTINATION = "WAL_DESTINATION";
  private static final String ENDPOINT = "WAL_ENDPOINT";
  private static final String REGION = "WAL_REGION";
  private static final String COMPRESSION = "WAL_COMPRESSION";
  private static final String ENCRYPTION = "WAL_ENCRYPTION";
  private static final String SECRET = "WAL_SECRET_MOUNT";

  /** The variable for each parameter of a BackupStore. */
  public static final Map<String, String> NAMES =
      Map.of(
          "destination",
          DESTINATION,
          "endpoint",
          ENDPOINT,
          "region",
          REGION,
          "compression",
          COMPRESSION,
          "encryption",
          ENCRYPTION,
          "secretMount",
          SECRET);

  public boolean isEnabled() {
    return !value(DESTINATION).isEmpty();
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
        : Optional.of(new Problem("spec.env." + name, value(name), allowed));
  }

  /** Returns the location of the base backups that the WAL continues. */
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

  ObjectStore store(AgentContext agent) {
    try {
      return agent.store(
          backupLocation()
              .location(value(ENDPOINT), value(REGION), new MountedSecretContext(this, agent)));
    } catch (NoSuchMethodError agentTooOld) {
      throw PluginException.user("this unit's agent is too old; see its condition AgentCurrent");
    }
  }

  WantedEncoding encoding(AgentContext agent) {
    return WantedEncoding.of(
        value(COMPRESSION), value(ENCRYPTION), new MountedSecretContext(this, agent));
  }

  ActionContext mountedSecret(AgentContext agent) {
    return new MountedSecretContext(this, agent);
  }

  /** The kit's messages name the Secret by a GrpcCall's field, so that name is replaced. */
  static String withEnvFieldName(String message) {
    return message.replace("spec.secretRef", "spec.env." + SECRET);
  }

  private String value(String name) {
    return instance.settings().getOrDefault(name, "").strip();
  }

  /** Reads the key at each use, so that changes are picked up. */
  private Optional<Password> secret(String key) {
    if (value(SECRET).isEmpty()) {
      return Optional.empty();
    }
    Path mount = Path.of(value(SECRET));
    if (!Files.isDirectory(mount)) {
      throw PluginException.user("spec.env.%s: nothing is mounted at %s".formatted(SECRET, mount));
    }
    return Optional.of(mount.resolve(key))
        .filter(Files::exists)
        .map(file ->
            Password.of(FileWork.get(key + " can't be read", () -> Files.readString(file))));
  }

  /** Presents the mounted Secret as an action's Secret, which is what the kit expects. */
  private record MountedSecretContext(ArchiveSettings settings, AgentContext agent)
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
