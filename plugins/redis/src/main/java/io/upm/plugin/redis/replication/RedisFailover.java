package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.redis.Series;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Another server takes over from a source that failed. Pure; DESIGN.md has the proof. Witnesses are
 * replicas that had everything the source had, and whose process is still the same.
 */
final class RedisFailover {
  static final String KIND = "failover";

  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** A replica notices a little later than UPM that nothing comes any more. */
  private static final Duration AGAIN = Duration.ofMillis(300);

  /**
   * Pings that a replica has missed when it doesn't hear its source any more. One may be late where
   * only UPM is cut off, or the source is slow. It is neither where the source's agent gets no
   * answer, or where a replica's agent has measured the silence and the source's host is silent
   * too.
   */
  private static final int MISSED = 2;

  private static final int MISSED_OF_HUNG = 1;

  /** Note: the source that is lost. */
  private static final String FROM = "from";

  /** Note: when enough replicas had been taken from it. */
  static final String CUT = "cutAt";

  private final RedisSituation situation;
  private final String source;
  private final List<Known> witnesses;

  private RedisFailover(RedisSituation situation, String source) {
    this.situation = situation;
    this.source = source;
    Facts facts = situation.facts();
    this.witnesses =
        situation.where(server ->
            server.belongs()
                && !server.name().equals(source)
                && !server.state().isMaster()
                && !server.state().isLoading()
                && !server.state().syncing()
                && server.state().history().id().equals(facts.history())
                && facts.isWitness(server));
  }

  /** Its process ended, so whatever it took, it takes nothing now. */
  static Decision ofRestarted(RedisSituation situation, Known source) {
    if (source.state().isMaster()) {
      // Not started by UPM. It is too late to keep it from taking writes.
      return situation.adopt(
          source, "%s was restarted and takes writes again".formatted(source.name()));
    }
    var failover = new RedisFailover(situation, source.name());
    if (failover.isSure()) {
      return failover.promote("was restarted");
    }
    return situation.unknown().isEmpty() ? failover.compare(source) : failover.awaitOthers();
  }

  /** All were restarted. What they hold can be told when they have read it, if it matters. */
  private Decision compare(Known restarted) {
    Optional<Decision> wait =
        Fullest.isComplete(restarted)
            ? Optional.empty()
            : situation.loading().or(() -> awaitAgent(restarted));
    return wait.orElseGet(() ->
        situation.adopt(
            new Fullest(situation).after(restarted),
            "too few replicas had all data when it ended"));
  }

  /**
   * Where somebody has an append-only file it matters when all files were written, unless the
   * source's are complete or gone.
   */
  private Optional<Decision> awaitAgent(Known restarted) {
    boolean appended = situation.any(one -> one.belongs() && one.state().files().appends());
    boolean old = restarted.state().files().volume() == Volume.OLD;
    return situation
        .where(one ->
            one.equals(restarted)
                ? appended || one.state().keys() == 0
                : appended && old && one.belongs())
        .stream()
        .filter(one -> one.state().files().volume() == Volume.UNTOLD)
        .filter(one -> situation.any(other -> other.state().keys() > 0))
        .findFirst()
        .map(one ->
            situation.waitFor(
                "the agent of %s tells whether it has the latest data on its volume"
                    .formatted(one.name()),
                ("nothing needs to be done if it does so within a minute; else see that the runtime"
                        + " reaches port 2214 of %s, or restart its Pod")
                    .formatted(one.name())));
  }

  /** It can't be reached, which may be the fault of whoever looks. */
  static Decision ofLost(RedisSituation situation, String source) {
    Optional<String> busy = situation.busy(source);
    if (busy.isPresent()) {
      // What it is at will be acknowledged, and another server would never have it.
      return situation.waitFor(
          "%s answers again; it is %s".formatted(source, busy.get()),
          "wait, or end it as is said; if it has written something, a restart of %s ends it"
              .formatted(source));
    }
    var failover = new RedisFailover(situation, source);
    Optional<Known> witness = failover.hearing();
    if (witness.isPresent()) {
      return new Decision.WaitFor(
          "%s can be reached from here; %s hears it".formatted(source, witness.get().name()),
          situation.at().plus(AGAIN),
          "see to the network between UPM and " + source);
    }
    boolean ended = situation.seen().ended().contains(source);
    if (!ended && situation.facts().promise() == 0) {
      return situation.waitFor(
          "the source %s can be reached".formatted(source),
          "bring it back: nothing shows that it takes no writes, and with fewer than three servers"
              + " nothing keeps it from taking them");
    }
    if (!failover.isSure()) {
      return failover.awaitOthers();
    }
    return ended ? failover.promote("has ended") : failover.begin();
  }

  private Decision leave(List<Known> attached) {
    return new Perform(
        RedisSteps.leave(
            attached,
            "%s is lost to UPM and to its replicas, and is to take no more writes"
                .formatted(source)));
  }

