package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.topology.TopologyStatusWriter.StatusConflictException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Publishes one topology object's status, and the Events for what has changed in it. */
final class TopologyPublisher {
  private final TopologyDependencies dependencies;
  private final TopologyStatusWriter statusWriter;
  private final ClientPriority priority;

  TopologyPublisher(
      TopologyDependencies dependencies,
      TopologyStatusWriter statusWriter,
      ClientPriority priority) {
    this.dependencies = dependencies;
    this.statusWriter = statusWriter;
    this.priority = priority;
  }

  /** Writes status if needed, publishes Events, and returns the context with the updated object. */
  ReconcileContext writeStatus(
      ReconcileContext context, TopologyStatus desiredStatus, List<Note> notes)
      throws StatusConflictException {
    JsonNode before = context.object().status();
    JsonNode after = StatusDocument.render(desiredStatus, before, dependencies.clock().instant());
    if (!statusWriter.write(context.object(), after)) {
      return context;
    }
    var all =
        new ArrayList<>(
            TopologyConditions.transitions(
                StatusDocument.conditions(before), StatusDocument.conditions(after)));
    all.addAll(notes);
    publishEvents(context.object(), all);
    return new ReconcileContext(
        statusWriter.current().orElse(context.object()), context.topology(), context.memory());
  }

  void publishEvents(TopologyResource object, List<Note> notes) {
    Instant now = dependencies.clock().instant();
    Events events = dependencies.events();
    priority.runWhenCalm(() -> events.publish(object.raw(), notes, now));
  }

  boolean hasJustWritten(TopologyResource object) {
    return statusWriter.hasJustWritten(object);
  }
}
