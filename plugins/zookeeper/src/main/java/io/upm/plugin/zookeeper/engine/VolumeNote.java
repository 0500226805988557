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
public record VolumeNote(Standing standing, String token, String ensemble) {
  /** The name of the fact in a {@link Health}. */
  public static final String FACT = "volume";

  private static final String NONE = "-";

  /** What a volume contains. Only a member's server is started. */
  public enum Standing {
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
  public static VolumeNote fresh(Standing standing) {
    return new VolumeNote(standing, newToken(), NONE);
  }

  public static VolumeNote member(String ensemble) {
    return new VolumeNote(Standing.MEMBER, newToken(), ensemble);
  }

  public static VolumeNote parse(String text) {
    String[] words = text.strip().split(" ", -1);
    return new VolumeNote(Standing.valueOf(words[0]), words[1], words[2]);
  }

  public String text() {
    return standing + " " + token + " " + ensemble;
  }

  public boolean isOf(String name) {
    return standing == Standing.MEMBER && ensemble.equals(name);
  }

  private static String newToken() {
    return UUID.randomUUID().toString().substring(24);
  }
}
