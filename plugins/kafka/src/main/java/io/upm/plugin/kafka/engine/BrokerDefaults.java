package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.config.SettingChanges;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Applies dynamic parameters as cluster-wide broker defaults, which override each server's own
 * file.
 */
record BrokerDefaults(Accounts accounts) implements LiveParameters {
  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    return SettingChanges.between(
        KafkaSettings.PARAMETERS, withJvmOptions(before), withJvmOptions(after));
  }

  private static Map<String, String> withJvmOptions(Path configuration) {
    Map<String, String> values = KafkaSettings.read(configuration);
    values.putAll(UnlistedBrokerSettings.read(configuration));
    List<String> lines =
        FileWork.get(
            "the configuration can't be read",
            () -> Files.readAllLines(configuration.resolve(KafkaSettings.JVM)));
    values.put(
        KafkaSettings.JVM,
        lines.stream().filter(line -> line.startsWith("-")).collect(Collectors.joining(" ")));
    return values;
  }

  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    var node = new LocalNode(instance, accounts);
    // A broker that is still starting applies the changes once it is running.
    if (node.isRunningBroker()) {
      try (KafkaConnection wire = node.connect()) {
        applyDefaults(
            instance,
            wire,
            KafkaSettings.forServer(
                changes.stream()
                    .collect(Collectors.toMap(ParameterChange::name, ParameterChange::after))));
      }
    }
  }

  /**
   * Applies only the changes since this broker last applied any. A broker that restarts with an
   * older configuration must not shorten the retention again. Nor must a new broker, so it applies
   * only the settings that the cluster has no default for.
   */
  static void applyMissedChanges(Instance instance, KafkaConnection wire) {
    Map<String, String> desired = dynamic(instance.layout().config());
    Map<String, String> applied = PropertiesFile.read(appliedFile(instance));
    if (applied.isEmpty()) {
      applied.putAll(desired);
      applied.keySet().retainAll(clusterDefaults(wire, desired.keySet()).keySet());
      PropertiesFile.write(appliedFile(instance), applied);
    }
    desired.entrySet().removeAll(applied.entrySet());
    if (!desired.isEmpty()) {
      applyDefaults(instance, wire, desired);
    }
  }

  private static Map<String, DynamicConfigs.Value> clusterDefaults(
      KafkaConnection wire, Set<String> names) {
    PartitionState.awaitMetadata(wire);
    return DynamicConfigs.read(wire, List.of(DynamicConfigs.ALL_BROKERS), names)
        .getOrDefault(DynamicConfigs.ALL_BROKERS, Map.of());
  }

  private static void applyDefaults(
      Instance instance, KafkaConnection wire, Map<String, String> values) {
    DynamicConfigs.alter(wire.admin(), DynamicConfigs.ALL_BROKERS, values);
    Map<String, String> all = PropertiesFile.read(appliedFile(instance));
    all.putAll(values);
    PropertiesFile.write(appliedFile(instance), all);
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    if (!KafkaEngine.isBroker(instance)) {
      return List.of();
    }
    Map<String, String> desired = dynamic(configuration);
    try (KafkaConnection wire = new LocalNode(instance, accounts).connect()) {
      return new TreeMap<>(clusterDefaults(wire, desired.keySet()))
          .entrySet().stream()
              .filter(one ->
                  desired.containsKey(one.getKey())
                      && !one.getValue().text().equals(desired.get(one.getKey())))
              .map(one ->
                  ("%s is \"%s\" for all brokers, but should be \"%s\": change the parameter, or revert it with"
                          + " kafka-configs.sh --entity-type brokers --entity-default")
                      .formatted(one.getKey(), one.getValue().text(), desired.get(one.getKey())))
              .toList();
    }
  }

  private static Map<String, String> dynamic(Path configuration) {
    Map<String, String> values = KafkaSettings.read(configuration);
    values
        .keySet()
        .removeIf(name ->
            KafkaSettings.PARAMETERS
                .find(name)
                .filter(one -> one.impact() == Impact.DYNAMIC)
                .isEmpty());
    return KafkaSettings.forServer(values);
  }

  private static Path appliedFile(Instance instance) {
    return new NodeVolumes(instance).home().resolve("given.properties");
  }
}
