package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.VolumeNames;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.ParameterValues;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which of a plugin's revised defaults concern a set. Has no side effects. */
public record RevisedDefaultScope(UnitSet set, Engine engine, List<Unit> units) {
  /** Whether the set has the mode and the certificate that the default is for. */
  boolean includes(RevisedDefault row) {
    return (row.modes().isEmpty() || row.modes().contains(mode()))
        && (!row.needsCertificate() || hasCertificate());
  }

  /** Returns the values of the parameters that the engine has, and that the spec doesn't set. */
  public SortedMap<String, JsonNode> omittedOf(Map<String, String> values) {
    var omitted = new TreeMap<String, JsonNode>();
    ParameterCatalog catalog = values.isEmpty() ? null : catalog().orElse(null);
    if (catalog == null) {
      return omitted;
    }
    Set<String> own =
        set.getSpec().parameters().keySet().stream()
            .map(name -> comparableName(catalog, name))
            .collect(Collectors.toSet());
    values.forEach((name, value) -> {
      if (catalog.find(name).isPresent() && !own.contains(comparableName(catalog, name))) {
        omitted.put(name, TextNode.valueOf(value));
      }
    });
    return omitted;
  }

  /** Returns those of another spec's parameters that limit logins, and that this one omits. */
  Map<String, String> omittedAccessParameters(Map<String, JsonNode> others) {
    var values = new TreeMap<String, String>();
    catalog()
        .ifPresent(catalog ->
            ParameterValues.text(others, catalog)
                .forEach((name, value) ->
                    catalog
                        .find(name)
                        .map(Parameter::name)
                        .filter(engine.accessParameters()::contains)
                        .ifPresent(listed -> values.put(listed, value))));
    values.keySet().retainAll(omittedOf(values).keySet());
    return values;
  }

  /** Whether these parameters of a spec have all values of the default. */
  boolean areStated(RevisedDefault row, Map<String, JsonNode> parameters) {
    return areStated(row.parameters(), parameters);
  }

  /** Whether the set's spec has other values that make the default unnecessary. */
  boolean isImplied(RevisedDefault row) {
    return !row.impliedBy().isEmpty() && areStated(row.impliedBy(), set.getSpec().parameters());
  }

  private boolean areStated(Map<String, String> values, Map<String, JsonNode> parameters) {
    ParameterCatalog catalog = parameters.isEmpty() ? null : catalog().orElse(null);
    if (catalog == null) {
      return false;
    }
    var stated = new TreeMap<String, String>();
    ParameterValues.text(parameters, catalog)
        .forEach((name, value) -> stated.put(comparableName(catalog, name), value));
    return values.entrySet().stream()
        .allMatch(wanted -> {
          String value = stated.get(comparableName(catalog, wanted.getKey()));
          return value != null
              && catalog
                  .find(wanted.getKey())
                  .filter(parameter -> parameter.same(value, wanted.getValue()))
                  .isPresent();
        });
  }

  boolean needsRestart(String parameter) {
    return catalog()
        .flatMap(catalog -> catalog.find(parameter))
        .filter(one -> one.impact() == Impact.RESTART)
        .isPresent();
  }

  /** A certificate that is being added counts once all units have it. */
  private boolean hasCertificate() {
    UnitSetSpec spec = set.getSpec();
    if (spec.certificateSecret() == null && spec.certificateProfile() == null) {
      return GroupMembership.of(set, engine).isPresent();
    }
    return units.stream()
        .allMatch(unit ->
            unit.getSpec().template().spec().getVolumes().stream()
                .anyMatch(volume -> VolumeNames.CERTIFICATE.equals(volume.getName())));
  }

  private String mode() {
    UnitSetSpec spec = set.getSpec();
    return spec.topology() != null
        ? spec.topology().mode()
        : spec.variable(Names.MODE_VARIABLE)
            .or(() -> LegacyLabels.modeOf(set, engine, units))
            .orElseGet(() -> engine.descriptor().modes().getFirst().name());
  }

  /** A default beside the user's value in another spelling would make the set invalid. */
  private static String comparableName(ParameterCatalog catalog, String name) {
    return ParameterValues.normalize(catalog.find(name).map(Parameter::name).orElse(name))
        .replace('.', '_');
  }

  private Optional<ParameterCatalog> catalog() {
    return engine.supportedVersion(set.getSpec()).map(engine::parameters);
  }
}
