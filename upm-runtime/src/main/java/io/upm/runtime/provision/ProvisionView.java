package io.upm.runtime.provision;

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
 * All that a decision about a declared database or user depends on.
 *
 * @param problems what is wrong with its spec, as far as that can be told
 * @param setThere whether its UnitSet is there, and to stay
 * @param type engine of the set; empty while it has no Unit
 * @param provision how the engine's plugin does it; empty while there is no plugin
 * @param writer the Unit that takes writes
 * @param secretVersion version of the Secret with its password, if that holds one
 * @param calls those that were made for it
 * @param servers the Units, where each has its own; empty where others get it from the writer
 * @param declaredByOther whether another object, which is not being deleted, declares the same
 * @param timing the times that say whether the engine may have lost what was applied
 */
record ProvisionView(
    Declared declared,
    List<Problem> problems,
    boolean setThere,
    Optional<String> type,
    Optional<Provision> provision,
    Writer writer,
    Optional<String> secretVersion,
    List<GrpcCall> calls,
    List<Server> servers,
    Instant now,
    boolean declaredByOther,
    Timing timing) {

  /**
   * Times to compare with that of the last application.
   *
   * @param unitsCreated when the oldest Unit of the set was created
   * @param writerStarted since when the writer's engine runs
   * @param nextCheck when the periodic comparison is due
   */
  record Timing(
      Optional<Instant> unitsCreated,
      Optional<Instant> writerStarted,
      Optional<Instant> nextCheck) {
    static final Timing NONE = new Timing(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * A Unit that has its own.
   *
   * @param since since when its engine runs; empty while it doesn't
   */
  record Server(String unit, Optional<String> since) {}

  ProvisionView {
    problems = List.copyOf(problems);
    calls = List.copyOf(calls);
    servers = List.copyOf(servers);
  }

  /** Of the only object that declares it, when no times are known. */
  ProvisionView(
      Declared declared,
      List<Problem> problems,
      boolean setThere,
      Optional<String> type,
      Optional<Provision> provision,
      Writer writer,
      Optional<String> secretVersion,
      List<GrpcCall> calls,
      List<Server> servers,
      Instant now) {
    this(
        declared,
        problems,
        setThere,
        type,
        provision,
        writer,
        secretVersion,
        calls,
        servers,
        now,
        false,
        Timing.NONE);
  }

  /** Of one of the servers, as if there were no other. */
  ProvisionView of(Server server, @Nullable ProvisionStatus known) {
    return new ProvisionView(
        declared.with(known),
        problems,
        setThere,
        type,
        provision,
        server.since().isPresent()
            ? new Writer(Optional.of(server.unit()), "")
            : new Writer(Optional.empty(), "the engine of Unit %s runs".formatted(server.unit())),
        secretVersion,
        calls.stream().filter(call -> server.unit().equals(call.getSpec().targetUnit())).toList(),
        List.of(),
        now,
        declaredByOther,
        // The start of each server's engine is noted in status.
        new Timing(timing.unitsCreated(), Optional.empty(), timing.nextCheck()));
  }

  @Nullable ProvisionStatus status() {
    return declared.status();
  }

  /** What the engine was given last. */
  Optional<AppliedStatus> applied() {
    return Optional.ofNullable(declared.status()).map(ProvisionStatus::applied);
  }

  /** Whether that was given to the present set, and not to a deleted one of its name. */
  boolean isOfPresentSet(AppliedStatus applied) {
    Instant time = Instant.parse(applied.time());
    return type.isPresent() && timing.unitsCreated().filter(time::isBefore).isEmpty();
  }

  /**
   * Whether it is time to compare. A restarted engine may have other data, as after a restore. A
   * restart of long ago is left to the periodic comparison, which is paced.
   */
  boolean isCheckDue(AppliedStatus applied) {
    return hasJustRestarted(applied)
        || timing.nextCheck().filter(due -> !now.isBefore(due)).isPresent();
  }

  boolean hasJustRestarted(AppliedStatus applied) {
    return timing
        .writerStarted()
        .filter(Instant.parse(applied.time())::isBefore)
        .filter(now.minus(CheckTurns.INTERVAL)::isBefore)
        .isPresent();
  }

  Optional<GrpcCall> call(String name) {
    return calls.stream().filter(call -> call.getMetadata().getName().equals(name)).findFirst();
  }
}
