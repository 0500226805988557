package io.upm.plugin.kafka.client;

import io.upm.plugin.kafka.config.PausedRetention;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads and alters dynamic configs: those of topics, of one broker, and the cluster-wide broker
 * defaults.
 */
public final class DynamicConfigs {
  /** Used in place of a topic name for the cluster-wide broker defaults. */
  public static final String ALL_BROKERS = "";

  private static final byte FROM_TOPIC = 1;

  /**
   * A setting's value.
   *
   * @param inherited whether a topic inherits it from the brokers
   */
  public record Value(String text, boolean inherited) {}

  private DynamicConfigs() {}

  /**
   * Returns the settings by topic and name, except those without a value. The connected node is
   * asked, because another one may not have the latest changes yet.
   */
  public static Map<String, Map<String, Value>> read(
      KafkaConnection wire, Collection<String> topics, Collection<String> names) {
    var request = new DescribeConfigsRequestData();
    topics.forEach(topic ->
        request
            .resources()
            .add(
                new DescribeConfigsResource()
                    .setResourceType(type(topic).id())
                    .setResourceName(topic)
                    .setConfigurationKeys(List.copyOf(names))));
    DescribeConfigsResponseData response = wire.send(request, Errors.UNKNOWN_TOPIC_OR_PARTITION);
    var found = new HashMap<String, Map<String, Value>>();
    for (var result : response.results()) {
      var values = new HashMap<String, Value>();
      boolean ofTopic = !result.resourceName().equals(ALL_BROKERS);
      result.configs().stream()
          .filter(one -> one.value() != null)
          .forEach(one ->
              values.put(
                  one.name(), new Value(one.value(), ofTopic && one.configSource() != FROM_TOPIC)));
      found.put(result.resourceName(), values);
    }
    return found;
  }

  /** Returns the {@code retention.ms} of those topics whose retention is paused. */
  public static SortedMap<String, String> readPausedRetention(
      KafkaConnection wire, Collection<String> topics) {
    var paused = new TreeMap<String, String>();
    read(wire, topics, List.of(PausedRetention.SETTING))
        .forEach((topic, values) ->
            Optional.ofNullable(values.get(PausedRetention.SETTING))
                .filter(value -> !value.inherited() && PausedRetention.isPaused(value.text()))
                .ifPresent(value -> paused.put(topic, value.text())));
    return paused;
  }

  /** Alters the settings atomically. An empty value deletes a setting. */
  public static void alter(Admin admin, String topic, Map<String, String> values) {
    var changes = new ArrayList<AlterConfigOp>();
    values.forEach((name, value) ->
        changes.add(
            new AlterConfigOp(
                new ConfigEntry(name, value),
                value.isEmpty() ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET)));
    KafkaResults.await(
        admin
            .incrementalAlterConfigs(Map.of(new ConfigResource(type(topic), topic), changes))
            .all());
  }

  /**
   * Sets values on the connected broker, which must get the request itself to reload a file. This
   * runs within a probe, which has no time to load the admin client.
   */
  public static void setOnBroker(KafkaConnection wire, int id, Map<String, String> values) {
    var resource =
        new AlterConfigsResource()
            .setResourceType(ConfigResource.Type.BROKER.id())
            .setResourceName(String.valueOf(id));
    values.forEach((name, value) ->
        resource
            .configs()
            .add(
                new AlterableConfig()
                    .setName(name)
                    .setValue(value)
                    .setConfigOperation(AlterConfigOp.OpType.SET.id())));
    var request = new IncrementalAlterConfigsRequestData();
    request.resources().add(resource);
    wire.send(request);
  }

  private static ConfigResource.Type type(String topic) {
    return topic.equals(ALL_BROKERS) ? ConfigResource.Type.BROKER : ConfigResource.Type.TOPIC;
  }
}
