package io.upm.api;

/** The reasons of the condition {@link ConditionTypes#STANDBY}. */
public final class StandbyReasons {
  /**
   * True: the set follows its source, or tries to. Its Databases and DatabaseUsers are ready with
   * this reason.
   */
  public static final String FOLLOWING = "Following";

  /** True: {@code spec.standbyOf} was removed, and the source has not handed over yet. */
  public static final String PROMOTION_PENDING = "PromotionPending";

  /** True: the set is applying the last logs before it accepts writes. */
  public static final String PROMOTING = "Promoting";

  /** True: a standby was promoted without this set, which now keeps its data unchanged. */
  public static final String FENCED = "Fenced";

  /** False: the set accepts writes, and has or had standbys. */
  public static final String SOURCE = "Source";

  /** False: the set has {@code spec.standbyOf}, and accepts writes until that set can take over. */
  public static final String SWITCHOVER_PENDING = "SwitchoverPending";

  /** False: the primary is stopping its writes for a switchover. */
  public static final String DEMOTING = "Demoting";

  /** False: the set never had a standby, and ignores a record in its folder that says otherwise. */
  public static final String RECORD_REFUSED = "RecordRefused";

  /** False: the set has or had standbys, and ignores a record that may be from one of them. */
  public static final String STANDBY_REFUSED = "StandbyRefused";

  /** True: the set is applying the logs that are due, before it becomes independent. */
  public static final String DETACHING = "Detaching";

  /** False: the set was a standby, and now accepts writes independently of its source. */
  public static final String DETACHED = "Detached";

  private StandbyReasons() {}
}
