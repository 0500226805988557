package io.upm.spi.topology;

/**
 * How the runtime and a plugin's agents run a standby of a set in another cluster. The agents
 * follow the source, and agree with it through the bucket on which set may accept writes. The
 * runtime calls the {@link TopologyManager} only while that is this set, so nothing else makes a
 * server writable. The kit's {@code StandbyAgent} implements the agent's side.
 */
public final class StandbyProtocol {
  /**
   * The prefix of the instance's settings for {@code spec.standbyOf}. They change without a
   * restart.
   */
  public static final String SETTINGS = "upm:standby.";

  /** The setting with the folder of the source's backups. */
  public static final String SOURCE_SETTING = SETTINGS + "source";

  /** The setting with the source's host, and optionally its port; empty without streaming. */
  public static final String ADDRESS_SETTING = SETTINGS + "address";

  /** The setting with the delay in seconds. */
  public static final String DELAY_SETTING = SETTINGS + "delay";

  /**
   * The health fact with one of the five roles below; absent if the set has no standby and is none.
   */
  public static final String ROLE = "standby.role";

  /** The agent has just started, and doesn't know yet whether a standby was promoted. */
  public static final String CHECKING = "checking";

  /** The set may accept writes. */
  public static final String SOURCE = "source";

  /** The set may accept writes, but its spec asks for a switchover to {@link #PEER}. */
  public static final String LEAVING = "leaving";

  /** The unit applies the logs of {@link #PEER}. */
  public static final String FOLLOWING = "following";

  /** {@link #PEER} was promoted without this set, and the unit keeps its data unchanged. */
  public static final String FENCED = "fenced";

  /** The health fact with a number that rises whenever another set becomes the primary. */
  public static final String EPOCH = "standby.epoch";

  /** The health fact with the other set's folder. A source lists its standbys. */
  public static final String PEER = "standby.peer";

  /**
   * The health fact with a message that doesn't affect readiness, such as what a switchover awaits.
   */
  public static final String NOTICE = "standby.notice";

  /** The health fact of a leaving primary whose successor is ready: the epoch of the handover. */
  public static final String NEXT_EPOCH = "standby.nextEpoch";

  /**
   * The action that stops a primary's writes, archives all of them, and reports {@link #POSITION}.
   */
  public static final String DEMOTE_ACTION = "demote";

  /**
   * The action that replaces a unit's data with the source's newest backup, and keeps the old data.
   */
  public static final String RESEED_ACTION = "reseed-standby";

  /**
   * Marks the {@linkplain Nodes#control request} with which the runtime polls a standby's units. It
   * is {@code true} if the set is ready. The reply has the health facts above, and the reply keys
   * below.
   */
  public static final String POLL = "standby.poll";

  /**
   * In a request: this set has handed over at that epoch to {@link #PEER}, at {@link #POSITION}.
   */
  public static final String HANDOVER_EPOCH = "standby.handoverEpoch";

  /**
   * In a request: the user promotes the set without its source, unless the unit has a later epoch.
   */
  public static final String FORCED_EPOCH = "standby.forcedEpoch";

  /** In a request: this set has become the primary at that epoch. */
  public static final String PRIMARY_EPOCH = "standby.primaryEpoch";

  /** In a reply: the unit's log position. */
  public static final String POSITION = "position";

  /** In a reply: why the unit doesn't follow, and what the user can do. */
  public static final String PROBLEM = "problem";

  /** In a reply: the time up to which the unit has every commit, in epoch seconds. */
  public static final String DATA_UNTIL = "dataUntil";

  /**
   * In a reply: the unit's lag in seconds, including {@link #DELAY_SETTING}, which is returned too.
   */
  public static final String LAG = "lag";

  /** In a reply: present while the unit streams. */
  public static final String STREAMING = "streaming";

  /**
   * In a reply: present if the unit has commits that the source lacks; {@code true} once it can be
   * reseeded.
   */
  public static final String DIVERGED = "diverged";

  /**
   * In a reply: {@code requested}, {@code agreed} once the source's spec names this set, and {@code
   * planned} or {@code forced} once the promotion has begun.
   */
  public static final String PROMOTION = "promotion";

  /**
   * In a reply: the unit has stopped following. The one with the highest rank becomes the primary.
   */
  public static final String RANK = "rank";

  /** In a reply: when the unit stopped following, in ISO 8601. */
  public static final String RELEASED_AT = "releasedAt";

  /** In a reply: present if the unit stopped following without having applied the whole archive. */
  public static final String INCOMPLETE = "incomplete";

  /** In a reply: the prefix of the {@link Memory#facts} with which the topology manager starts. */
  public static final String MEMORY = "memory.";

  /** In a reply: the prefix of a user whose password on the source differs from the Secret's. */
  public static final String PASSWORD = "password.";

  private StandbyProtocol() {}
}
