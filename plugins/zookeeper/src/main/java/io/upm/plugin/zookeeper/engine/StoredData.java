package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.topology.NamesFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the agent reports about the data of a member that is not serving, and so can't be queried.
 *
 * @param lastZxid the last transaction that can be loaded; empty without data, and until the files
 *     have been read
 * @param damage what is wrong with the snapshots and logs
 * @param startFailure why the server can't start with this data
 * @param voters the ids of the voters in this member's configuration
 * @param membersVersion the version of that configuration
 */
public record StoredData(
    Optional<Long> lastZxid,
    Optional<String> damage,
    Optional<String> startFailure,
    List<Integer> voters,
    long membersVersion) {
  /** The value for a member that is serving, or whose agent doesn't answer. */
  public static final StoredData UNKNOWN =
      new StoredData(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), 0);

  private static final String ZXID = "stored.zxid";
  private static final String DAMAGE = "stored.damage";
  private static final String START_FAILURE = "stored.startFailure";
  private static final String VOTERS = "stored.voters";
  private static final String VERSION = "stored.membersVersion";

  public StoredData {
    voters = List.copyOf(voters);
  }

  /** Reads it from the facts of an agent's report. */
  public static StoredData parse(Map<String, String> facts) {
    return new StoredData(
        Optional.ofNullable(facts.get(ZXID)).map(Long::decode),
        Optional.ofNullable(facts.get(DAMAGE)),
        Optional.ofNullable(facts.get(START_FAILURE)),
        NamesFact.split(facts.getOrDefault(VOTERS, "")).stream().map(Integer::valueOf).toList(),
        Long.parseLong(facts.getOrDefault(VERSION, "0"), 16));
  }

  /** The last zxid in ZooKeeper's notation. */
  public Optional<String> position() {
    return lastZxid.map(zxid -> "0x" + Long.toHexString(zxid));
  }

  Map<String, String> facts() {
    var facts = new HashMap<String, String>();
    position().ifPresent(zxid -> facts.put(ZXID, zxid));
    damage.ifPresent(text -> facts.put(DAMAGE, text));
    startFailure.ifPresent(text -> facts.put(START_FAILURE, text));
    facts.put(VOTERS, String.join(",", voters.stream().map(String::valueOf).toList()));
    facts.put(VERSION, Long.toHexString(membersVersion));
    return facts;
  }
}
