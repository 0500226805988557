package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes Kubernetes Events, one for each transition of a condition. */
public final class Events {
  private static final Logger LOG = LoggerFactory.getLogger(Events.class);

  /** The API server refuses an Event whose note has more bytes than this in UTF-8. */
  private static final int NOTE_LIMIT = 1024;

  private static final DateTimeFormatter MICROSECONDS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  private static final String READY = ConditionTypes.READY;

  /** Conditions whose good value is "False". */
  private static final Set<String> NEGATIVE =
      Set.of(ConditionTypes.DEGRADED, ConditionTypes.OOM_KILLED, "Failed");

  /**
   * The reasons that every new object passes through. They are only a problem if it was healthy
   * before.
   */
  private static final Set<String> STARTUP_REASONS =
      Set.of(
          "NoPod",
          "AgentNotConnected",
          "EngineNotReady",
          "PodNotReady",
          "HandingOver",
          "UnitsNotReady",
          "TopologyForming",
          "TopologyNotReady");

  private final KubernetesClient client;
  private final String controller;
  private final String instance;

  /**
   * Creates a publisher for one controller.
   *
   * @param controller the controller's name
   * @param instance the name of this process
   */
  public Events(KubernetesClient client, String controller, String instance) {
    this.client = client;
    this.controller = controller;
    this.instance = instance;
  }

  /**
   * The content of an Event.
   *
   * @param warning whether its type is Warning rather than Normal
   */
  public record Note(boolean warning, String reason, String message) {}

  /**
   * Returns the Events for a change of conditions. An object's first status is no transition,
   * unless it shows a problem.
   *
   * @param eventTypes the condition types that cause Events
   */
  public static List<Note> transitions(
      @Nullable List<Condition> before, List<Condition> after, Set<String> eventTypes) {
    var notes = new ArrayList<Note>();
    boolean becomesReady = Conditions.isTrue(after, READY) && !wasGood(before, READY);
    for (Condition next : after) {
      if (!eventTypes.contains(next.getType())) {
        continue;
      }
      boolean bad = Conditions.FALSE.equals(next.getStatus()) != NEGATIVE.contains(next.getType());
      if (bad && STARTUP_REASONS.contains(next.getReason()) && !wasGood(before, next.getType())) {
        continue;
      }
      if (becomesReady
          && !bad
          && !next.getType().equals(READY)
          && wasStarting(before, next.getType())) {
        continue;
      }
      boolean changed =
          Conditions.find(before, next.getType())
              .map(last ->
                  (!next.getStatus().equals(last.getStatus())
                          && (bad || !Conditions.UNKNOWN.equals(last.getStatus())))
                      || (bad && !next.getReason().equals(last.getReason()))
                      || isAnotherOomKill(last, next))
              .orElse(bad && !next.getType().equals(READY));
      if (changed) {
        notes.add(new Note(bad, next.getReason(), next.getMessage()));
      }
    }
    return notes;
  }

  private static boolean isAnotherOomKill(Condition last, Condition next) {
    return next.getType().equals(ConditionTypes.OOM_KILLED)
        && !next.getLastTransitionTime().equals(last.getLastTransitionTime());
  }

  private static boolean wasGood(@Nullable List<Condition> before, String type) {
    String good = NEGATIVE.contains(type) ? Conditions.FALSE : Conditions.TRUE;
    return Conditions.find(before, type).filter(last -> good.equals(last.getStatus())).isPresent();
  }

  /** Such a condition needs no Event of its own when the object becomes ready. */
  private static boolean wasStarting(@Nullable List<Condition> before, String type) {
    return Conditions.find(before, type)
        .filter(last -> STARTUP_REASONS.contains(last.getReason()))
        .isPresent();
  }

  /** Publishes Events about an object. A failure is only logged. */
  public void publish(HasMetadata regarding, List<Note> notes, Instant now) {
    for (Note note : notes) {
      try {
        client.resource(event(regarding, note, now)).create();
      } catch (KubernetesClientException e) {
        LOG.debug("can't publish event {} for {}", note.reason(), regarding.getMetadata(), e);
      }
    }
  }

  /** Truncates a message to the limit of an Event, without splitting a character. */
  static String truncate(String message) {
    CharBuffer text = CharBuffer.wrap(message);
    StandardCharsets.UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(text, ByteBuffer.allocate(NOTE_LIMIT), true);
    return message.substring(0, text.position());
  }

  /** Kubernetes expects Events about cluster-scoped objects in the default namespace. */
  private static String eventNamespace(HasMetadata regarding) {
    String namespace = regarding.getMetadata().getNamespace();
    return namespace == null ? "default" : namespace;
  }

  private io.fabric8.kubernetes.api.model.events.v1.Event event(
      HasMetadata regarding, Note note, Instant now) {
    return new EventBuilder()
        .withNewMetadata()
        .withGenerateName(regarding.getMetadata().getName() + "-")
        .withNamespace(eventNamespace(regarding))
        .endMetadata()
        .withRegarding(
            new ObjectReferenceBuilder()
                .withApiVersion(regarding.getApiVersion())
                .withKind(regarding.getKind())
                .withNamespace(regarding.getMetadata().getNamespace())
                .withName(regarding.getMetadata().getName())
                .withUid(regarding.getMetadata().getUid())
                .build())
        .withAction("Reconcile")
        .withEventTime(new MicroTime(MICROSECONDS.format(now)))
        .withType(note.warning() ? "Warning" : "Normal")
        .withReason(note.reason())
        .withNote(truncate(note.message()))
        .withReportingController("upm.syntropycloud.io/" + controller)
        .withReportingInstance(instance)
        .build();
  }
}
