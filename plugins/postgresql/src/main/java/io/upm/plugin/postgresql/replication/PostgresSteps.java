package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Perform;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Makes what {@link PostgresAct} and the agents' actions do, at one epoch. Pure. */
record PostgresSteps(PostgresReplicationSpec spec, long epoch) {

  static final ServerIdentity<PostgresState> IDENTITY =
      new ServerIdentity<>("life", PostgresState::life, "it was restarted");

  /** Equal only if two names of the spec lead to one server. */
  static final ServerIdentity<PostgresState> PROCESS =
      new ServerIdentity<>(
          "process", state -> state.life() + "/" + state.process(), "it was restarted");

  static final String FENCE = "stop-receiving";
  static final String PROMOTE = "promote";
  static final String FOLLOW = "follow";
  static final String AWAIT = "await-standbys";
  static final String VOUCH = "count-as-witness";
  static final String CLOSE = "close";
  static final String SLOTS = "keep-slots";
  static final String UNBLOCK = "unblock-replay";

  static final String EPOCH = "epoch";
  static final String NAMES = "names";
  static final String AWAITED = "awaited";
  static final String TIMELINE = "timeline";
  static final String UPSTREAM = "upstream";
  static final String DROP = "drop";

  private static final int LONGEST_NAME = 50;

  /** A server's slot on the others, and its application name. */
  static String slot(String server) {
    String plain = server.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    return plain.length() <= LONGEST_NAME && plain.replace('_', '-').equals(server)
        ? "upm_" + plain
        : "upm_%.50s_%08x".formatted(plain, server.hashCode());
  }

  /** Without the password, which the server would log: that is in its password file. */
  String upstream(String server, Participant primary) {
    // A primary that shuts down waits for a standby that hangs until that time is over.
    return "host=%s port=%d user=%s dbname=postgres application_name=%s options=--wal_sender_timeout=10s"
        .formatted(
            primary.host(),
            primary.port(),
            Quoted.connection(spec.secret().replication()),
            slot(server));
  }

  Decision fence(List<Seen> servers, String reason) {
    return step(FENCE, servers.getFirst(), Map.of(NAMES, Respondent.names(servers, ",")), reason);
  }

  Decision promote(Seen server, int timeline, String awaited, List<Seen> followers) {
    var arguments =
        Map.of(
            TIMELINE,
            Integer.toString(timeline),
            AWAITED,
            awaited,
            NAMES,
            Respondent.names(followers, ","));
    return step(PROMOTE, server, arguments, "it is to take the writes, on timeline " + timeline);
  }

  Decision follow(Seen server, String primary) {
    return step(FOLLOW, server, Map.of(UPSTREAM, primary), "it is to receive from " + primary);
  }

  Decision await(Seen primary, String setting) {
    return step(
        AWAIT,
        primary,
        Map.of(AWAITED, setting),
        "its commits are to wait for " + (setting.isEmpty() ? "no standby" : setting));
  }

  Decision vouch(Seen server) {
    return step(VOUCH, server, Map.of(), "it has caught up with the primary");
  }

  Decision unblock(Seen server) {
    return step(
        UNBLOCK, server, Map.of(), "writes wait for its replay, which a query or a pause blocks");
  }

  Decision close(Seen server) {
    return step(CLOSE, server, Map.of(), "it takes writes, and is not the primary");
  }

  /**
   * @param kept slots that are to be there, each with the position before which it needs nothing
   */
  Decision slots(Seen server, Map<String, Long> kept, List<String> dropped) {
    var arguments =
        new HashMap<>(
            Map.of(NAMES, String.join(",", kept.keySet()), DROP, String.join(",", dropped)));
    kept.forEach((slot, position) -> arguments.put(slot, WalTrail.lsn(position)));
    return step(
        SLOTS, server, arguments, "it is to keep the WAL that the others need, and no more");
  }

  /**
   * @param lower whether it takes smaller settings of its configuration on the way
   */
  Call restart(Seen server, boolean lower, String reason) {
    return new Call(
        server.name(),
        RestartAsStandby.NAME,
        Map.of("lower", Boolean.toString(lower)),
        "restart-" + server.state().life(),
        reason);
  }

  /**
   * @param occasion it is done once for each
   */
  Call refill(
      String server, String occasion, Seen primary, CloneStandby.Former former, String reason) {
    var parameters =
        Map.of(
            ActionDescriptor.DONOR,
            primary.name(),
            ActionDescriptor.OVERWRITE,
            "true",
            "host",
            primary.member().host(),
            "port",
            Integer.toString(primary.member().port()),
            "former",
            former.word(),
            EPOCH,
            Long.toString(epoch));
    return new Call(
        server, ActionDescriptor.CLONE, parameters, former.word() + "-" + occasion, reason);
  }

  private Decision step(String kind, Seen server, Map<String, String> arguments, String reason) {
    var all = new HashMap<>(arguments);
    all.put(EPOCH, Long.toString(epoch));
    return new Perform(IDENTITY.step(kind, server, all, reason));
  }
}
