package io.upm.host.document;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.upm.host.archive.PluginKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of one instance. It is stored in the ConfigMap {@code <unit>-instance} and
 * mounted into the Pod, so that the Pod can start while the runtime is down. Changes are also
 * pushed to the agent. It contains no secrets. Unknown fields are ignored, so that an older agent
 * can read a newer document.
 *
 * @param revision increases with each change; an agent never accepts an older one
 * @param engine value of {@code spec.type}
 * @param version engine version
 * @param mode replication or cluster mode; empty for none
 * @param running whether the engine should run ({@code Unit.spec.startup})
 * @param awaitsRestore whether an empty data volume waits for a restore instead of being
 *     initialized ({@code Unit.spec.restoreFrom}, or a Unit whose data is lost)
 * @param identity names of the instance
 * @param limits its resource limits
 * @param mounts mount point of each volume by name
 * @param settings the UnitSet's environment variables with literal values
 * @param ports number of each port by name
 * @param peers instances of the set by ordinal, including this one
 * @param parameters the user's engine parameters, by name
 * @param secretPath directory where the Secret with the passwords is mounted; empty for none
 * @param cipherPath file with the AES key of the legacy password format; empty if values are not
 *     encrypted
 * @param plugin the plugin that the runtime uses for this instance; null while it has none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record InstanceDocument(
    long revision,
    String engine,
    String version,
    String mode,
    boolean running,
    boolean awaitsRestore,
    Identity identity,
    Limits limits,
    Map<String, String> mounts,
    Map<String, String> settings,
    Map<String, Integer> ports,
    List<Peer> peers,
    Map<String, String> parameters,
    String secretPath,
    String cipherPath,
    @Nullable PluginKey plugin) {
  /** The setting behind {@link #checksUpgradeFrom}. No environment variable can have this name. */
  public static final String CHECKS_UPGRADE_FROM = "upm=checks-upgrade-from";

  /** The setting behind {@link #volumeOrigin}. */
  public static final String VOLUME_ORIGIN = "upm=volume-origin";

  /** The serialized form of {@link io.upm.spi.instance.Instance.Identity}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Identity(String namespace, String set, String unit, int ordinal, String host) {}

  /** The serialized form of {@link io.upm.spi.engine.Limits}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Limits(long memoryBytes, long cpuMillis) {}

  /** The serialized form of {@link io.upm.spi.instance.Peer}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Peer(String unit, int ordinal, String host) {}

  public InstanceDocument {
    mounts = Map.copyOf(mounts);
    settings = Map.copyOf(settings);
    ports = Map.copyOf(ports);
    peers = List.copyOf(peers);
    parameters = Map.copyOf(parameters);
  }

  /**
   * Returns the version from which an upgrade to this document is to be checked; empty for a
   * document that is to be run.
   */
  public Optional<String> checksUpgradeFrom() {
    return Optional.ofNullable(settings.get(CHECKS_UPGRADE_FROM));
  }

  /** Returns the UID of the VolumeSnapshot from which UPM has created the data volume. */
  public Optional<String> volumeOrigin() {
    return Optional.ofNullable(settings.get(VOLUME_ORIGIN));
  }

  /** Returns a copy for a data volume that was created from this VolumeSnapshot. */
  public InstanceDocument withVolumeOrigin(String snapshotUid) {
    var all = new HashMap<>(settings);
    all.put(VOLUME_ORIGIN, snapshotUid);
    return copy(revision, awaitsRestore, limits, all);
  }

  /** Returns a copy with another revision. */
  public InstanceDocument withRevision(long number) {
    return copy(number, awaitsRestore, limits, settings);
  }

  /** Returns a copy with other resource limits. */
  public InstanceDocument withLimits(Limits others) {
    return copy(revision, awaitsRestore, others, settings);
  }

  /** Returns a copy whose empty data volume waits for a restore. */
  public InstanceDocument awaitingRestore() {
    return copy(revision, true, limits, settings);
  }

  private InstanceDocument copy(
      long number, boolean awaits, Limits bounds, Map<String, String> values) {
    return new InstanceDocument(
        number,
        engine,
        version,
        mode,
        running,
        awaits,
        identity,
        bounds,
        mounts,
        values,
        ports,
        peers,
        parameters,
        secretPath,
        cipherPath,
        plugin);
  }
}
