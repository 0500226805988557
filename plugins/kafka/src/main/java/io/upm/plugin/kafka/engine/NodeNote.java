package io.upm.plugin.kafka.engine;

/**
 * What a unit's volumes are to a cluster, as its agent tells the topology.
 *
 * @param token another one with each change: what was decided for one state is done in no other.
 *     That of a founder becomes the cluster's id
 * @param cluster id of the one that it belongs to, or that its controllers have; empty for none
 * @param roles mode that it was made for; {@link #MISFIT} if it doesn't belong to this unit as it
 *     is
 * @param place see {@link NodePlace}
 * @param directory id of its copy of the metadata; empty when it has none
 * @param blank whether a volume is empty that may have had data: its broker isn't started then
 */
public record NodeNote(
    String token, String cluster, String roles, String place, String directory, boolean blank) {
  /** Name of the fact in a {@link Health}. */
  public static final String FACT = "volume";

  /** Fact of a unit with an empty volume: the partitions on its other ones, with commas between. */
  public static final String INTACT_PARTITIONS = "intactPartitions";

  /** Fact of an empty broker whose controllers have served brokers before. */
  public static final String HAD_BROKERS = "hadBrokers";

  /** Fact of a unit with another unit's volume: the DNS name of that unit. */
  public static final String OWNER = "volumeOwner";

  static final String MISFIT = "none";

  public static NodeNote parse(String text) {
    String[] words = text.split(" ", -1);
    return new NodeNote(words[0], words[1], words[2], words[3], words[4], words[5].equals("blank"));
  }

  public String text() {
    return String.join(" ", token, cluster, roles, place, directory, blank ? "blank" : "formatted");
  }
}
