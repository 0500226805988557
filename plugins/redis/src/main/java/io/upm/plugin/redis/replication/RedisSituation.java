package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.redis.client.Busy;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
final class RedisSituation extends Survey<Member, RedisServerState, RedisSituation.Known> {
  private final RedisReplicationSpec spec;
  private final RedisObservation seen;

  /** Whether {@code spec.sentinel} names a Unit of type {@code redis-sentinel}. */
  private final boolean units;

  private final boolean attended;
  private final Sentinels sentinels;

  /** A server that answered. */
  record Known(Member member, RedisServerState state)
      implements Respondent<Member, RedisServerState> {}

  RedisSituation(RedisReplicationSpec spec, RedisObservation seen, Memory memory) {
    super(spec.members(), seen.servers(), seen.at(), memory, Known::new);
    this.spec = spec;
    this.seen = seen;
    this.units = spec.sentinel().stream().anyMatch(seen.sentinels()::containsKey);
    this.attended = units || spec.sentinel().stream().anyMatch(facts()::hasSentinel);
    var readings = new HashMap<>(seen.sentinels());
    if (attended) {
      String why = units ? Watch.NOT_MEANT : "the Unit doesn't exist";
      spec.sentinel().forEach(unit -> readings.putIfAbsent(unit, Reading.unknown(at(), why)));
    }
    this.sentinels = sentinels(readings);
  }

  RedisReplicationSpec spec() {
    return spec;
  }

  RedisObservation seen() {
    return seen;
  }

  /** The name of the source that the spec prefers. */
  String wished() {
    return spec.source().name();
  }

  /** Describes the script or function that the server is running, if it replies BUSY. */
  Optional<String> busy(String name) {
    return Busy.in(reading(name).why());
  }

  List<Known> followers(Known source) {
    return where(
        server -> server.belongs() && follows(server, source.member()) && server.state().linked());
  }

  /** Whether the Sentinels are Units that UPM runs, or ran until they were deleted. */
  boolean isAttended() {
    return attended;
  }

  /**
   * Whether the server announces the spec's address to its source. Only standalone Sentinels need
   * that.
   */
  boolean isAnnounced(Known server) {
    Address said = seen.announced().get(server.name());
    return !units || said == null || said.equals(server.member().at());
  }

  /** Whether Sentinels that UPM configures are responsible for failover. */
  boolean isMonitored() {
    return spec.monitor().isPresent() || isAttended();
  }

  /**
   * Maps a server's own address to its address in the spec. A newly started server announces its
   * own address until UPM changes that, so Sentinels may know it by either.
   */
  Address usual(Address address) {
    return attended || !seen.dismissed().isEmpty()
        ? members().stream().filter(address::isOwnOf).map(Member::at).findFirst().orElse(address)
        : address;
  }

  /** The Sentinels in the spec. */
  Sentinels sentinels() {
    return sentinels;
  }

  /**
   * Also includes Sentinels that were removed from the spec, which may have performed the latest
   * failover.
   */
  Sentinels allSentinels() {
    var readings = new HashMap<>(seen.sentinels());
    readings.putAll(seen.dismissed());
    return sentinels(readings);
  }

  private Sentinels sentinels(Map<String, Reading<SentinelState>> readings) {
    readings.replaceAll((name, reading) ->
        reading
            .value()
            .map(state -> Reading.of(state.with(this::usual), reading.at()))
            .orElse(reading));
    return new Sentinels(readings);
  }

  /** Whether the replica replicates from the source, on its plain port or its TLS port. */
  boolean follows(Known replica, Member source) {
    Optional<Address> upstream = replica.state().upstream().map(this::usual);
    if (!replica.state().tls().used()) {
      return upstream.filter(source.at()::equals).isPresent();
    }
    return upstream.filter(at -> at.host().equals(source.at().host())).isPresent()
        && known(source.name())
            .map(one -> new Address(source.at().host(), one.state().tls().port()))
            .map(at -> upstream.filter(at::equals).isPresent())
            .orElse(true);
  }

  /**
   * Whether the replica should replicate over TLS. It never does with Sentinels, which know only
   * the plain port.
   */
  boolean encrypts(Known replica, Known source) {
    return !isMonitored()
        && source.state().tls().port() > 0
        && replica.state().tls().port() > 0
        && replica.state().tls().trusts();
  }

  /** Waits for servers that are loading their data, which can't be compared until then. */
  Optional<Decision> loading() {
    return first(one -> one.belongs() && one.state().isLoading())
        .map(one ->
            waitFor(
                "%s has loaded its data".formatted(one.name()),
                "no action is needed; its log shows the progress"));
  }

  /** The number of servers that should replicate from the source. */
  long replicas(String source) {
    return members().stream()
        .filter(member -> !member.isolated() && !member.name().equals(source))
        .count();
  }

