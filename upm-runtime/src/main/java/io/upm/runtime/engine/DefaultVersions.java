package io.upm.runtime.engine;

import io.upm.api.UnitSetSpec;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.SetDefaults;
import java.util.List;
import java.util.Map;

/**
 * The versions that an installation gives new UnitSets and proxies instead of the plugins'
 * defaults.
 *
 * @param versions the chart's {@code defaultVersions}, by {@code ENGINE} or {@code ENGINE/EDITION}
 */
public record DefaultVersions(Map<String, String> versions) {
  public static final DefaultVersions NONE = new DefaultVersions(Map.of());

  /** The key in the runtime's ConfigMap, and so the name of the mounted file. */
  public static final String FILE = "default-versions.json";

  public DefaultVersions {
    versions = Map.copyOf(versions);
  }

  public SetDefaults applyTo(String engine, SetDefaults defaults) {
    return new SetDefaults(
        versions.getOrDefault(engine, defaults.version()),
        defaults.singleUnitMode(),
        defaults.replicatedMode(),
        defaults.resources(),
        defaults.tls());
  }

  public ProxyDescriptor applyTo(String engine, ProxyDescriptor proxy) {
    return new ProxyDescriptor(
        proxy.backendEngine(),
        versions.getOrDefault(engine, proxy.defaultVersion()),
        proxy.mode(),
        proxy.persistent());
  }

  public Edition applyTo(String engine, Edition edition) {
    return new Edition(
        edition.name(),
        edition.displayName(),
        versions.getOrDefault(engine + "/" + edition.name(), edition.defaultVersion()));
  }

  /** Returns a message for each entry that no new UnitSet can use with these engines. */
  public List<String> warnings(EngineRegistry engines) {
    return versions.entrySet().stream()
        .filter(entry -> !isSupported(entry.getKey(), entry.getValue(), engines))
        .map(entry ->
            "The chart value defaultVersions.%s is \"%s\", but no active plugin has that engine, edition and version. \"upm explain ENGINE\" lists the versions."
                .formatted(entry.getKey(), entry.getValue()))
        .sorted()
        .toList();
  }

  private static boolean isSupported(String key, String version, EngineRegistry engines) {
    String[] parts = key.split("/", 2);
    String edition = parts.length > 1 ? parts[1] : "";
    UnitSetSpec spec = UnitSetSpec.of(parts[0], 1).version(version).edition(edition).build();
    return engines
        .find(spec.type())
        .flatMap(engine ->
            engine
                .supportedVersion(spec)
                .filter(one -> engine.edition(one).orElse("").equals(edition)))
        .isPresent();
  }
}
