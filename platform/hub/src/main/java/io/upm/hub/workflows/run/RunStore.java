package io.upm.hub.workflows.run;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.definition.WorkflowParser;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/**
 * Leases runs to this replica, and stores their progress together with what their tickets are
 * notified of. The store's transactions are serial, so a token that one has read stays valid until
 * it commits.
 */
public record RunStore(FleetServices services, RunSupervisor supervisor, Replica replica) {
  private static final int MAX_DUE = 1000;

  /** This process as the store knows it. */
  public interface Replica {
    String id();

    /** Whether another replica has shown within the last 15 s that it is alive. */
    boolean isRunning(Handle handle, String other);

    <T> T write(Function<Handle, T> transaction);

    static Replica of(HubDatabase database) {
      return new Replica() {
        @Override
        public String id() {
          return database.replicas().self();
        }

        @Override
        public boolean isRunning(Handle handle, String other) {
          return database.replicas().isRunning(handle, other);
        }

        @Override
        public <T> T write(Function<Handle, T> transaction) {
          return database.write(transaction);
        }
      };
    }
  }

  /**
   * A run that this replica has leased.
   *
   * @param obstacle why it must not continue
   */
  record Claim(RunLease lease, Run run, Optional<String> obstacle) {}

  /** A run that has locked a target. */
  record Blocker(long ticket, String target) {}

  /** Returns the runs that have work to do, unless another replica is doing it. */
  List<Long> claimable() {
    return services
        .database()
        .read(handle ->
            RunTable.due(handle, now(), MAX_DUE).stream()
                .filter(due -> isFree(handle, due.leaseOwner()))
                .map(RunTable.Due::ticket)
                .toList());
  }

  /**
   * Leases a run that is due. The caller makes sure that this replica isn't working on it already.
   */
  Optional<Claim> claim(long ticket) {
    Optional<RunTable.Row> claimed =
        replica.write(handle -> {
          Optional<RunTable.Row> row =
              RunTable.find(handle, ticket)
                  .filter(one -> one.due() != null && !one.due().isAfter(now()))
                  .filter(one -> isFree(handle, one.leaseOwner()));
          if (row.isPresent() && row.get().progress().state().hasEnded()) {
            // The time for a retry is over.
            RunTable.erase(handle, ticket);
            return Optional.empty();
          }
          row.ifPresent(_ -> RunTable.lease(handle, ticket, replica.id()));
          return row;
        });
    return claimed.map(this::toClaim);
  }

  private boolean isFree(Handle handle, String owner) {
    return owner.isEmpty() || owner.equals(replica.id()) || !replica.isRunning(handle, owner);
  }

  private Claim toClaim(RunTable.Row row) {
    var lease = new RunLease(this, row.identity().ticket(), row.leaseToken() + 1, row.wakes());
    Optional<String> restored = restoreOf(row);
    try {
      return new Claim(lease, toRun(row, open(row)), restored);
    } catch (ApiProblem lostKey) {
      return new Claim(
          lease,
          toRun(row, Run.Data.empty()),
          restored.or(() ->
              Optional.of(
                  "The run can't continue. %s Check the database, and request the change again."
                      .formatted(lostKey.detail()))));
    }
  }

  static Optional<String> restoreOf(RunTable.Row row) {
    return Optional.ofNullable(row.restoredFrom())
        .map(
            "The hub was restored from a backup of %s, and steps may have run after that. Check the database, and request the change again."
                ::formatted);
  }

  static Run toRun(RunTable.Row row, Run.Data data) {
    return new Run(
        row.identity(),
        WorkflowParser.parse(row.source(), WorkflowParser.Routes.UNCHECKED),
        RunTable.fromJson(row.plan(), RunPlan.class),
        row.progress(),
        data,
        row.cancelledBy());
  }

  Run.Data open(RunTable.Row row) {
    return RunTable.fromJson(services.database().secrets().open(row.sealed()), Run.Data.class);
  }

  String seal(Run run) {
    return services.database().secrets().seal(RunTable.toJson(run.data()));
  }

  /** It uses a transaction, since a reader might see an older state of the store. */
  void confirm(RunLease lease) {
    var _ = fenced(lease, _ -> true);
  }

  Optional<Blocker> lockTargets(RunLease lease, RunPlan plan) {
    List<String> targets =
        plan.changes().stream()
            .map(change ->
                ResourcePath.qualifiedName(change.cluster(), change.project(), change.object()))
            .distinct()
            .toList();
    return fenced(
        lease,
        handle -> {
          RunTable.unlock(handle, lease.ticket());
          for (String target : targets) {
            Optional<Long> holder = RunTable.holderOf(handle, StoreKeys.digest(target));
            if (holder.isPresent()) {
              return Optional.of(new Blocker(holder.get(), target));
            }
          }
          targets.forEach(one -> RunTable.lock(handle, StoreKeys.digest(one), lease.ticket()));
          return Optional.empty();
        });
  }

  /**
   * Stores a decision, and gives up the lease unless the run has more to do at once.
   *
   * @return whether the lease is kept
   */
  boolean save(RunLease lease, Run before, RunDecide.Decision decision, Instant now) {
    Run run = decision.run();
    Instant due = decision.due();
    boolean changed = !run.progress().equals(before.progress());
    var _ =
        fenced(
            lease,
            handle -> {
              if (changed || !run.data().equals(before.data())) {
                RunTable.saveProgress(handle, run, seal(run));
                notifyTicket(handle, before, run);
              }
              if (!run.progress().cleared()) {
                RunTable.unlock(handle, run.ticket());
              }
              if (due == null) {
                RunTable.erase(handle, run.ticket());
              } else if (due.isAfter(now)) {
                RunTable.release(handle, lease, due);
              }
              return true;
            });
    if (changed) {
      services.feed().publishStoreChange("tickets");
    }
    return due != null && !due.isAfter(now);
  }

  private void notifyTicket(Handle handle, Run before, Run run) {
    RunProgress previous = before.progress();
    RunProgress progress = run.progress();
    RunProgress.Step ended = progress.steps().get(previous.index());
    if (before.step().action() instanceof Workflow.Notify
        && ended.status() == RunProgress.Status.DONE) {
      supervisor.notify(handle, run.ticket(), ended.message());
    }
    if (progress.stage() != previous.stage()
        || !run.plan().digest().equals(before.plan().digest())) {
      RunTable.savePlan(handle, run.ticket(), run.plan());
      supervisor.planChanged(handle, run.ticket(), progress.stage(), run.plan());
    }
    if (progress.state() != previous.state() || !progress.message().equals(previous.message())) {
      supervisor.stateChanged(handle, run.ticket(), progress.state(), progress.message());
    }
  }

  private <T> T fenced(RunLease lease, Function<Handle, T> transaction) {
    return replica.write(handle -> {
      if (!RunTable.isLeased(handle, lease)) {
        throw new RunLease.Lost();
      }
      return transaction.apply(handle);
    });
  }

  Instant now() {
    return services.clock().instant();
  }
}
