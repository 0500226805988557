package io.upm.operations.fleet;

import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.Restart;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.SetPlanner;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Restarts each set that has not been restarted since a time. */
public record FleetRestart(Instant since) implements FleetChange {
  /** The annotation of a restart has whole seconds. */
  public FleetRestart {
    since = since.truncatedTo(ChronoUnit.SECONDS);
  }

  @Override
  public boolean isRequestedOf(UnitSet set) {
    Instant restart = Fields.time(set.getMetadata().getAnnotations().get(Names.ANNOTATION_RESTART));
    return restart != null && !restart.isBefore(since);
  }

  @Override
  public OperationPlan plan(SetPlanner sets, Instant now) {
    Target target =
        new TargetReader(sets.cluster().client(), sets.cluster().namespace())
            .find("unitset/" + sets.set().getMetadata().getName());
    return LifecyclePlanner.restart(target, Restart.of(target, /* force= */ false), now);
  }

  @Override
  public Optional<String> revertCommand(UnitSet before, Snapshot now) {
    return Optional.empty();
  }

  @Override
  public boolean changesSpec() {
    return false;
  }

  @Override
  public String describeResumption() {
    return "To resume, repeat the command with --unless-restarted-since " + since;
  }
}
