package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.kube.JsonAnnotations;
import io.upm.spi.engine.RevisedDefault;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plugin's revised defaults that a set has. Its Units record the values, so that neither an
 * upgrade nor a rollback of the plugin changes them.
 */
record DefaultParameters(List<Revision> revisions) {
  /** The values of one revised default. */
  record Revision(String name, Map<String, String> parameters) {
    Revision {
      Objects.requireNonNull(name, "name");
      parameters = new TreeMap<>(Objects.requireNonNullElse(parameters, Map.of()));
    }
  }

  DefaultParameters {
    revisions = List.copyOf(revisions);
  }

  /** A record only grows, so the longest one is the newest. */
  static DefaultParameters recordedOn(List<Unit> units) {
    return units.stream()
        .flatMap(unit ->
            JsonAnnotations.read(unit, Names.ANNOTATION_DEFAULT_PARAMETERS, DefaultParameters.class)
                .stream())
        .max(Comparator.comparingInt(one -> one.revisions().size()))
        .orElse(new DefaultParameters(List.of()));
  }

  void recordOn(Unit unit) {
    if (!revisions.isEmpty()) {
      unit.getMetadata()
          .getAnnotations()
          .put(Names.ANNOTATION_DEFAULT_PARAMETERS, JsonAnnotations.write(this));
    }
  }

  boolean has(RevisedDefault offered) {
    return revisions.stream().anyMatch(one -> one.name().equals(offered.name()));
  }

  DefaultParameters with(Stream<RevisedDefault> adopted) {
    Stream<Revision> added =
        adopted.filter(one -> !has(one)).map(one -> new Revision(one.name(), one.parameters()));
    return new DefaultParameters(Stream.concat(revisions.stream(), added).toList());
  }

  Map<String, String> valuesWithout(List<String> suspended) {
    var values = new TreeMap<String, String>();
    revisions.stream()
        .filter(one -> !suspended.contains(one.name()))
        .forEach(one -> values.putAll(one.parameters()));
    return values;
  }
}
