package io.upm.plugin.kafka.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.config.PausedRetention;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Ends the {@link PausedRetention} of restored topics. */
public final class ResumeRetention implements AgentAction<ResumeRetention.Parameters> {
  /** The parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("Name of one topic. By default all restored topics are meant.")
          @Nullable String topic) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        PausedRetention.RESUME_ACTION,
        Parameters.class,
        true,
        ActionDescriptor.Engine.RUNNING,
        false);
  }

  @Override
  public String description() {
    return "Gives restored topics their retention back. Kafka then deletes the records that are older.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    String named = Objects.requireNonNullElse(parameters.topic(), "").strip();
    try (KafkaConnection wire = LocalNode.of(context).connect(Duration.ofMinutes(10))) {
      Set<String> topics = ImportedTopics.existingNames(wire);
      if (parameters.topic() != null && !topics.contains(named)) {
        throw Place.wrong("topic", named, "the name of an existing topic");
      }
      SortedMap<String, String> paused =
          DynamicConfigs.readPausedRetention(wire, named.isEmpty() ? topics : Set.of(named));
      paused.forEach((topic, value) ->
          DynamicConfigs.alter(
              wire.admin(), topic, Map.of(PausedRetention.SETTING, PausedRetention.resume(value))));
      return new ActionResult(
          paused.isEmpty()
              ? "No retention was paused."
              : "The retention of %s is resumed."
                  .formatted(KafkaRestore.abbreviate(paused.keySet())),
          Map.of());
    }
  }
}
