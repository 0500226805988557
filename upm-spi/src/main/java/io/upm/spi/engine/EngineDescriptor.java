package io.upm.spi.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes an engine. Create it with {@link #of(String, String)}. Components may be added in a
 * minor version, so plugins must not call the record's constructor.
 *
 * @param engine the value of {@code spec.type}, such as {@code mysql}; also the name of the
 *     engine's container
 * @param displayName such as {@code MySQL}
 * @param series the supported release series, oldest first within each edition
 * @param ports the ports, with the client port first
 * @param volumes the directories that the engine writes to
 * @param accounts the accounts that UPM creates and uses
 * @param modes the topology modes; the first is the default
 * @param userId the numeric user and group that the engine's official image runs as
 * @param minimum the minimum resources that the configuration can be sized for
 */
public record EngineDescriptor(
    String engine,
    String displayName,
    List<EngineSeries> series,
    List<Port> ports,
    List<Volume> volumes,
    List<Account> accounts,
    List<Mode> modes,
    int userId,
    Limits minimum) {

  public EngineDescriptor {
    if (!engine.matches("[a-z][a-z0-9-]{0,30}")) {
      throw new IllegalArgumentException("invalid engine name " + engine);
    }
    Objects.requireNonNull(displayName, "displayName");
    series = List.copyOf(series);
    ports = List.copyOf(ports);
    volumes = List.copyOf(volumes);
    accounts = List.copyOf(accounts);
    modes = List.copyOf(modes);
    Objects.requireNonNull(minimum, "minimum");
  }

  public static Builder of(String engine, String displayName) {
    return new Builder(engine, displayName);
  }

  public Optional<EngineSeries> seriesOf(EngineVersion version) {
    String qualifier = hasQualifier(version.qualifier()) ? version.qualifier() : "";
    return series.stream()
        .filter(one -> one.since().qualifier().equals(qualifier) && one.serves(version))
        .findFirst();
  }

  /**
   * Combines {@code spec.version} and {@code spec.edition} into the version that a plugin is given.
   * It has the edition as its {@linkplain EngineVersion#qualifier() qualifier} if that edition's
   * series do. Any other version is returned unchanged.
   */
  public EngineVersion qualify(EngineVersion version, String edition) {
    return hasQualifier(edition) && !hasQualifier(version.qualifier())
        ? new EngineVersion(version.numbers(), version.suffix() + "+" + edition)
        : version;
  }

  /** Returns a version as its vendor writes it, which reverses {@link #qualify}. */
  public String tagOf(EngineVersion version) {
    return seriesOf(version).map(one -> one.tagOf(version)).orElseGet(version::toString);
  }

  private boolean hasQualifier(String edition) {
    return !edition.isEmpty()
        && series.stream().anyMatch(one -> one.since().qualifier().equals(edition));
  }

  public boolean serves(EngineVersion version) {
    return seriesOf(version).isPresent();
  }

  public Optional<Mode> mode(String name) {
    return modes.stream().filter(mode -> mode.name().equals(name)).findFirst();
  }

  public Optional<Account> account(String purpose) {
    return accounts.stream().filter(account -> account.purpose().equals(purpose)).findFirst();
  }

  /** Returns the data volume. The agent keeps its own state there too. */
  public Volume dataVolume() {
    return volumes.stream()
        .filter(volume -> volume.purpose() == Volume.Purpose.DATA)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(engine + " declares no volume for data"));
  }

  /** Returns the port that applications connect to. */
  public Port clientPort() {
    return ports.stream()
        .filter(Port::client)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(engine + " declares no port for clients"));
  }

  /** Builds a descriptor. */
  public static final class Builder {
    private final String engine;
    private final String displayName;
    private final List<EngineSeries> series = new ArrayList<>();
    private final List<Port> ports = new ArrayList<>();
    private final List<Volume> volumes = new ArrayList<>();
    private final List<Account> accounts = new ArrayList<>();
    private final List<Mode> modes = new ArrayList<>();
    private int userId = 999;
    private Limits minimum = Limits.NONE;

    private Builder(String engine, String displayName) {
      this.engine = engine;
      this.displayName = displayName;
    }

    public Builder series(EngineSeries value) {
      series.add(value);
      return this;
    }

    public Builder port(Port value) {
      ports.add(value);
      return this;
    }

    public Builder volume(Volume value) {
      volumes.add(value);
      return this;
    }

    public Builder account(Account value) {
      accounts.add(value);
      return this;
    }

    public Builder mode(Mode value) {
      modes.add(value);
      return this;
    }

    public Builder userId(int value) {
      userId = value;
      return this;
    }

    public Builder minimum(Limits value) {
      minimum = value;
      return this;
    }

    public EngineDescriptor build() {
      return new EngineDescriptor(
          engine, displayName, series, ports, volumes, accounts, modes, userId, minimum);
    }
  }
}
