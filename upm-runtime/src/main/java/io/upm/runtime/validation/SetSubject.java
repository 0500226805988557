package io.upm.runtime.validation;

import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A UnitSet under validation, with the context that the rules need.
 *
 * @param name its name
 * @param annotations its annotations
 * @param spec its spec
 * @param engines the supported types
 * @param engine the engine of its type; empty if there is none
 * @param surroundings the state of related objects
 */
public record SetSubject(
    String name,
    Map<String, String> annotations,
    UnitSetSpec spec,
    List<String> engines,
    Optional<Engine> engine,
    Surroundings surroundings) {

  /**
   * The state of the objects that are related to a UnitSet.
   *
   * @param secrets the non-empty keys of each existing Secret, by name; empty if Secrets weren't
   *     read, as at admission, where a Secret may be created later
   * @param volumes the existing volumes of its units, by name
   * @param data the parameters of its units that have data
   * @param versions the engine versions that those units run
   * @param modes one entry for each unit that got a mode from {@code spec.topology}
   * @param preparedFor the version that its data was prepared for; empty for none
   * @param images the images of its ready or hibernated units
   * @param stored the data of the units whose plugin reports their version
   */
  public record Surroundings(
      Optional<Map<String, Set<String>>> secrets,
      Map<String, ExistingVolume> volumes,
      List<UnitData> data,
      Set<EngineVersion> versions,
      List<String> modes,
      String preparedFor,
      List<ExistingImage> images,
      List<DataVersionRule.StoredData> stored) {
    public static final Surroundings UNKNOWN = new Surroundings(Optional.empty(), Map.of());

    public Surroundings {
      volumes = Map.copyOf(volumes);
      data = List.copyOf(data);
      versions = Set.copyOf(versions);
      modes = List.copyOf(modes);
      images = List.copyOf(images);
      stored = List.copyOf(stored);
    }

    /** Returns a copy whose data are prepared for a version. */
    public Surroundings withPreparedFor(String version) {
      return new Surroundings(secrets, volumes, data, versions, modes, version, images, stored);
    }

    /** Whether every unit already runs a version, whichever one its template declares. */
    boolean alreadyRuns(EngineVersion version) {
      return !images.isEmpty()
          && images.stream().map(ExistingImage::running).allMatch(version::equals);
    }

    /** Creates the context of a set that has no running unit. */
    public Surroundings(
        Optional<Map<String, Set<String>>> secrets, Map<String, ExistingVolume> volumes) {
      this(secrets, volumes, List.of(), Set.of(), List.of(), "", List.of(), List.of());
    }
  }

  /**
   * An existing volume.
   *
   * @param size a Kubernetes quantity
   * @param storageClass the requested class; empty for the default
   */
  public record ExistingVolume(String size, String storageClass) {}

  /**
   * The image of an existing unit.
   *
   * @param declared the version in the unit's template
   * @param running the version that its engine reports, or else the declared one
   */
  public record ExistingImage(String name, EngineVersion declared, EngineVersion running) {}

  public SetSubject withSpec(UnitSetSpec other) {
    return new SetSubject(name, annotations, other, engines, engine, surroundings);
  }

  /** Returns the engine and version if the engine is available and supports the version. */
  public Optional<SupportedVersion> supportedVersion() {
    return engine.flatMap(
        found -> found.supportedVersion(spec).map(version -> new SupportedVersion(found, version)));
  }

  /** An engine with a version that it supports. */
  public record SupportedVersion(Engine engine, EngineVersion version) {}

  /** Returns the literal value of an environment variable. */
  public Optional<String> variable(String name) {
    return spec.variable(name);
  }
}
