package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.Channel.Receiver;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Member;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Another server takes over from a source that nobody hears any more. Pure.
 *
 * <ol>
 *   <li>It begins when neither UPM nor any replica that answers hears the source, or UPM doesn't
 *       and its Pod is gone, and the replicas that answer are enough for what follows. A source
 *       whose process has ended, beside an agent that lives, is being started again and gets {@link
 *       MysqlReplicationSpec.Failover#patience} for that; one that can forget what nobody else has
 *       ({@link KilledSources}) is not waited for.
 *   <li>The replicas stop receiving. With enough of them stopped nobody can acknowledge a commit of
 *       the old source, wherever it is and whoever reaches it, and every commit that was
 *       acknowledged is on one of them: {@link Acknowledgers}. Nothing else fences it, and nothing
 *       else is needed.
 *   <li>The one that received everything applies it, and is remembered as the source at a new
 *       epoch: the point without return. What is left to do is what is done for any source.
 * </ol>
 *
 * It is abandoned when the source answers before that, unless it is one of the {@link
 * CrashedServers}. A user who accepts a loss can have it done without the proof: {@link Promotion}.
 */
final class MysqlFailover {
  static final String KIND = "failover";

  /** Until enough replicas have stopped receiving; after that there is nothing to go back to. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** A replica notices a little later than UPM that nothing comes any more. */
  private static final Duration AGAIN = Duration.ofMillis(500);

  /** Note, of any value: its process had ended, and was to be started again in its place. */
  private static final String RESTARTS = "restarts";

  /** Note: the server that isn't heard. */
  static final String FROM = "from";

  private final MysqlSituation situation;
  private final Member source;
  private final List<Known> others;

  private MysqlFailover(MysqlSituation situation, Member source) {
    this.situation = situation;
    this.source = source;
    this.others = situation.where(server -> !server.name().equals(source.name()));
  }

  /**
   * Begins, or says why not.
   *
   * @param source the remembered one, which does not answer, or has lost its data
   */
  static Decision consider(MysqlSituation situation, Member source) {
    var failover = new MysqlFailover(situation, source);
    return failover.obstacle().orElseGet(() -> failover.begin(failover.whyLost()));
  }

  /** Begins one from a source that answers and isn't trusted, if that is allowed and safe. */
  static Optional<Decision> replaceCrashed(MysqlSituation situation, Known source) {
    var failover = new MysqlFailover(situation, source.member());
    boolean allowed = situation.spec().failover().automatic() || failover.demanded().isPresent();
    return CrashedServers.doubt(situation, source)
        .filter(doubt -> allowed && failover.isCrashedAndReplaceable())
        .map(doubt ->
            failover.begin("the source %s is back, but %s".formatted(source.name(), doubt)));
  }

  private boolean isCrashedAndReplaceable() {
    return situation
        .known(source.name())
        .filter(crashed -> isBack() && crashed.state().isClosed())
        .filter(crashed -> !CrashedServers.isTrusted(situation, crashed))
        .flatMap(crashed ->
            best()
                .filter(next ->
                    lossAccepted() || CrashedServers.hasAllCommits(situation, next, crashed)))
        .isPresent();
  }

  private boolean isBack() {
    return situation.known(source.name()).map(Known::uuid).equals(situation.rememberedUuid());
  }

  /** Goes on with one that has begun, or gives it up. */
  static Decision resume(MysqlSituation situation, Intent intent) {
    return situation
        .member(intent.notes().getOrDefault(FROM, ""))
        .map(source -> new MysqlFailover(situation, source).next(intent))
        .orElseGet(() -> abandon(situation, "it is not in the spec any more"));
  }

  /**
   * A promotion that was demanded while the source was away and that never began is not for the
   * next time that it is: it may accept a loss.
   *
   * @param source the remembered one
   */
  static Optional<Decision> outlive(MysqlSituation situation, Known source) {
    Memory memory = situation.memory();
    return new MysqlFailover(situation, source.member())
        .demanded()
        .filter(promotion -> source.state().isOpen())
        .map(promotion ->
            new Remember(
                memory.withEpoch(memory.epoch() + 1),
                "%s takes writes, so %s is not promoted".formatted(source.name(), promotion.to())));
  }

  private Optional<Promotion> demanded() {
    long now = situation.memory().epoch();
    // An attempt raises the epoch; what was demanded before it counts while it lasts.
    long before = situation.memory().intent().map(intent -> intent.epoch() - 1).orElse(now);
    return situation.spec().promotion().filter(one -> one.epoch() == before || one.epoch() == now);
  }

  private boolean lossAccepted() {
    return demanded().filter(Promotion::acceptDataLoss).isPresent();
  }

  /** Why nobody takes over, and what the user can do. */
  private Optional<Decision> obstacle() {
    if (lossAccepted()) {
      return Optional.empty();
    }
    return unwanted()
        .map(this::unlessKilled)
        .or(this::heard)
        .or(() -> unproven().map(awaited -> unlessKilled(awaited, missing())));
  }

  /** A source that was killed is let start again when nobody takes over. */
  private Decision unlessKilled(Decision awaited) {
    return KilledSources.letStart(situation, source.name(), awaited);
  }

  /** Whoever is only slow to answer is there in a moment. */
  private Decision unlessKilled(Decision awaited, Set<String> missing) {
    MysqlObservation.Signs signs = situation.seen().signs();
    boolean slow =
        missing.stream()
            .allMatch(name ->
                situation.known(name).isEmpty()
                    && signs.attended().contains(name)
                    && !signs.gone().contains(name));
    return slow && situation.seen().killed().containsKey(source.name())
        ? new Decision.WaitFor(
            "%s answers, and can take over".formatted(String.join(", ", missing)),
            situation.at().plus(AGAIN),
            "nothing needs to be done")
        : unlessKilled(awaited);
  }

  private Optional<Decision> unwanted() {
    if (!situation.spec().failover().automatic() && demanded().isEmpty()) {
      return Optional.of(
          unreachable(
              "spec.failover.automatic is false, so nobody takes over by itself",
              "have %1$s take over, if nothing is lost by that: upm promote --to %1$s"));
    }
    if (!situation.semiSync()) {
      return Optional.of(
          unreachable(
              "in mode %s a replica may lack what it acknowledged".formatted(MysqlEngine.ASYNC)));
    }
    return Acknowledgers.promise(situation.memory()).filter(needed -> needed > 0).isEmpty()
        ? Optional.of(unreachable("it may have acknowledged commits that no replica has"))
        : Optional.empty();
  }

  /**
   * Whoever is heard by a replica is cut off from UPM, not from its clients. Where another server
   * answers in its place, that is what they hear; and a replica that somebody made follow another
   * one hears that one. One that is withdrawn is cut off from its clients, too.
   */
  private Optional<Decision> heard() {
    return others.stream()
        .filter(server -> !isWithdrawn())
        .filter(server -> situation.known(source.name()).isEmpty())
        .filter(server ->
            server.hasChannel(one -> one.receiver() == Receiver.YES && !leadsElsewhere(one)))
        .filter(Known::belongs)
        .findFirst()
        .map(server ->
            new Decision.WaitFor(
                "the source %s can be reached; %s still hears it"
                    .formatted(source.name(), server.name()),
                situation.at().plus(AGAIN),
                "look what keeps UPM from reaching it; it serves its clients, as far as is known"));
  }

  private boolean leadsElsewhere(Channel channel) {
    return situation.members().stream()
        .filter(member -> !member.name().equals(source.name()))
        .anyMatch(member -> member.isSourceOf(channel));
  }

  private Optional<Decision> unproven() {
    Set<String> missing = missing();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            unreachable(
                "%s may hold commits that nobody else has".formatted(String.join(", ", missing))));
  }

  private Decision unreachable(String why) {
    return unreachable(
        why, "accept the loss of what it alone has: upm promote --to %1$s --accept-data-loss");
  }

  private Decision unreachable(String why, String otherwise) {
    return situation.waitFor(
        "the source %s can be reached; %s".formatted(source.name(), why),
        new Successor(situation, others).way(otherwise));
  }

  private Set<String> missing() {
    return Acknowledgers.missingForProof(situation, others);
  }

  private static boolean receives(Known server) {
    return server.hasChannel(one -> one.receiver() != Receiver.NO);
  }

  /** First those that were stopped are started again, for the source may be there for others. */
  private Decision giveUp(String why) {
    return others.stream()
        .filter(Known::belongs)
        // Another one, such as one that was fenced until now, may acknowledge what nobody knows of.
        .filter(server ->
            Acknowledgers.names(situation.memory())
                .map(names -> names.contains(server.name()))
                .orElse(true))
        .filter(server ->
            server.hasChannel(one ->
                source.isSourceOf(one)
                    && one.receiver() == Receiver.NO
                    && !one.receiverError().isFatal()))
        .findFirst()
        .<Decision>map(server ->
            new Perform(
                MysqlSteps.receive(
                    server,
                    source,
                    "%s is still the source, should it be there".formatted(source.name()))))
        .orElseGet(() -> abandon(situation, why));
  }

  private Decision begin(String why) {
    boolean ended = hasEnded();
    var notes = new HashMap<>(Map.of(FROM, source.name(), Intent.LOSS, loss()));
    if (ended) {
      notes.put(RESTARTS, "");
    }
    String target = best().map(Known::name).orElse(source.name());
    Intent intent = situation.intent(KIND, target, patience(ended).plus(LIMIT), notes);
    return new Remember(situation.memory().withIntent(intent), why);
  }

  private String whyLost() {
    return (isWithdrawn()
            ? "the Pod of the source %s is gone: %s"
            : "neither UPM nor a replica hears the source %s: %s")
        .formatted(source.name(), situation.reading(source.name()).why());
  }

  private String loss() {
    return lossAccepted()
        ? "whatever %s alone had acknowledged, which a user accepted".formatted(source.name())
        : "nothing that was acknowledged";
  }

  private boolean isWithdrawn() {
    return situation.seen().signs().withdrawn().contains(source.name());
  }

  private boolean hasEnded() {
    return situation.seen().signs().gone().contains(source.name());
  }

  /** Who accepts a loss doesn't wait. */
  private Duration patience(boolean ended) {
    return ended && !lossAccepted()
        ? KilledSources.patience(situation, source.name(), others.size())
        : Duration.ZERO;
  }

  private Decision next(Intent intent) {
    if (isBack() && !isCrashedAndReplaceable()) {
      return abandon(situation, "%s answers again".formatted(source.name()));
    }
    boolean restarts = intent.notes().containsKey(RESTARTS) || hasEnded();
    Instant patient = intent.began().plus(patience(restarts));
    if (situation.at().isBefore(patient)) {
      return unlessKilled(
          new Decision.WaitFor(
              "%s is started again in its place".formatted(source.name()),
              patient,
              "nothing needs to be done: another server takes over then"));
    }
    Set<String> missing = lossAccepted() || isBack() ? Set.of() : missing();
    if (!missing.isEmpty()) {
      String why = "%s may hold commits that nobody else has".formatted(String.join(", ", missing));
      return situation.at().isBefore(intent.deadline())
          ? unlessKilled(
              new Decision.WaitFor(
                  "one of them can be reached: " + why,
                  intent.deadline(),
                  "bring it back, or %s".formatted(source.name())),
              missing)
          : giveUp(why);
    }
    List<Known> receiving = others.stream().filter(MysqlFailover::receives).toList();
    return receiving.isEmpty()
        ? best().map(this::promote).orElseGet(this::nobody)
        : new Perform(
            MysqlSteps.stopReceiving(
                receiving, "nobody is to acknowledge what %s commits".formatted(source.name())));
  }

  private Decision nobody() {
    return unlessKilled(
        situation.waitFor(
            "one of the replicas of %s can be a source and has everything that the others received"
                .formatted(source.name()),
            "bring %s back, or mend the replicas; see their problems in status"
                    .formatted(source.name())
                + new Successor(situation, others).lastResort()));
  }

  private Optional<Known> best() {
    var successor = new Successor(situation, others);
    return lossAccepted()
        ? situation.known(demanded().orElseThrow().to()).filter(successor::isFit)
        : successor.best(demanded().map(Promotion::to).orElseGet(situation::wished));
  }

  private Decision promote(Known candidate) {
    GtidSet waiting = Successor.unapplied(candidate);
    if (!waiting.isEmpty()) {
      return new Decision.WaitFor(
          MysqlFailure.shortened(
              "%s has applied what it received; %s is left".formatted(candidate.name(), waiting)),
          situation.at().plus(LIMIT),
          "nothing needs to be done: it takes over then");
    }
    if (candidate.state().channel().isPresent()) {
      return new Perform(
          MysqlSteps.prepare(
              candidate,
              situation.semiSync(),
              "%s takes over from %s, and has everything that it acknowledged"
                  .formatted(candidate.name(), source.name())));
    }
    return new Successor(situation, others).takeOver(source.name(), candidate);
  }

  private static Decision abandon(MysqlSituation situation, String why) {
    return new Remember(situation.memory().withoutIntent(), "nobody takes over: %s".formatted(why));
  }
}
