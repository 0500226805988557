package io.upm.plugin.kit.config;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Separates the listed parameters of an open catalog from those that only match a wildcard. */
public final class OpenParameters {
  private OpenParameters() {}

  /** Returns the catalog's parameters without its wildcards. */
  public static List<Parameter> listed(ParameterCatalog catalog) {
    return catalog.all().stream().filter(one -> !one.name().endsWith("*")).toList();
  }

  /** Finds a parameter like {@link ParameterCatalog#find}, but ignores wildcards. */
  public static Optional<Parameter> findListed(ParameterCatalog catalog, String name) {
    return catalog.find(name).filter(listed(catalog)::contains);
  }

  /** Returns the values whose names aren't listed, with the user's spelling. */
  public static SortedMap<String, String> unlisted(
      ParameterCatalog catalog, Map<String, String> values) {
    var unlisted = new TreeMap<>(values);
    unlisted.keySet().removeIf(name -> findListed(catalog, name).isPresent());
    return unlisted;
  }

  /** Returns a name in lower case with underscores, to compare it with reserved names. */
  public static String comparableName(String name) {
    return name.strip().toLowerCase(Locale.ROOT).replace('-', '_').replace('.', '_');
  }

  /**
   * Returns a hint for a parameter that only other engine versions have, which a wildcard would
   * otherwise accept.
   *
   * @param table the parameters of all versions
   */
  public static Optional<String> hintForOtherVersion(
      List<Parameter> table, String name, EngineVersion version) {
    String wanted = comparableName(name);
    List<Parameter.Served> ranges =
        table.stream()
            .filter(one -> comparableName(one.name()).equals(wanted))
            .map(Parameter::served)
            .toList();
    if (ranges.isEmpty() || ranges.stream().anyMatch(range -> range.by(version))) {
      return Optional.empty();
    }
    EngineVersion since = ranges.getFirst().since();
    return Optional.of(
        since != null && version.compareTo(since) < 0
            ? "leave it out, because it needs version %s or later".formatted(since)
            : "leave it out, because version %s no longer has it".formatted(version));
  }
}
