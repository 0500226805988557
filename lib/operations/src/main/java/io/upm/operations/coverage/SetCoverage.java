package io.upm.operations.coverage;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.api.CoverageStatus;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import java.time.Instant;
import java.util.Comparator;

/** One row of {@code upm coverage}. */
public record SetCoverage(String namespace, String name, String engine, Coverage coverage) {
  public static final Comparator<SetCoverage> WORST_FIRST =
      Comparator.comparing(SetCoverage::coverage, Coverage.WORST_FIRST)
          .thenComparing(SetCoverage::namespace)
          .thenComparing(SetCoverage::name);

  /** A newer runtime may report more. */
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /** Builds the row of a UnitSet. */
  public static SetCoverage of(GenericKubernetesResource set, CoverageLimits limits, Instant now) {
    Object facts = Fields.at(set, "status", "coverage");
    return new SetCoverage(
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        Fields.text(Fields.at(set, "spec", "type")),
        DecideCoverage.decide(
            facts == null ? null : JSON.convertValue(facts, CoverageStatus.class), limits, now));
  }

  /** Builds the row of a UnitSet, with the default limits. */
  public static SetCoverage of(UnitSet set, Instant now) {
    CoverageStatus facts = set.getStatus() == null ? null : set.getStatus().coverage();
    return new SetCoverage(
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        set.getSpec().type(),
        DecideCoverage.decide(facts, CoverageLimits.DEFAULT, now));
  }
}
