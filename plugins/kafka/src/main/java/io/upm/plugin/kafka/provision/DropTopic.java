package io.upm.plugin.kafka.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.client.Acls;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.engine.OutdatedReplicas;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Deletes a declared topic. Its owner can't create it again until it is declared again. */
public final class DropTopic implements AgentAction<DropTopic.Parameters> {
  static final String NAME = "drop-database";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("Name of the topic.")
          @NotNull
          @Pattern(regexp = ApplyTopic.NAME, message = ApplyTopic.NAME_REQUIREMENT)
          String name) {}

  @Override
  public String description() {
    return "Deletes a topic with all its records.";
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, true, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public ActionResult run(Parameters topic, ActionContext context) {
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      var acls = new Acls(wire);
      acls.create(OwnerAcls.creationDenials(topic.name(), acls.read(AclPermissionType.ALLOW)));
      KafkaResults.awaitTolerating(
          wire.admin().deleteTopics(List.of(topic.name())).all(),
          UnknownTopicOrPartitionException.class);
    }
    OutdatedReplicas.recordDeclared(context.instance(), topic.name(), /* setsReplicas= */ false);
    return new ActionResult("topic %s was deleted".formatted(topic.name()), Map.of());
  }
}
