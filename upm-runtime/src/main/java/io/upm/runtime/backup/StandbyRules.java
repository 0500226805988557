package io.upm.runtime.backup;

import io.upm.api.BackupStoreSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedTime;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.StandbyValues;
import io.upm.spi.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Validates a UnitSet's {@code spec.standbyOf}. Has no side effects. */
public final class StandbyRules {
  private static final String SOURCE = "spec.standbyOf.source";
  private static final String ALLOW = "spec.backup.allowStandbys";
  private static final String FOLDER =
      "s3://[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]/([\\w!.*'()/=+@:, -]*/)?[a-z0-9-]+/[a-z0-9-]+/";
  private static final Duration MAX_DELAY = Duration.ofDays(7);

  private StandbyRules() {}

  /** Returns the problems that can be found without reading other objects. */
  static List<Problem> check(UnitSetSpec spec, Engine engine) {
    StandbyOfSpec field = spec.standbyOf();
    var problems = new ArrayList<Problem>();
    Optional.ofNullable(spec.backup())
        .map(SetBackupSpec::allowStandbys)
        .flatMap(text -> checkAllowed(text, spec))
        .ifPresent(problems::add);
    if (field == null) {
      return problems;
    }
    checkSupport(spec, field, engine).ifPresent(problems::add);
    if (!field.sourceFolder().matches(FOLDER)) {
      problems.add(
          new Problem(
              SOURCE,
              field.source(),
              "use the folder of the source's backups: s3://BUCKET/PREFIX/NAMESPACE/NAME"));
    }
    String address = new StandbyValues(field).address();
    if (!address.isEmpty() && !StandbyOfSpec.isAddress(address)) {
      problems.add(
          new Problem(
              "spec.standbyOf.address",
              address,
              "use HOST or HOST:PORT, with an IPv6 address in brackets"));
    }
    if (field.until() != null && new StandbyValues(field).until().isEmpty()) {
      problems.add(
          new Problem("spec.standbyOf.until", field.until(), TypedTime.advice(field.until())));
    }
    Optional<Duration> delay =
        new StandbyValues(field).delay().filter(time -> time.compareTo(MAX_DELAY) <= 0);
    if (delay.isEmpty() || (delay.get().isPositive() && !address.isEmpty())) {
      problems.add(
          new Problem(
              "spec.standbyOf.delay",
              String.valueOf(field.delay()),
              delay.isEmpty()
                  ? TypedDuration.advice(
                      String.valueOf(field.delay()), "minutes, hours or days up to 7d, such as 30m")
                  : "remove it or address, because a delayed standby leaves its logs in the bucket until they are due"));
    }
    return problems;
  }

  private static Optional<Problem> checkAllowed(String text, UnitSetSpec spec) {
    Optional<AllowedStandbys> allowed = AllowedStandbys.parse(text);
    if (allowed.isEmpty()) {
      return Optional.of(new Problem(ALLOW, text, "use Authenticated, Any or None"));
    }
    return allowed
        .filter(one -> one == AllowedStandbys.NONE && spec.standbyOf() != null)
        .map(_ ->
            new Problem(
                ALLOW,
                text,
                "remove it or spec.standbyOf, because a switchover gives this set a standby"));
  }

  private static Optional<Problem> checkSupport(
      UnitSetSpec spec, StandbyOfSpec field, Engine engine) {
    List<String> modes = engine.standbyModes();
    String mode = spec.topology() == null ? "" : spec.topology().mode();
    if (modes.isEmpty()) {
      return Optional.of(
          new Problem(
              SOURCE,
              field.source(),
              "remove spec.standbyOf, because the plugin of %s has no standbys"
                  .formatted(spec.type())));
    }
    if (!modes.contains(mode)) {
      return Optional.of(
          new Problem(
              "spec.topology.mode",
              mode,
              "a set with spec.standbyOf needs " + String.join(" or ", modes)));
    }
    return spec.backup() != null && spec.backup().archivesLogs()
        ? Optional.empty()
        : Optional.of(
            new Problem(
                SOURCE,
                field.source(),
                "a standby also needs spec.backup with archiveLogs, whose store can read the source's bucket"));
  }

  /** Returns the problem that shows only with the store, and with the set's backup defaults. */
  static Optional<Problem> checkArchive(UnitSet set, SetBackupPlan plan, BackupStoreSpec store) {
    StandbyOfSpec field = set.getSpec().standbyOf();
    if (field != null && plan.archiveVariables().isEmpty()) {
      return Optional.of(
          new Problem(
              "spec.backup.logSchedule",
              Objects.requireNonNullElse(plan.backup().logSchedule(), ""),
              "a set with spec.standbyOf needs " + SetBackupSpec.CONTINUOUS));
    }
    return Optional.ofNullable(field)
        .filter(one -> one.sourceFolder().equals(StandbyOfSpec.folderOf(store, set)))
        .map(one ->
            new Problem(
                SetBackupRules.STORE,
                plan.backup().store(),
                "give this store a prefix of its own, because this set and spec.standbyOf.source would both use "
                    + one.sourceFolder()
                    + ". If this set is that source, remove spec.standbyOf instead"));
  }
}
