package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The default replication factor of a broker that was started while its set had too few units for
 * the requested one, and whose set has grown since. Kafka reads that default only at its start.
 *
 * @param running the default that the broker still uses
 * @param desired the default that it would start with now
 * @param declared the topics whose Database sets {@code replicas}, so that no default applies
 */
public record OutdatedReplicas(int running, int desired, Set<String> declared) {
  /** The name of the fact in a {@link Health}. */
  public static final String FACT = "outdatedReplicas";

  /**
   * With two replicas, either broker's failure would block writes, so growing to two is ignored.
   */
  private static final int FAULT_TOLERANT = 3;

  private static final String RUNNING = "running";
  private static final String REQUESTED = "requested";

  public static OutdatedReplicas parse(String text) {
    String[] fields = text.split(" ", -1);
    return new OutdatedReplicas(
        Integer.parseInt(fields[0]),
        Integer.parseInt(fields[1]),
        Set.copyOf(NamesFact.split(fields[2])));
  }

  public String text() {
    return running + " " + desired + " " + String.join(",", new TreeSet<>(declared));
  }

  /** Records the default that a server is started with. */
  static void recordStart(Instance instance, String running) {
    String requested =
        KafkaSettings.requestedFactors(instance.layout().config())
            .getOrDefault(KafkaSettings.DEFAULT_FACTOR, running);
    PropertiesFile.write(startFile(instance), Map.of(RUNNING, running, REQUESTED, requested));
  }

  /** Records whether a declared topic has its own replication factor. */
  public static void recordDeclared(Instance instance, String topic, boolean setsReplicas) {
    Map<String, String> topics = PropertiesFile.read(declaredFile(instance));
    if (setsReplicas ? topics.put(topic, "") == null : topics.remove(topic) != null) {
      PropertiesFile.write(declaredFile(instance), topics);
    }
  }

  /** A parameter that was raised later doesn't count, because it waits for the user's restart. */
  static Optional<OutdatedReplicas> of(Instance instance) {
    Map<String, String> start = PropertiesFile.read(startFile(instance));
    int running = Integer.parseInt(start.getOrDefault(RUNNING, "0"));
    int requested = Integer.parseInt(start.getOrDefault(REQUESTED, "0"));
    if (running >= requested) {
      return Optional.empty();
    }
    String configured =
        KafkaSettings.read(instance.layout().config()).get(KafkaSettings.DEFAULT_FACTOR);
    int desired = Math.min(requested, Integer.parseInt(configured));
    return desired > running && desired >= Math.min(FAULT_TOLERANT, requested)
        ? Optional.of(
            new OutdatedReplicas(
                running, desired, PropertiesFile.read(declaredFile(instance)).keySet()))
        : Optional.empty();
  }

  private static Path startFile(Instance instance) {
    return instance.layout().run().resolve("default-replicas.properties");
  }

  private static Path declaredFile(Instance instance) {
    return new NodeVolumes(instance).home().resolve("declared-replicas.properties");
  }
}
