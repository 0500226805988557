package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The state that one Sentinel reported.
 *
 * @param source the source that it monitors; empty if there is none
 * @param epoch the configuration epoch; all Sentinels converge on the highest
 * @param quorum how many Sentinels must agree that the source is down
 * @param hasOptions whether it has the desired options and user
 * @param otherSentinels how many other Sentinels it knows
 * @param replicas how many replicas it knows
 * @param failingOver whether it is performing a failover, which lasts until all replicas are
 *     reconfigured
 * @param preferred the replicas that it would promote first
 * @param servers the addresses of the replicas that it knows
 * @param usesTls whether it uses TLS, which it does for all its connections or for none
 * @param authorities the digests of the CAs that it trusts, if its agent has reported them
 */
public record SentinelState(
    Optional<Address> source,
    long epoch,
    int quorum,
    boolean hasOptions,
    int otherSentinels,
    int replicas,
    boolean failingOver,
    Set<Address> preferred,
    List<Address> servers,
    boolean usesTls,
    Set<String> authorities) {
  /** Creates the state of a Sentinel without TLS. */
  public SentinelState(
      Optional<Address> source,
      long epoch,
      int quorum,
      boolean hasOptions,
      int otherSentinels,
      int replicas,
      boolean failingOver,
      Set<Address> preferred,
      List<Address> servers) {
    this(
        source,
        epoch,
        quorum,
        hasOptions,
        otherSentinels,
        replicas,
        failingOver,
        preferred,
        servers,
        /* usesTls= */ false,
        Set.of());
  }

  /** The {@code replica-priority} of a switchover target. Sentinels promote the lowest. */
  static final int PREFERRED = 1;

  private static final SentinelState IDLE =
      new SentinelState(Optional.empty(), 0, 0, false, 0, 0, false, Set.of(), List.of());

  public static SentinelState read(RedisSession session, SentinelTarget target, SentinelUser user)
      throws RedisFailure {
    Map<String, String> master;
    try {
      master = session.pairs("SENTINEL", "MASTER", target.name());
    } catch (RedisFailure e) {
      if (e.kind() == RedisFailure.Kind.REFUSED && e.message().contains("No such master")) {
        return IDLE;
      }
      throw e;
    }
    // Unlike SENTINEL MASTER, this returns the promoted replica right after its promotion.
    Map<String, String> source =
        session.pairs("SENTINEL", "GET-MASTER-ADDR-BY-NAME", target.name());
    List<Map<String, String>> replicas = session.records("SENTINEL", "REPLICAS", target.name());
    return new SentinelState(
        source.entrySet().stream().findFirst().map(SentinelState::address),
        number(master, "config-epoch"),
        (int) number(master, "quorum"),
        master.entrySet().containsAll(target.options().entrySet()) && user.isUsedBy(session),
        (int) number(master, "num-other-sentinels"),
        (int) number(master, "num-slaves"),
        master.getOrDefault("flags", "").contains("failover_in_progress"),
        replicas.stream()
            .filter(replica -> number(replica, "slave-priority") == PREFERRED)
            .map(SentinelState::server)
            .collect(Collectors.toSet()),
        replicas.stream().map(SentinelState::server).toList());
  }

  private static Address address(Map.Entry<String, String> hostAndPort) {
    return new Address(hostAndPort.getKey(), Integer.parseInt(hostAndPort.getValue()));
  }

  private static Address server(Map<String, String> values) {
    return new Address(values.getOrDefault("ip", ""), (int) number(values, "port"));
  }

  private static long number(Map<String, String> values, String name) {
    return Long.parseLong(values.getOrDefault(name, "0"));
  }

  /** Returns a copy in which each server has its canonical address. */
  public SentinelState withCanonicalAddresses(UnaryOperator<Address> canonical) {
    return new SentinelState(
        source.map(canonical),
        epoch,
        quorum,
        hasOptions,
        otherSentinels,
        replicas,
        failingOver,
        preferred.stream().map(canonical).collect(Collectors.toSet()),
        servers.stream().map(canonical).toList(),
        usesTls,
        authorities);
  }

  /** Returns the state of this Sentinel with TLS. */
  public SentinelState withTls(Set<String> trusted) {
    return new SentinelState(
        source,
        epoch,
        quorum,
        hasOptions,
        otherSentinels,
        replicas,
        failingOver,
        preferred,
        servers,
        /* usesTls= */ true,
        trusted);
  }

  /**
   * Whether it knows one server under two addresses. It would make that server a replica of itself.
   */
  boolean hasDuplicateAddress() {
    return !failingOver
        && (Set.copyOf(servers).size() < servers.size()
            || source.filter(servers::contains).isPresent());
  }

  boolean monitors(Address server) {
    return source.filter(server::equals).isPresent();
  }
}
