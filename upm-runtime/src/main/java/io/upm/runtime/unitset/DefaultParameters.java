package io.upm.runtime.unitset;

import io.upm.api.RevisedDefaultSpec;
import io.upm.api.Unit;
import io.upm.runtime.unit.UnitSpecMigration;
import io.upm.spi.engine.RevisedDefault;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plugin's revised defaults that a set has. Its Units record the values, so that neither an
 * upgrade nor a rollback of the plugin changes them.
 */
record DefaultParameters(List<RevisedDefaultSpec> revisions) {
  DefaultParameters {
    revisions = List.copyOf(revisions);
  }

  /** A record only grows, so the longest one is the newest. */
  static DefaultParameters recordedOn(List<Unit> units) {
    return units.stream()
        .map(unit -> new DefaultParameters(UnitSpecMigration.revisedDefaults(unit)))
        .max(Comparator.comparingInt(one -> one.revisions().size()))
        .orElse(new DefaultParameters(List.of()));
  }

  void recordOn(Unit unit) {
    unit.setSpec(unit.getSpec().withRevisedDefaults(revisions));
  }

  boolean has(RevisedDefault offered) {
    return revisions.stream().anyMatch(one -> one.name().equals(offered.name()));
  }

  DefaultParameters with(Stream<RevisedDefault> adopted) {
    Stream<RevisedDefaultSpec> added =
        adopted
            .filter(one -> !has(one))
            .map(one -> new RevisedDefaultSpec(one.name(), one.parameters()));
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