  /** Isolated ones don't count, so they must not keep it going either. */
  private List<Known> attached() {
    return situation.where(one ->
        !one.state().isMaster()
            && !one.state().isClosed()
            && (witnesses.contains(one) || one.member().isolated()));
  }

  /**
   * Remembered before its replicas are taken from it: if only some of them leave, it may refuse
   * writes, and must not be left so.
   */
  private Decision begin() {
    var notes = new HashMap<>(Map.of(FROM, source));
    if (attached().isEmpty()) {
      notes.putAll(cutNotes());
    }
    return new Decision.Remember(
        situation.memory().withIntent(situation.intent(KIND, best().name(), LIMIT, notes)),
        "%s is lost to UPM and to its replicas, and is to take no more writes".formatted(source));
  }

  /** Goes on with one that has begun, or gives it up. */
  static Decision resume(RedisSituation situation, Intent intent) {
    String source = intent.notes().getOrDefault(FROM, "");
    return new RedisFailover(situation, source).next(intent);
  }

  private Decision next(Intent intent) {
    if (situation.known(source).isPresent() || situation.busy(source).isPresent()) {
      return abandon("%s is back".formatted(source));
    }
    if (!situation.at().isBefore(intent.deadline())) {
      return abandon("it was not done within %d s".formatted(LIMIT.toSeconds()));
    }
    String cut = intent.notes().getOrDefault(CUT, "");
    List<Known> attached = attached();
    if (!attached.isEmpty()) {
      // What a former runtime had begun may have led one back to it.
      return cut.isEmpty() ? leave(attached) : noteCut(intent, Map.of());
    }
    if (!isSure()) {
      return new Decision.WaitFor(missing(), intent.deadline(), "bring them back");
    }
    if (cut.isEmpty()) {
      return noteCut(intent, cutNotes());
    }
    Instant shutOut = Instant.parse(cut).plus(ShutOut.after(situation.facts().lag()));
    return situation.at().isBefore(shutOut)
        ? new Decision.WaitFor(
            "%s refuses writes for lack of replicas".formatted(source),
            shutOut,
            "nothing needs to be done")
        : promote("is lost, and refuses writes by now");
  }

  /** Clients are led to the successor while it waits, and so are there when it is opened. */
  private Map<String, String> cutNotes() {
    return Map.of(CUT, situation.at().toString(), Intent.SUCCESSOR, best().name());
  }

  /**
   * @param cut empty while one of them is still there
   */
  private Decision noteCut(Intent intent, Map<String, String> cut) {
    var notes = new HashMap<>(intent.notes());
    notes.keySet().removeAll(List.of(CUT, Intent.SUCCESSOR));
    notes.putAll(cut);
    return new Decision.Remember(
        situation
            .memory()
            .withIntent(
                new Intent(
                    KIND,
                    intent.target(),
                    intent.epoch(),
                    intent.began(),
                    intent.deadline(),
                    notes)),
        cut.isEmpty()
            ? "%s has a replica again, which is taken from it".formatted(source)
            : "%s has too few replicas to take writes".formatted(source));
  }

  private Decision abandon(String why) {
    return new Decision.Remember(
        new Misled(situation).after(source).withoutIntent(),
        "the failover from %s ends: %s".formatted(source, why));
  }

  private Decision promote(String why) {
    Known successor = best();
    return situation.adopt(
        successor,
        new Facts(new Misled(situation).after(successor.name())),
        "%s takes over: %s %s".formatted(successor.name(), source, why));
  }

  /**
   * Whether everything that a write's author was told replicas have, some witness has; and whether
   * the source is left with fewer replicas than it needs when the witnesses are taken from it.
   */
  private boolean isSure() {
    return !witnesses.isEmpty() && quorum().isProvenBy(witnessNames());
  }

  private WriteQuorum quorum() {
    return new WriteQuorum(situation.confirmers(source), Math.max(1, situation.facts().promise()));
  }

  private List<String> witnessNames() {
    return witnesses.stream().map(Known::name).toList();
  }

  /** Of those that have as much, one that all others can read takes over. */
  private Known best() {
    Comparator<Known> order = Comparator.comparingLong(one -> one.state().history().offset());
    String wish = situation.wished();
    return witnesses.stream()
        .max(
            order
                .thenComparing(one -> one.state().mayLead())
                .thenComparing(one -> -Series.number(one.state().version()))
                .thenComparing(one -> one.name().equals(wish)))
        .orElseThrow();
  }

  private Optional<Known> hearing() {
    int missed = situation.seen().hung().contains(source) ? MISSED_OF_HUNG : MISSED;
    return situation
        .member(source)
        .flatMap(member ->
            situation.first(
                one -> situation.follows(one, member) && one.state().missed() < missed));
  }

  private Decision awaitOthers() {
    return situation.waitFor(
        missing(),
        "bring %s or them back; or, if what only they have doesn't count, set isolated and lost on them"
            .formatted(source));
  }

  private String missing() {
    return "%s shows what it had of %s"
        .formatted(String.join(" or ", quorum().unheard(witnessNames())), source);
  }
}
