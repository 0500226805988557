package io.upm.plugin.kafka.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.client.Acls;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PausedRetention;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kafka.engine.OutdatedReplicas;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.instance.Instance;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * Creates a declared topic, or applies its partition count and settings. Other settings are left
 * unchanged.
 */
public final class ApplyTopic implements AgentAction<ApplyTopic.DeclaredTopic> {
  static final String NAME =
      "(?!" + PartitionState.INTERNAL_TOPICS + "$|__upm_)[A-Za-z0-9._-]{1,249}";
  static final String NAME_REQUIREMENT =
      "up to 249 letters, digits, dots, dashes and underscores, but not the name of an internal topic";

  private static final int DEFAULT = -1;

  /** Parameters of the action. */
  public record DeclaredTopic(
      @JsonPropertyDescription("Name of the topic.")
          @NotNull
          @Pattern(regexp = NAME, message = NAME_REQUIREMENT)
          String name,
      @JsonPropertyDescription(
              "The options partitions and replicas, and any Kafka topic settings, such as"
                  + " retention.ms.")
          Map<String, String> options) {}

  @Override
  public String description() {
    return "Creates a declared topic, or adds partitions to it and applies its settings.";
  }

  @Override
  public ActionDescriptor<DeclaredTopic> descriptor() {
    return new ActionDescriptor<>(
        "apply-database", DeclaredTopic.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(
        new ProvisionDescriptor(ProvisionDescriptor.Subject.DATABASE, DropTopic.NAME));
  }

  @Override
  public ActionResult run(DeclaredTopic parameters, ActionContext context) {
    var settings = new TreeMap<String, String>();
    parameters
        .options()
        .forEach((name, value) ->
            settings.put(name.strip().toLowerCase(Locale.ROOT).replace('_', '.'), value.strip()));
    int partitions = takeNumber(settings, "partitions");
    int replicas = takeNumber(settings, "replicas");
    settings.replaceAll(UnlistedBrokerSettings::kafkaValue);
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      OutdatedReplicas.recordDeclared(context.instance(), parameters.name(), replicas != DEFAULT);
      List<PartitionState> existing = PartitionState.readTopic(wire, parameters.name());
      if (existing.isEmpty()) {
        // Kafka would use the defaults that the active controller was started with.
        Path configuration = context.instance().layout().config();
        var topic =
            new NewTopic(
                parameters.name(),
                partitions == DEFAULT
                    ? Integer.parseInt(KafkaSettings.read(configuration).get("num_partitions"))
                    : partitions,
                replicas == DEFAULT ? defaultReplicas(wire, configuration) : (short) replicas);
        settings.values().removeIf(String::isEmpty);
        KafkaResults.await(wire.admin().createTopics(List.of(topic.configs(settings))).all());
        var acls = new Acls(wire);
        acls.delete(OwnerAcls.creationDenials(topic.name(), acls.read(AclPermissionType.ALLOW)));
        return result("was created", topic.name(), topic.replicationFactor(), context.instance());
      }
      if (!DynamicConfigs.readPausedRetention(wire, List.of(parameters.name())).isEmpty()) {
        settings.computeIfPresent(
            PausedRetention.SETTING, (_, value) -> PausedRetention.pause(value));
      }
      // Apply the settings first, so that an invalid count doesn't block a longer retention.
      DynamicConfigs.alter(wire.admin(), parameters.name(), settings);
      if (partitions > existing.size()) {
        KafkaResults.await(
            wire.admin()
                .createPartitions(Map.of(parameters.name(), NewPartitions.increaseTo(partitions)))
                .all());
      }
      require(
          partitions == DEFAULT || partitions >= existing.size(),
          "partitions",
          partitions,
          "at least the %s that the topic has, because Kafka can't remove partitions"
              .formatted(existing.size()));
      requireReplicas(replicas, existing);
      int fewestReplicas =
          existing.stream().mapToInt(one -> one.targetReplicas().size()).min().orElseThrow();
      return result("is up to date", parameters.name(), fewestReplicas, context.instance());
    }
  }

  private static ActionResult result(String outcome, String topic, int replicas, Instance unit) {
    String warning =
        replicas == 1 && unit.peers().size() > 1
            ? (". Warning: it has one replica, which blocks rolling restarts. Give it more with"
                    + " spec.rebalance.leastReplicas of KafkaCluster %s, or list it in"
                    + " spec.unguardedTopics to accept an outage at each restart")
                .formatted(unit.identity().set())
            : "";
    return new ActionResult("topic %s %s%s".formatted(topic, outcome, warning), Map.of());
  }

  private static short defaultReplicas(KafkaConnection wire, Path configuration) {
    return Short.parseShort(
        KafkaSettings.replicationFactors(configuration, () -> countBrokers(wire))
            .get(KafkaSettings.DEFAULT_FACTOR));
  }

  /** Counts the live brokers, and those that are down but have a replica. */
  private static int countBrokers(KafkaConnection wire) {
    var brokers = new HashSet<>(KafkaNodeState.read(wire, true).live());
    PartitionState.read(wire, _ -> true).forEach(one -> brokers.addAll(one.replicas()));
    return brokers.size();
  }

  private static void requireReplicas(int declared, List<PartitionState> partitions) {
    IntSummaryStatistics actual =
        partitions.stream().mapToInt(one -> one.targetReplicas().size()).summaryStatistics();
    require(
        declared <= actual.getMin(),
        "replicas",
        declared,
        ("the %s that the topic has, until spec.rebalance.leastReplicas of its KafkaCluster has"
                + " given it more; the other options are applied")
            .formatted(actual.getMin()));
    require(
        declared == DEFAULT || declared >= actual.getMax(),
        "replicas",
        declared,
        ("the %s that the topic has, until you remove replicas with kafka-reassign-partitions.sh;"
                + " the other options are applied")
            .formatted(actual.getMax()));
  }

  /** Removes a count from the settings, and returns it. */
  private static int takeNumber(Map<String, String> settings, String name) {
    String text = Objects.requireNonNullElse(settings.remove(name), "");
    require(text.matches("|[1-9]\\d{0,3}"), name, text, "a whole number from 1 to 9999");
    return text.isEmpty() ? DEFAULT : Integer.parseInt(text);
  }

  private static void require(boolean condition, String option, Object value, String allowed) {
    if (!condition) {
      throw PluginException.user(
          new Problem("spec.options." + option, value.toString(), allowed).sentence());
    }
  }
}
