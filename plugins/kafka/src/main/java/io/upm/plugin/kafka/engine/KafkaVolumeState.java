package io.upm.plugin.kafka.engine;

/**
 * The state of a Unit's volumes, which its agent reports to the topology.
 *
 * @param token changes with every update, so that a decision for one state is never applied to
 *     another. The bootstrap node's token becomes the cluster id.
 * @param clusterId the id of its cluster or of its controllers; empty if there is none
 * @param roles the mode that it was formatted for; {@link #MISMATCH} if the volumes don't match
 *     this Unit
 * @param placement see {@link NodePlacement}
 * @param directoryId the directory id of its metadata log; empty if it has none
 * @param blank whether a volume that may have had data is empty, in which case its broker isn't
 *     started
 */
public record KafkaVolumeState(
    String token,
    String clusterId,
    String roles,
    String placement,
    String directoryId,
    boolean blank) {
  /** The name of the fact in a {@link Health}. */
  public static final String FACT = "volume";

  /**
   * The health fact of a Unit with an empty volume: the comma-separated partitions on its other
   * volumes.
   */
  public static final String INTACT_PARTITIONS = "intactPartitions";

  /** The health fact of an empty broker whose controllers have had brokers before. */
  public static final String HAD_BROKERS = "hadBrokers";

  /** The health fact of a Unit that has another Unit's volume: the DNS name of that Unit. */
  public static final String OWNER = "volumeOwner";

  static final String MISMATCH = "none";

  public static KafkaVolumeState parse(String text) {
    String[] fields = text.split(" ", -1);
    return new KafkaVolumeState(
        fields[0], fields[1], fields[2], fields[3], fields[4], fields[5].equals("blank"));
  }

  public String text() {
    return String.join(
        " ", token, clusterId, roles, placement, directoryId, blank ? "blank" : "formatted");
  }
}