  /**
   * The replicas that may have the only other copy of an acknowledged write. An isolated replica is
   * included until others are known to have its writes.
   */
  Set<String> confirmers(String source) {
    return members().stream()
        .filter(member -> !member.lost())
        .filter(member -> !member.isolated() || !facts().hasLeft(member.name()))
        .map(Member::name)
        .filter(name -> !name.equals(source))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  Facts facts() {
    return new Facts(memory());
  }

  Decision remember(Facts facts, String reason) {
    return new Decision.Remember(facts.memory(), reason);
  }

  /** Records the server as the source, with a new epoch. A later step makes it writable. */
  Decision adopt(Known source, String reason) {
    return adopt(source, facts(), reason);
  }

  Decision adopt(Known source, Facts facts, String reason) {
    Memory noted = new SourceWish(facts.adopting(source).memory()).noting(wished());
    return new Decision.Remember(
        noted.withEpoch(noted.epoch() + 1).withSource(source.name()).withoutIntent(), reason);
  }

  /** Typed access to the persisted facts in {@code status.facts}. */
  record Facts(Memory memory) {
    /** The run id of the source's writable process. */
    private static final String RUN = "sourceRunId";

    /** The source's replication ID. */
    private static final String HISTORY = "history";

    /** The number of replicas that the source is known to require for a write. */
    private static final String PROMISE = "promise";

    /**
     * The source's {@code min-replicas-max-lag}, prefixed with the run id and required acks that it
     * applies to.
     */
    private static final String LAG = "promiseLag";

    /**
     * Prefix of a server's name. The value is the run id with which it caught up with the source.
     */
    private static final String WITNESS = "witness.";

    /**
     * Prefix of a server's name. The value is its run id and the source's offset that it must
     * reach. Under load a replica never equals its source, so it is compared with the offset from
     * an earlier observation.
     */
    private static final String MARK = "mark.";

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

    Facts adopting(Known source) {
      String[] ofFormerSource =
          values().keySet().stream()
              .filter(name -> name.startsWith(WITNESS) || name.startsWith(MARK))
              .toArray(String[]::new);
      return without(ofFormerSource)
          .without(PROMISE)
          .with(RUN, source.state().runId())
          .with(MEMBER + source.name(), "");
    }

    boolean isRun(Known server) {
      return server.state().runId().equals(values().get(RUN));
    }

    String history() {
      return values().getOrDefault(HISTORY, "");
    }

    Facts writing(String id) {
      return with(HISTORY, id);
    }

    int promise() {
      return Integer.parseInt(values().getOrDefault(PROMISE, "0"));
    }

    /**
     * Records the source's required acks.
     *
     * @param lag the seconds of lag after which a replica no longer counts
     */
    Facts promising(int replicas, int lag) {
      if (replicas == 0) {
        return without(PROMISE, LAG);
      }
      Facts promising = with(PROMISE, String.valueOf(replicas));
      return promising.with(LAG, promising.lagOf() + lag);
    }

    /**
     * The {@code min-replicas-max-lag} in effect on the source. An older plugin version neither
     * records nor updates it, so the longest lag is assumed unless the record matches.
     */
    int lag() {
      String said = values().getOrDefault(LAG, "");
      return said.startsWith(lagOf())
          ? Integer.parseInt(said.substring(lagOf().length()))
          : ShutOut.LONGEST_LAG;
    }

    private String lagOf() {
      return "%s/%d/".formatted(values().getOrDefault(RUN, ""), promise());
    }

    boolean isWitness(Known server) {
      return server.state().runId().equals(values().get(WITNESS + server.name()));
    }

    Facts witnessed(Known server) {
      return unmarked(server.name())
          .with(WITNESS + server.name(), server.state().runId())
          .with(MEMBER + server.name(), "");
    }

    /**
     * Records the source's offset that replicas must reach.
     *
     * @param runId the server run that the target applies to; empty for a server that is being
     *     isolated
     */
    Facts marking(String server, String run, RedisServerState.History source) {
      return with(MARK + server, "%s/%s/%d".formatted(run, source.id(), source.offset()));
    }

    OptionalLong mark(String server, String run, RedisServerState.History source) {
      String of = "%s/%s/".formatted(run, source.id());
      String mark = values().getOrDefault(MARK + server, "");
      return mark.startsWith(of)
          ? OptionalLong.of(Long.parseLong(mark.substring(of.length())))
          : OptionalLong.empty();
    }

    Facts unmarked(String server) {
      return without(MARK + server);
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

    Facts leaving(String server) {
      return unmarked(server).with(ISOLATED + server, LEAVING);
    }

    Facts left(String server) {
      return unmarked(server).with(ISOLATED + server, LEFT);
    }

    Facts belonging(String server) {
      return without(ISOLATED + server);
    }

    long sentinelEpoch() {
      return Long.parseLong(values().getOrDefault(SENTINEL_EPOCH, "0"));
    }

    Facts sentinelEpoch(long least) {
      return with(SENTINEL_EPOCH, String.valueOf(least));
    }

    List<String> sentinels() {
      return values().keySet().stream()
          .filter(name -> name.startsWith(SENTINEL))
          .map(name -> name.substring(SENTINEL.length()))
          .sorted()
          .toList();
    }

    boolean hasSentinel(String unit) {
      return values().containsKey(SENTINEL + unit);
    }

    Facts withSentinel(String unit) {
      return with(SENTINEL + unit, "");
    }

    Facts withoutSentinel(String unit) {
      return without(SENTINEL + unit);
    }

    boolean isMember(Known server) {
      return values().containsKey(MEMBER + server.name());
    }
  }
}
