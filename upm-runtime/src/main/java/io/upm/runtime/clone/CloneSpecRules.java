package io.upm.runtime.clone;

import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneSpec.Method;
import io.upm.operations.planner.ClonePlanner;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.time.TypedTime;
import io.upm.runtime.backup.ScheduleRules;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.validation.CronTimes;
import io.upm.spi.Problem;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates a Clone's spec, and parses its times. Has no side effects. */
public record CloneSpecRules(Clone resource) {
  /** Returns what is wrong, whatever its source is. */
  public List<Problem> check(Instant now) {
    CloneSpec spec = resource.getSpec();
    var problems = new ArrayList<Problem>();
    if (spec.unitSet().equals(resource.getMetadata().getName()) && !resource.crossesNamespaces()) {
      problems.add(
          new Problem(
              "spec.unitSet",
              spec.unitSet(),
              "name the set to copy, and give the Clone another name"));
    }
    if (spec.until() != null && TypedTime.parse(spec.until().strip()).isEmpty()) {
      problems.add(new Problem("spec.until", spec.until(), TypedTime.advice(spec.until())));
    }
    if (spec.expiresAfter() != null && ClonePlanner.parseLifetime(spec.expiresAfter()).isEmpty()) {
      problems.add(
          new Problem(
              "spec.expiresAfter",
              spec.expiresAfter(),
              ClonePlanner.lifetimeAdvice(spec.expiresAfter())));
    }
    if (resource.crossesNamespaces()
        && (spec.mask() != null
            || spec.until() != null
            || spec.backup() != null
            || spec.via() == Method.BUCKET)) {
      problems.add(
          new Problem(
              "spec.namespace",
              resource.sourceNamespace(),
              "remove mask, until, backup and via, because another namespace gets only the present state of a masked clone"));
    }
    for (String kind : spec.omit()) {
      List<String> kinds =
          Stream.of(OmittedRows.Kind.values()).map(OmittedRows.Kind::word).toList();
      if (!kinds.contains(kind)) {
        problems.add(new Problem("spec.omit", kind, "use " + String.join(", ", kinds)));
      }
    }
    Optional.ofNullable(spec.refreshSchedule()).stream()
        .flatMap(cron -> ScheduleRules.checkCron(cron, zone(), now).stream())
        .map(one ->
            new Problem(
                one.field().replace("spec.schedule", "spec.refreshSchedule"),
                one.value(),
                one.allowed()))
        .forEach(problems::add);
    return problems;
  }

  Optional<Instant> refreshAfter(Instant last) {
    return Optional.ofNullable(resource.getSpec().refreshSchedule())
        .filter(cron -> ScheduleRules.checkCron(cron, zone(), last).isEmpty())
        .flatMap(cron -> CronTimes.of(cron, ZoneId.of(zone())).next(last));
  }

  /** Returns the hash of the fields whose change replaces the data. */
  String request() {
    CloneSpec spec = resource.getSpec();
    return CanonicalJson.hash(
            Stream.of(
                    spec.until(),
                    spec.backup(),
                    spec.via(),
                    spec.mask(),
                    spec.omit(),
                    spec.refresh())
                .map(value -> Objects.toString(value, ""))
                .toList())
        .substring(0, 16);
  }

  private String zone() {
    return Objects.requireNonNullElse(resource.getSpec().timeZone(), "Etc/UTC");
  }
}
