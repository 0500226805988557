package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.AppliedStatus;
import io.upm.runtime.engine.Provision;
import io.upm.spi.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a decision about a declared database or user.
 *
 * @param problems the known validation errors of its spec; during its deletion, only that it names
 *     a system account
 * @param setExists whether its UnitSet exists and is not being deleted
 * @param type the set's engine; empty while it has no Unit
 * @param provision the plugin's actions; empty while there is no plugin
 * @param primary the Unit that accepts writes
 * @param secretVersion version of the Secret, if it contains the password
 * @param calls the calls that were created for it
 * @param servers the Units, if each is provisioned separately; empty if the primary replicates it
 * @param declaredByOther whether another object, which is not being deleted, declares the same
 * @param mayHaveSessions the Units on which sessions must be ended after a drop on the primary
 * @param timing the times that show whether the engine may have lost what was applied
 */
record ProvisionView(
    Declaration declared,
    List<Problem> problems,
    boolean setExists,
    Optional<String> type,
    Optional<Provision> provision,
    PrimaryUnit primary,
    Optional<String> secretVersion,
    List<GrpcCall> calls,
    List<Server> servers,
    Instant now,
    boolean declaredByOther,
    List<String> mayHaveSessions,
    Timing timing) {

  /**
   * Times to compare with that of the last application.
   *
   * @param unitsCreated when the oldest Unit of the set was created
   * @param primaryStarted when the primary's engine started
   * @param nextCheck when the periodic comparison is due
   */
  record Timing(
      Optional<Instant> unitsCreated,
      Optional<Instant> primaryStarted,
      Optional<Instant> nextCheck) {
    static final Timing NONE = new Timing(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * A Unit that is provisioned separately.
   *
   * @param since when its engine started; empty while it is not running
   */
  record Server(String unit, Optional<String> since) {}

  ProvisionView {
    problems = List.copyOf(problems);
    calls = List.copyOf(calls);
    servers = List.copyOf(servers);
    mayHaveSessions = List.copyOf(mayHaveSessions);
  }

  /** Creates a view without duplicate declarations and without timing. */
  ProvisionView(
      Declaration declared,
      List<Problem> problems,
      boolean setExists,
      Optional<String> type,
      Optional<Provision> provision,
      PrimaryUnit primary,
      Optional<String> secretVersion,
      List<GrpcCall> calls,
      List<Server> servers,
      Instant now) {
    this(
        declared,
        problems,
        setExists,
        type,
        provision,
        primary,
        secretVersion,
        calls,
        servers,
        now,
        false,
        List.of(),
        Timing.NONE);
  }

  /** Returns the view of one server, as if it were the only one. */
  ProvisionView of(Server server, @Nullable ProvisionStatus known) {
    return new ProvisionView(
        declared.with(known),
        problems,
        setExists,
        type,
        provision,
        server.since().isPresent()
            ? new PrimaryUnit(Optional.of(server.unit()), "")
            : new PrimaryUnit(
                Optional.empty(), "the engine of Unit %s is running".formatted(server.unit())),
        secretVersion,
        calls.stream().filter(call -> server.unit().equals(call.getSpec().targetUnit())).toList(),
        List.of(),
        now,
        declaredByOther,
        List.of(),
        // The status records the start of each server's engine.
        new Timing(timing.unitsCreated(), Optional.empty(), timing.nextCheck()));
  }

  @Nullable ProvisionStatus status() {
    return declared.status();
  }

  /** Returns the Ready condition that was last reported. */
  Optional<Condition> readyCondition() {
    return Optional.ofNullable(declared.status())
        .flatMap(status -> Conditions.find(status.conditions(), ProvisionReport.READY));
  }

  /** Returns what was last applied to the engine. */
  Optional<AppliedStatus> applied() {
    return Optional.ofNullable(declared.status()).map(ProvisionStatus::applied);
  }

  /**
   * Returns whether it was applied to the current set, and not to a deleted one of the same name.
   */
  boolean belongsToCurrentSet(AppliedStatus applied) {
    Instant time = Instant.parse(applied.time());
    return type.isPresent() && timing.unitsCreated().filter(time::isBefore).isEmpty();
  }

  /**
   * Returns whether a comparison is due. A restarted engine may have other data, for example after
   * a restore. An old restart is left to the periodic comparison, which is rate-limited.
   */
  boolean isCheckDue(AppliedStatus applied) {
    return hasJustRestarted(applied)
        || timing.nextCheck().filter(due -> !now.isBefore(due)).isPresent();
  }

  boolean hasJustRestarted(AppliedStatus applied) {
    return timing
        .primaryStarted()
        .filter(Instant.parse(applied.time())::isBefore)
        .filter(now.minus(DriftCheckScheduler.INTERVAL)::isBefore)
        .isPresent();
  }

  Optional<GrpcCall> call(String name) {
    return calls.stream().filter(call -> call.getMetadata().getName().equals(name)).findFirst();
  }
}
