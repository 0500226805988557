package io.upm.operations.status;

import io.upm.operations.StatusView;

/** What a database's clients notice. */
public enum Severity {
  SERVING,
  /** Clients are served, but a unit or the replication isn't ready. */
  DEGRADED,
  /** Clients have no unit to write to. */
  DOWN;

  public static Severity of(StatusView view) {
    StatusView.Subject subject = view.subject();
    boolean hasNoWriter =
        view.services().stream()
            .anyMatch(
                service -> service.name().endsWith("-readwrite") && service.endpoints().isEmpty());
    if ((subject.readyUnits() == 0 && !hasWriter(view)) || (hasNoWriter && !subject.ready())) {
      return DOWN;
    }
    return subject.ready()
            && subject.readyUnits() >= subject.wantedUnits()
            && view.topologies().stream().allMatch(StatusView.TopologyRow::ready)
        ? SERVING
        : DEGRADED;
  }

  /** Whether a read-write Service has an endpoint, which need not be ready. */
  public static boolean hasWriter(StatusView view) {
    return view.services().stream()
        .anyMatch(
            service -> service.name().endsWith("-readwrite") && !service.endpoints().isEmpty());
  }
}
