package io.upm.plugin.kafka.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  private static final byte SET = 0;
  private static final byte DELETE = 1;
  private static final byte FROM_TOPIC = 1;

  /**
   * A setting's value.
   *
   * @param inherited whether a topic inherits it from the brokers
   */
  public record Value(String text, boolean inherited) {}

  private DynamicConfigs() {}

  /** Returns the settings by topic and name, except those without a value. */
  public static Map<String, Map<String, Value>> read(
      KafkaConnection wire, Collection<String> topics, Collection<String> names) {
    var request = new DescribeConfigsRequestData();
    topics.forEach(topic ->
        request
            .resources()
            .add(
                new DescribeConfigsResource()
                    .setResourceType(type(topic))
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

  /** Alters the settings atomically. An empty value deletes a setting. */
  public static void alter(KafkaConnection wire, String topic, Map<String, String> values) {
    alter(wire, type(topic), topic, values);
  }

  public static void alterBroker(KafkaConnection wire, int id, Map<String, String> values) {
    alter(wire, type(ALL_BROKERS), String.valueOf(id), values);
  }

  private static void alter(
      KafkaConnection wire, byte type, String name, Map<String, String> values) {
    var resource = new AlterConfigsResource().setResourceType(type).setResourceName(name);
    values.forEach((key, value) ->
        resource
            .configs()
            .add(
                new AlterableConfig()
                    .setName(key)
                    .setValue(value)
                    .setConfigOperation(value.isEmpty() ? DELETE : SET)));
    var request = new IncrementalAlterConfigsRequestData();
    request.resources().add(resource);
    wire.send(request);
  }

  private static byte type(String topic) {
    return (topic.equals(ALL_BROKERS) ? ConfigResource.Type.BROKER : ConfigResource.Type.TOPIC)
        .id();
  }
}
