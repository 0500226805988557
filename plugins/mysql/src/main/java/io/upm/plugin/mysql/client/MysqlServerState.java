package io.upm.plugin.mysql.client;

import java.util.List;
import java.util.Optional;

/**
 * What one server says about itself, as far as replication is concerned.
 *
 * @param identity who it is
 * @param readOnly whether ordinary users can't write
 * @param superReadOnly whether nobody can write
 * @param gtids the transactions it has
 * @param channel where it replicates from; empty when that was never set up
 * @param otherChannels how many further channels it has, which UPM leaves alone
 * @param semiSync its semi-synchronous plugins
 */
public record MysqlServerState(
    Identity identity,
    boolean readOnly,
    boolean superReadOnly,
    Gtids gtids,
    Optional<Channel> channel,
    int otherChannels,
    SemiSync semiSync) {

  /**
   * Who a server is.
   *
   * @param uuid identity of its data directory
   * @param version such as {@code 8.0.33}
   * @param gtidMode whether it names transactions by GTID, which UPM needs
   * @param binaryLog whether it has a binary log, without which nothing can replicate from it
   * @param tls whether it can encrypt connections
   * @param unsafeCrash the last crash after which its rows may not match its GTID set
   */
  public record Identity(
      String uuid,
      String version,
      boolean gtidMode,
      boolean binaryLog,
      boolean tls,
      Optional<UnsafeCrash> unsafeCrash) {
    /** Of a server that had no unsafe crash. */
    public Identity(String uuid, String version, boolean gtidMode, boolean binaryLog, boolean tls) {
      this(uuid, version, gtidMode, binaryLog, tls, Optional.empty());
    }
  }

  /**
   * Transactions.
   *
   * @param executed all that it has committed
   * @param purged those of them that are not in its binary logs any more
   */
  public record Gtids(GtidSet executed, GtidSet purged) {}

  /**
   * The semi-synchronous plugins of a server.
   *
   * @param loaded whether they are there
   * @param sourceEnabled whether its commits wait for replicas
   * @param sourceActive whether they do so at this moment; not when it fell back to asynchronous
   * @param clients replicas that acknowledge, as the source sees it: one that left is counted until
   *     the source has something to send to it
   * @param waiting sessions whose commit waits for an acknowledgement at this moment
   * @param needed replicas whose acknowledgement a commit waits for
   * @param endless whether it waits for them however long that takes; otherwise it may be
   *     acknowledged to its client when no replica has it
   * @param replicaEnabled whether it was told, since it started, to acknowledge what it receives,
   *     which it does once its receiver has started anew
   * @param replicaActive whether its running receiver acknowledges
   */
  public record SemiSync(
      boolean loaded,
      boolean sourceEnabled,
      boolean sourceActive,
      int clients,
      int waiting,
      int needed,
      boolean endless,
      boolean replicaEnabled,
      boolean replicaActive) {
    public static final SemiSync NONE =
        new SemiSync(false, false, false, 0, 0, 1, false, false, false);

    /** Whether a commit would wait for more replicas than there are. */
    public boolean lacksReplicas() {
      return sourceEnabled && clients < needed;
    }
  }

  /** Whether everybody with the privilege to write can do so. */
  public boolean isOpen() {
    return !readOnly && !superReadOnly;
  }

  /** Whether nobody can write, administrators included. */
  public boolean isClosed() {
    return superReadOnly;
  }

  /**
   * What none of the others has: what the writable one has, all get; without one, what any has.
   *
   * @param others all that could be read
   */
  public GtidSet aloneAmong(List<MysqlServerState> others) {
    return gtids
        .executed()
        .minus(
            others.stream()
                .filter(other -> !other.isClosed())
                .findFirst()
                .map(MysqlServerState::received)
                .orElseGet(() ->
                    others.stream()
                        .map(MysqlServerState::received)
                        .reduce(GtidSet.EMPTY, GtidSet::plus)));
  }

  /** What it has committed, and what it has received and not committed yet. */
  public GtidSet received() {
    return channel
        .map(present -> gtids.executed().plus(present.retrieved()))
        .orElse(gtids.executed());
  }

  /** The same, having executed what was read a moment later. */
  public MysqlServerState withExecuted(GtidSet executed) {
    return new MysqlServerState(
        identity,
        readOnly,
        superReadOnly,
        new Gtids(executed, gtids.purged()),
        channel,
        otherChannels,
        semiSync);
  }
}
