package io.upm.plugin.zookeeper.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state that a server reports while it is serving requests.
 *
 * @param id its {@code myid}
 * @param ensemble the id of the ensemble that it was started for
 * @param mode {@code leader}, {@code follower} or {@code observer}; a follower may be non-voting
 * @param zxid the last transaction that it has applied
 * @param members its current configuration
 * @param largestWrite the size in bytes of the largest proposal since its election; 0 unless it is
 *     the leader
 * @param release the version of ZooKeeper, such as {@code 3.9.7}; empty if it is unknown
 */
public record ServingMember(
    int id,
    String ensemble,
    String mode,
    long zxid,
    Membership members,
    long largestWrite,
    String release) {
  /** The name prefix of the link to a server's data directory. The ensemble's id follows it. */
  public static final String LINK = "ensemble-";

  /** Creates the state of a server that has proposed no transaction. */
  public ServingMember(int id, String ensemble, String mode, long zxid, Membership members) {
    this(id, ensemble, mode, zxid, members, 0, /* release= */ "");
  }

  /**
   * Parses the replies to {@code srvr} and {@code conf}. Returns empty unless the server was
   * serving for both.
   */
  static Optional<ServingMember> parse(String srvr, String conf) {
    Map<String, String> fields = new HashMap<>(FourLetterWords.pairs(srvr, ": "));
    fields.putAll(FourLetterWords.pairs(conf, "="));
    if (!fields.keySet().containsAll(List.of("Mode", "Zxid", "serverId", "dataDir", "version"))) {
      return Optional.empty();
    }
    Function<String, String> value = name -> fields.getOrDefault(name, "");
    return Optional.of(
        new ServingMember(
            Integer.parseInt(value.apply("serverId")),
            value.apply("dataDir").replaceFirst(".*/" + LINK + "(\\w+)/.*", "$1"),
            value.apply("Mode"),
            Long.parseUnsignedLong(value.apply("Zxid").substring("0x".length()), 16),
            Membership.parse(conf, Long.parseLong(value.apply("version"), 16)),
            largest(value.apply("Proposal sizes last/min/max")),
            value.apply("Zookeeper version").replaceFirst("[-,].*", "")));
  }

  private static long largest(String sizes) {
    String last = sizes.substring(sizes.lastIndexOf('/') + 1);
    return last.matches("[0-9]+") ? Long.parseLong(last) : 0;
  }

  public boolean isLeader() {
    return mode.equals("leader");
  }

  public boolean isFollower() {
    return mode.equals("follower");
  }

  public boolean isVoter() {
    return members.isVoter(id);
  }

  /** The zxid in ZooKeeper's notation. */
  public String position() {
    return "0x" + Long.toHexString(zxid);
  }
}
