package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.BusyReply;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
public final class RedisSituation
    extends Survey<Member, RedisServerState, RedisSituation.ReachableServer> {
  private final RedisReplicationSpec spec;
  private final RedisObservation observation;

  /** Whether {@code spec.sentinel} names a Unit of type {@code redis-sentinel}. */
  private final boolean hasSentinelUnits;

  private final boolean standaloneSentinels;
  private final Sentinels sentinels;

  /** A server that answered. */
  public record ReachableServer(Member member, RedisServerState state)
      implements Respondent<Member, RedisServerState> {}

  RedisSituation(RedisReplicationSpec spec, RedisObservation observation, Memory memory) {
    super(spec.members(), observation.servers(), observation.at(), memory, ReachableServer::new);
    this.spec = spec;
    this.observation = observation;
    this.hasSentinelUnits = spec.sentinel().stream().anyMatch(observation.sentinels()::containsKey);
    this.standaloneSentinels =
        hasSentinelUnits || spec.sentinel().stream().anyMatch(facts()::hasSentinel);
    var readings = new HashMap<>(observation.sentinels());
    if (standaloneSentinels) {
      String why = hasSentinelUnits ? SentinelTarget.NOT_LINKED : "the Unit doesn't exist";
      spec.sentinel().forEach(unit -> readings.putIfAbsent(unit, Reading.unknown(at(), why)));
    }
    this.sentinels = sentinels(readings);
  }

  public RedisReplicationSpec spec() {
    return spec;
  }

  public RedisObservation observation() {
    return observation;
  }

  /** The name of the source that the spec prefers. */
  String preferredSource() {
    return spec.source().name();
  }

  /** Describes the script or function that the server is running, if it replies BUSY. */
  Optional<String> busyWith(String name) {
    return BusyReply.findIn(reading(name).why());
  }

  List<ReachableServer> connectedReplicas(ReachableServer source) {
    return where(server ->
        server.belongs() && replicatesFrom(server, source.member()) && server.state().isLinkUp());
  }

  /** Whether the Sentinels are Units that UPM runs, or ran until they were deleted. */
  public boolean hasStandaloneSentinels() {
    return standaloneSentinels;
  }

  /**
   * Whether the server announces the spec's address to its source. Only standalone Sentinels need
   * that.
   */
  public boolean isAnnounced(ReachableServer server) {
    Address value = observation.announced().get(server.name());
    if (!hasSentinelUnits || value == null || sentinelProtocol() == SentinelProtocol.UNDECIDED) {
      return true;
    }
    boolean tls = sentinelProtocol() == SentinelProtocol.TLS;
    return value.equals(address(server.member(), tls))
        && (!server.state().isMaster() || server.state().tls().used() == tls);
  }

  /** Returns the protocol of the Sentinels that are Units of their own. */
  public SentinelProtocol sentinelProtocol() {
    return SentinelProtocol.of(this);
  }

  /** Returns the address at which replicas and Sentinels reach a server with or without TLS. */
  public Address address(Member server, boolean tls) {
    return tls
        ? new Address(server.at().host(), server.announceTlsPort().orElseGet(() -> tlsPort(server)))
        : server.at();
  }

  /** The units of a set have the same ports, so any server can stand in for an unreachable one. */
  private int tlsPort(Member server) {
    return Stream.concat(known(server.name()).stream(), where(_ -> true).stream())
        .map(one -> one.state().tls().port())
        .filter(port -> port > 0)
        .findFirst()
        .orElse(RedisEngine.TLS.number());
  }

  /** Whether the address leads to the server's TLS port. */
  public boolean isTlsAddress(Address address, Member server) {
    return address.equals(address(server, /* tls= */ true))
        || address.isEndpointOf(server, tlsPort(server));
  }

  /** Whether Sentinels that UPM configures are responsible for failover. */
  boolean hasManagedSentinels() {
    return spec.monitor().isPresent() || hasStandaloneSentinels();
  }

  /**
   * Maps a server's own address and its TLS address to its address in the spec. A newly started
   * server announces its own address until UPM changes that, so Sentinels may know it by either.
   */
  public Address canonicalAddress(Address address) {
    return standaloneSentinels || !observation.removedSentinels().isEmpty()
        ? members().stream()
            .filter(one -> address.isEndpointOf(one, one.port()) || isTlsAddress(address, one))
            .map(Member::at)
            .findFirst()
            .orElse(address)
        : address;
  }

  /** With {@code peer_tls}, the Sentinels in the servers' Pods know each server by its TLS port. */
  private Address addressFromSentinel(Address address) {
    boolean tlsPort =
        address.port() == RedisEngine.TLS.number()
            || any(one -> one.state().tls().port() == address.port());
    if (spec.monitor().isEmpty()
        || !tlsPort
        || members().stream().map(Member::at).anyMatch(address::equals)) {
      return canonicalAddress(address);
    }
    return members().stream()
        .map(Member::at)
        .filter(at -> at.host().equals(address.host()))
        .findFirst()
        .orElse(address);
  }

  /** The Sentinels in the spec. */
  public Sentinels sentinels() {
    return sentinels;
  }

  /**
   * Also includes Sentinels that were removed from the spec, which may have performed the latest
   * failover.
   */
  public Sentinels allSentinels() {
    var readings = new HashMap<>(observation.sentinels());
    readings.putAll(observation.removedSentinels());
    return sentinels(readings);
  }

  private Sentinels sentinels(Map<String, Reading<SentinelState>> readings) {
    readings.replaceAll((name, reading) ->
        reading
            .value()
            .map(state ->
                Reading.of(state.withCanonicalAddresses(this::addressFromSentinel), reading.at()))
            .orElse(reading));
    return new Sentinels(readings);
  }

  /** Whether the replica replicates from the source, on its plain port or its TLS port. */
  public boolean replicatesFrom(ReachableServer replica, Member source) {
    Optional<Address> upstream = replica.state().upstream();
    if (!replica.state().tls().used()) {
      return upstream
          .filter(address -> !isTlsAddress(address, source) || address.equals(source.at()))
          .map(this::canonicalAddress)
          .filter(source.at()::equals)
          .isPresent();
    }
    if (standaloneSentinels && upstream.filter(one -> isTlsAddress(one, source)).isPresent()) {
      return true;
    }
    return upstream.filter(address -> address.host().equals(source.at().host())).isPresent()
        && known(source.name())
            .map(one -> address(source, /* tls= */ true))
            .map(address -> upstream.filter(address::equals).isPresent())
            .orElse(true);
  }

  /**
   * Whether the replica should replicate over TLS. Unless the source requires that, it follows the
   * Sentinels, which give replicas the port that they use themselves.
   */
  public boolean shouldUseTls(ReachableServer replica, ReachableServer source) {
    return source.state().tls().required()
        || sentinelProtocol() == SentinelProtocol.TLS
        || (spec.monitor().isEmpty()
            && sentinelProtocol() == SentinelProtocol.UNDECIDED
            && source.member().announcesTls()
            && source.state().tls().port() > 0
            && replica.state().tls().port() > 0
            && canVerify(replica, source));
  }

  /**
   * Each UnitSet has its own CA by default, so a replica may not trust the source of another set. A
   * working plain link stays while an agent's report is missing.
   */
  public static boolean canVerify(ReachableServer replica, ReachableServer source) {
    RedisServerState.Tls own = replica.state().tls();
    Set<String> others = source.state().tls().authorities();
    if (!own.authorities().isEmpty() && !others.isEmpty()) {
      return !Collections.disjoint(own.authorities(), others);
    }
    boolean unreported =
        Stream.of(replica, source)
            .anyMatch(one -> one.state().files().volume() == RedisServerState.Volume.UNREPORTED);
    return own.hasCa() && (own.used() || !unreported || !replica.state().isLinkUp());
  }

  /** Waits for servers that are loading their data, which can't be compared until then. */
  Optional<Decision> awaitLoading() {
    return first(one -> one.belongs() && one.state().isLoading())
        .map(one ->
            waitFor(
                "%s has loaded its data".formatted(one.name()),
                "no action is needed; its log shows the progress"));
  }

  /** The number of servers that should replicate from the source. */
  public long replicaCount(String source) {
    return members().stream()
        .filter(member -> !member.isolated() && !member.name().equals(source))
        .count();
  }

  /**
   * The replicas that may have the only other copy of an acknowledged write. An isolated replica is
   * included until others are known to have its writes.
   */
  Set<String> possibleAckers(String source) {
    return members().stream()
        .filter(member -> !member.lost())
        .filter(member -> !member.isolated() || !facts().hasLeft(member.name()))
        .map(Member::name)
        .filter(name -> !name.equals(source))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  public Facts facts() {
    return new Facts(memory());
  }

  public Decision remember(Facts facts, String reason) {
    return new Decision.Remember(facts.memory(), reason);
  }

  /** Records the server as the source, with a new epoch. A later step makes it writable. */
  public Decision recordAsSource(ReachableServer source, String reason) {
    return recordAsSource(source, facts(), reason);
  }

  public Decision recordAsSource(ReachableServer source, Facts facts, String reason) {
    Memory next =
        new ReattachDelay(this).afterOperation(facts.withSource(source).memory(), source.name());
    Memory withPreference =
        new SourceWish(new ReplacedSource(this).afterPromotion(next)).noting(preferredSource());
    return new Decision.Remember(
        withPreference
            .withEpoch(withPreference.epoch() + 1)
            .withSource(source.name())
            .withoutIntent(),
        reason);
  }

  /** Typed access to the persisted facts in {@code status.facts}. */
  public record Facts(Memory memory) {
    /** The run id of the source's writable process. */
    private static final String SOURCE_RUN_ID = "sourceRunId";

    /** The source's replication ID. */
    private static final String REPLICATION_ID = "history";

    /** The number of replicas that the source is known to require for a write. */
    private static final String REQUIRED_ACKS = "promise";

    /**
     * The source's {@code min-replicas-max-lag}, prefixed with the run id and required acks that it
     * applies to.
     */
    private static final String MAX_LAG = "promiseLag";

    /**
     * Prefix of a server's name. The value is the run id with which it caught up with the source.
     */
    private static final String IN_SYNC = "witness.";

    /**
     * Prefix of a server's name. The value is its run id and the source's offset that it must
     * reach. Under load a replica never equals its source, so it is compared with the offset from
     * an earlier observation.
     */
    private static final String CATCH_UP_TARGET = "mark.";

    /** Prefix of the name of a server that has been the source or one of its replicas. */
    private static final String MEMBER = "member.";

    /**
     * Prefix of the name of a server that was isolated while there was a source. The value says
     * whether it may still have acknowledged writes that no other replica has.
     */
    private static final String ISOLATED = "isolated.";

    /** The lowest Sentinel configuration epoch that is newer than the recorded source. */
    private static final String SENTINEL_EPOCH = "sentinelEpoch";

    /** Prefix of the name of a Sentinel Unit that UPM may have configured. */
    private static final String SENTINEL = "sentinel.";

    /** Present while the Sentinel Units, and so the servers, use TLS. */
    private static final String SENTINEL_TLS = "sentinelTls";

    private static final String LEAVING = "leaving";
    private static final String LEFT = "left";

    private Map<String, String> values() {
      return memory.facts();
    }

    private Facts with(String name, String value) {
      return new Facts(memory.with(name, value));
    }

    private Facts without(String... names) {
      return new Facts(memory.without(names));
    }

    Facts withSource(ReachableServer source) {
      String[] previousSourceKeys =
          values().keySet().stream()
              .filter(name -> name.startsWith(IN_SYNC) || name.startsWith(CATCH_UP_TARGET))
              .toArray(String[]::new);
      return without(previousSourceKeys)
          .without(REQUIRED_ACKS)
          .with(SOURCE_RUN_ID, source.state().runId())
          .with(MEMBER + source.name(), "");
    }

    public boolean isSourceRun(ReachableServer server) {
      return server.state().runId().equals(values().get(SOURCE_RUN_ID));
    }

    String replicationId() {
      return values().getOrDefault(REPLICATION_ID, "");
    }

    Facts withReplicationId(String id) {
      return with(REPLICATION_ID, id);
    }

    int requiredAcks() {
      return Integer.parseInt(values().getOrDefault(REQUIRED_ACKS, "0"));
    }

    /**
     * Records the source's required acks.
     *
     * @param lag the seconds of lag after which a replica no longer counts
     */
    Facts withRequiredAcks(int replicas, int lag) {
      if (replicas == 0) {
        return without(REQUIRED_ACKS, MAX_LAG);
      }
      Facts withRequiredAcks = with(REQUIRED_ACKS, String.valueOf(replicas));
      return withRequiredAcks.with(MAX_LAG, withRequiredAcks.lagPrefix() + lag);
    }

    /**
     * The {@code min-replicas-max-lag} in effect on the source. An older plugin version neither
     * records nor updates it, so the longest lag is assumed unless the record matches.
     */
    int lag() {
      String value = values().getOrDefault(MAX_LAG, "");
      return value.startsWith(lagPrefix())
          ? Integer.parseInt(value.substring(lagPrefix().length()))
          : FencingDelay.LONGEST_SUPPORTED_LAG;
    }

    private String lagPrefix() {
      return "%s/%d/".formatted(values().getOrDefault(SOURCE_RUN_ID, ""), requiredAcks());
    }

    public boolean isInSync(ReachableServer server) {
      return server.state().runId().equals(values().get(IN_SYNC + server.name()));
    }

    Facts withInSync(ReachableServer server) {
      return withoutCatchUpTarget(server.name())
          .with(IN_SYNC + server.name(), server.state().runId())
          .with(MEMBER + server.name(), "");
    }

    /**
     * Records the source's offset that replicas must reach.
     *
     * @param runId the server run that the target applies to; empty for a server that is being
     *     isolated
     */
    Facts withCatchUpTarget(
        String server, String runId, RedisServerState.ReplicationPosition source) {
      return with(
          CATCH_UP_TARGET + server, "%s/%s/%d".formatted(runId, source.id(), source.offset()));
    }

    OptionalLong catchUpTarget(
        String server, String runId, RedisServerState.ReplicationPosition source) {
      String prefix = "%s/%s/".formatted(runId, source.id());
      String catchUpTarget = values().getOrDefault(CATCH_UP_TARGET + server, "");
      return catchUpTarget.startsWith(prefix)
          ? OptionalLong.of(Long.parseLong(catchUpTarget.substring(prefix.length())))
          : OptionalLong.empty();
    }

    Facts withoutCatchUpTarget(String server) {
      return without(CATCH_UP_TARGET + server);
    }

    boolean knowsIsolationOf(String server) {
      return values().containsKey(ISOLATED + server);
    }

    boolean isLeaving(String server) {
      return LEAVING.equals(values().get(ISOLATED + server));
    }

    boolean hasLeft(String server) {
      return LEFT.equals(values().get(ISOLATED + server));
    }

    Facts withLeaving(String server) {
      return withoutCatchUpTarget(server).with(ISOLATED + server, LEAVING);
    }

    Facts withLeft(String server) {
      return withoutCatchUpTarget(server).with(ISOLATED + server, LEFT);
    }

    Facts withoutIsolation(String server) {
      return without(ISOLATED + server);
    }

    public long sentinelEpoch() {
      return Long.parseLong(values().getOrDefault(SENTINEL_EPOCH, "0"));
    }

    public Facts sentinelEpoch(long minimum) {
      return with(SENTINEL_EPOCH, String.valueOf(minimum));
    }

    public List<String> sentinels() {
      return values().keySet().stream()
          .filter(name -> name.startsWith(SENTINEL))
          .map(name -> name.substring(SENTINEL.length()))
          .sorted()
          .toList();
    }

    public boolean sentinelsUseTls() {
      return values().containsKey(SENTINEL_TLS);
    }

    public Facts withSentinelTls(boolean used) {
      return used ? with(SENTINEL_TLS, "true") : without(SENTINEL_TLS);
    }

    boolean hasSentinel(String unit) {
      return values().containsKey(SENTINEL + unit);
    }

    public Facts withSentinel(String unit) {
      return with(SENTINEL + unit, "");
    }

    public Facts withoutSentinel(String unit) {
      return without(SENTINEL + unit);
    }

    boolean isMember(ReachableServer server) {
      return values().containsKey(MEMBER + server.name());
    }
  }
}
