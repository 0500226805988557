package io.upm.operations.fleet;

import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.operation.UpgradeCheck;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.SetPlanner;
import io.upm.operations.planner.UpgradePlanner;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives sets a later version of their own release series.
 *
 * @param type the engine or the edition that the user has named
 */
public record FleetUpgrade(
    String version, Optional<String> type, Function<UnitSet, Optional<KnownEngine>> engines)
    implements FleetChange {
  public FleetUpgrade {
    if (EngineVersion.tryParse(version).isEmpty()) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "--to: \"%s\" is not a version such as 1.2.4".formatted(version));
    }
  }

  @Override
  public boolean isRequestedOf(UnitSet set) {
    return version.equals(set.effectiveSpec().version());
  }

  @Override
  public OperationPlan plan(SetPlanner sets, Instant now) {
    return planner(sets).upgrade(now);
  }

  public UpgradePlanner planner(SetPlanner sets) {
    return new UpgradePlanner(sets, version, /* image= */ Optional.empty());
  }

  @Override
  public Optional<String> obstacle(UnitSet set) {
    UnitSetSpec spec = set.effectiveSpec();
    KnownEngine engine = engines.apply(set).orElse(null);
    if (engine == null) {
      return Optional.of(
          "Its release series is unknown, because the Engine object of %s is missing, or you may not list Engines."
              .formatted(spec.type()));
    }
    if (type.filter(named -> !named.equals(productOf(set))).isPresent()) {
      return Optional.of(
          "It has the edition %1$s. To upgrade that, use --type %1$s.".formatted(productOf(set)));
    }
    List<EngineSpec.Series> series = engine.seriesOf(spec).toList();
    if (series.isEmpty()
        || !series.equals(engine.seriesOf(spec.toBuilder().version(version).build()).toList())
        || !qualifierOf(version).equals(qualifierOf(spec.version()))) {
      return Optional.of("%s is not in its release series.".formatted(version));
    }
    if (EngineVersion.isOlder(version, spec.version())) {
      return Optional.of("It has a later version.");
    }
    return Optional.ofNullable(spec.image())
        .filter(image -> !image.contains("{version}"))
        .map("It has the fixed image %s."::formatted);
  }

  @Override
  public boolean hasFailedCheck(UnitSet set) {
    return UpgradeCheck.of(set)
        .filter(
            check -> check.version().equals(version) && check.state() == UpgradeCheck.State.FAILED)
        .isPresent();
  }

  /** Different engines have release series with the same numbers. */
  @Override
  public void requireUnambiguous(List<UnitSet> sets) {
    List<String> products = sets.stream().map(this::productOf).distinct().sorted().toList();
    if (products.size() > 1) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "nothing was changed, because version %s fits sets of several engines. Choose one with --type: %s"
              .formatted(version, String.join(", ", products)));
    }
  }

  /**
   * Returns why a set whose check has passed is skipped. Consent to go without a backup is given
   * for one set at a time, so {@code --yes} of a fleet is none.
   */
  public Optional<String> missingConsent(UnitSet set, UpgradeCheck check) {
    return Optional.of(
            "The upgrade is irreversible, and the set has no spec.backup. Set that, or upgrade it without a backup: %s --to %s"
                .formatted(FleetMember.of(set).command("upgrade"), version))
        .filter(_ -> check.needsConsent());
  }

  /** A repeated command finds the previous version in the units that don't have the new one. */
  @Override
  public Optional<String> revertCommand(UnitSet before, Snapshot now) {
    UnitSetSpec target = before.effectiveSpec().toBuilder().version(version).build();
    String previous =
        Stream.concat(
                Stream.of(before.effectiveSpec().version()),
                now.units().stream()
                    .flatMap(unit ->
                        Stream.ofNullable(
                            unit.getMetadata()
                                .getAnnotations()
                                .get(Names.ANNOTATION_ENGINE_VERSION))))
            .filter(one -> !target.hasVersion(one))
            .map(one -> one.replace("+" + target.edition(), ""))
            .findFirst()
            .orElse("PREVIOUS_VERSION");
    return Optional.of(FleetMember.of(before).command("upgrade") + " --to " + previous);
  }

  /** An edition other than the default one has its own versions. */
  private String productOf(UnitSet set) {
    UnitSetSpec spec = set.effectiveSpec();
    return engines.apply(set).stream()
        .flatMap(engine -> engine.editionNames().stream())
        .filter(edition -> edition.equals(spec.edition()))
        .findFirst()
        .orElse(spec.type());
  }

  private static String qualifierOf(String text) {
    return EngineVersion.tryParse(text).map(EngineVersion::qualifier).orElse("");
  }
}
