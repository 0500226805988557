package io.upm.plugin.zookeeper.engine;

import java.util.UUID;

/**
 * The state of a data volume. It is stored on the volume, and the agent reports it to the topology.
 *
 * @param status what the volume contains
 * @param token changes with every update, so that a decision for one state is never applied to
 *     another
 * @param ensemble the id of its ensemble, which is the seed Unit's token; ZooKeeper itself has no
 *     cluster id
 */
public record ZookeeperVolumeState(Status status, String token, String ensemble) {
  /** The name of the fact in a {@link Health}. */
  public static final String FACT = "volume";

  private static final String NONE = "-";

  /** What a volume contains. Only a member's server is started. */
  public enum Status {
    EMPTY,
    /**
     * A restored backup that can seed a new ensemble. It doesn't replace an existing ensemble's
     * data.
     */
    RESTORED,
    /** Data that a user has chosen to replace the ensemble's data. */
    CHOSEN,
    MEMBER
  }

  /** The state of a volume that belongs to no ensemble. */
  public static ZookeeperVolumeState unassigned(Status status) {
    return new ZookeeperVolumeState(status, newToken(), NONE);
  }

  public static ZookeeperVolumeState member(String ensemble) {
    return new ZookeeperVolumeState(Status.MEMBER, newToken(), ensemble);
  }

  public static ZookeeperVolumeState parse(String text) {
    String[] fields = text.strip().split(" ", -1);
    return new ZookeeperVolumeState(Status.valueOf(fields[0]), fields[1], fields[2]);
  }

  public String text() {
    return status + " " + token + " " + ensemble;
  }

  public boolean belongsTo(String name) {
    return status == Status.MEMBER && ensemble.equals(name);
  }

  private static String newToken() {
    return UUID.randomUUID().toString().substring(24);
  }
}
