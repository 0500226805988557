package io.upm.hub.workflows.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Tickets whose verdicts a test sets. A changed plan takes the approval away. */
final class ScriptedTickets implements RunSupervisor {
  final Map<Long, Verdict.Kind> verdicts = new HashMap<>();
  final Set<Long> emergencies = new HashSet<>();
  final List<String> events = new ArrayList<>();
  final Map<Long, RunState> states = new HashMap<>();

  @Override
  public Verdict verdict(long ticket, int stage) {
    Verdict.Kind kind = verdicts.getOrDefault(ticket, Verdict.Kind.AWAIT_APPROVAL);
    return new Verdict(kind, "The verdict is %s.".formatted(kind), null);
  }

  @Override
  public void planChanged(Handle transaction, long ticket, int stage, RunPlan plan) {
    verdicts.remove(ticket);
    events.add("plan of stage %d: %s".formatted(stage, plan.text()));
  }

  @Override
  public void stateChanged(Handle transaction, long ticket, RunState state, String message) {
    states.put(ticket, state);
  }

  @Override
  public void notify(Handle transaction, long ticket, String message) {
    events.add("notify: " + message);
  }

  @Override
  public boolean isEmergency(long ticket) {
    return emergencies.contains(ticket);
  }
}
