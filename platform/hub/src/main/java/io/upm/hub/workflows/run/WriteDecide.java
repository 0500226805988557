package io.upm.hub.workflows.run;

import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.workflows.definition.Durations;
import io.upm.hub.workflows.run.WriteJournal.Seen;
import java.time.Instant;

/**
 * Decides from an object's metadata whether a journal's next write has happened, and whether to
 * send it. It is a pure function.
 *
 * <p>A creation or a patch sets its marker atomically, so it has happened if the object has that
 * marker. A deletion has happened if no object with its UID is left. Of two replicas that send the
 * same write, only one succeeds: the other finds the name taken, the resourceVersion outdated, or
 * the UID gone.
 */
final class WriteDecide {
  sealed interface Choice {}

  record Happened() implements Choice {}

  record Send() implements Choice {}

  /** Nothing of the step has happened, and it is to be planned again or cancelled. */
  record Discard() implements Choice {}

  record Refuse(String message) implements Choice {}

  private WriteDecide() {}

  /**
   * @param attempt that of the run
   */
  static Choice decide(
      WriteJournal journal, Seen live, int attempt, boolean cancelling, Instant now) {
    ClusterWrite write = journal.next().write();
    Seen planned = journal.next().object();
    String object = write.kind() + " " + write.name();
    boolean creates = write.verb() == ClusterWrite.Verb.CREATE;
    boolean deletes = write.verb() == ClusterWrite.Verb.DELETE;
    boolean replaced = !live.uid().equals(planned.uid());
    if (deletes
        ? !live.exists() || replaced || live.terminating()
        : live.marker().equals(journal.nextMarker())) {
      return new Happened();
    }
    boolean retried = attempt != journal.attempt();
    boolean outdated = !retried && now.isAfter(journal.time().plus(RunDecide.OUTAGE_TIMEOUT));
    if (!retried && !deletes && !creates && !replaced && isMarkedByAnother(journal, live)) {
      return new Refuse(
          "Another run has changed %s, so it is not known whether this change was made. Check the object. A retry makes the change again."
              .formatted(object));
    }
    if (creates && outdated && !cancelling) {
      return new Refuse(
          "%s doesn't exist. The run was interrupted for more than %s, so it may have been created and deleted since. A retry creates it."
              .formatted(object, Durations.format(RunDecide.OUTAGE_TIMEOUT)));
    }
    if (creates && live.exists()) {
      return new Refuse("%s exists already, and this run has not created it.".formatted(object));
    }
    // A planner may have set a precondition of its own.
    String version = write.body().at("/metadata/resourceVersion").asText(live.version());
    boolean changed =
        !creates
            && (replaced
                || live.generation() != planned.generation()
                || !version.equals(live.version()));
    if (journal.sent() == 0 && (cancelling || retried || outdated || changed)) {
      return new Discard();
    }
    if (!live.exists() && write.toleratesMissingObject()) {
      return new Happened();
    }
    return creates || (live.exists() && (!replaced || isWrittenByStep(journal, live)))
        ? new Send()
        : new Refuse("%s was deleted while the run was changing it.".formatted(object));
  }

  private static boolean isMarkedByAnother(WriteJournal journal, Seen live) {
    return !live.marker().equals(journal.next().object().marker())
        && !isWrittenByStep(journal, live);
  }

  private static boolean isWrittenByStep(WriteJournal journal, Seen live) {
    return live.marker().startsWith(journal.marker() + "/");
  }
}
