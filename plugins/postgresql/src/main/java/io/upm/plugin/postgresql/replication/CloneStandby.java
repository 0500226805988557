package io.upm.plugin.postgresql.replication;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.metric.ReplicationWarnings;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Re-clones a unit from another server, with pg_basebackup or pg_rewind. Data that only this unit
 * had stays on its volume.
 */
public final class CloneStandby implements AgentAction<CloneStandby.Wanted> {

  static final Duration LONGEST = Duration.ofDays(7);

  private static final Duration ASKING = Duration.ofMinutes(1);

  private static final String HAS_FREE_SLOT =
      "SELECT count(*) < current_setting('max_replication_slots')::int FROM pg_replication_slots";
  private static final String USABLE_SLOT =
      "SELECT slot_name FROM pg_replication_slots WHERE slot_name = ? AND slot_type = 'physical'"
          + " AND NOT active AND wal_status IS DISTINCT FROM 'lost'";

  private final InstantSource clock;

  /** What happens to the unit's current data. */
  enum Former {
    KEEP,
    /** The data is deleted, because it holds nothing that the donor lacks. */
    DELETE,
    /** The data is rewound to where it diverged from the donor. If that fails, it is kept. */
    REWIND;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Parameters of the action. */
  public record Wanted(
      @JsonPropertyDescription("Name of the running unit of the same set whose data is copied.")
          @NotBlank
          String donor,
      @JsonPropertyDescription(DataExchange.OVERWRITE)
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String overwrite,
      @JsonPropertyDescription(
              "Host of the donor, if it is not a unit of the set. It must have the same"
                  + " users and passwords.")
          @Pattern(regexp = "[A-Za-z0-9._:-]+", message = "a DNS name or an address")
          @Nullable String host,
      @JsonPropertyDescription("Port of the donor, if it differs from the unit's.")
          @Pattern(regexp = "[1-9][0-9]{0,4}", message = "a port number")
          @Nullable String port,
      @JsonPropertyDescription(
              "What happens to the current data: keep (the default) moves it aside,"
                  + " delete deletes it once the copy is verified, and rewind tries pg_rewind"
                  + " first.")
          @Pattern(regexp = "keep|delete|rewind", message = "keep, delete or rewind")
          @Nullable String former,
      @JsonPropertyDescription(
              "Epoch of the PostgresReplication that requests the clone. The request is"
                  + " refused if the unit has seen a later epoch.")
          @Pattern(regexp = "[0-9]{1,18}", message = "a number")
          @Nullable String epoch) {}

  public CloneStandby(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>(
        ActionDescriptor.CLONE, Wanted.class, true, ActionDescriptor.Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Re-clones the unit from another one, with pg_basebackup or pg_rewind.";
  }

  @Override
  public void precheck(Wanted wanted, ActionContext given) {
    ActionContext context = DonorLogin.withAcceptedPasswords(given, donor(wanted, given));
    long bytes = check(wanted, context);
    if (!Former.REWIND.word().equals(wanted.former())) {
      PostgresLayout.of(context.instance()).exchange().checkRoom(bytes);
      copyOptions(wanted, context);
    }
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext given) {
    ActionContext context = DonorLogin.withAcceptedPasswords(given, donor(wanted, given));
    PostgresLayout layout = PostgresLayout.of(context.instance());
    layout.exchange().finish();
    long bytes = check(wanted, context);
    PostgresLogin donor = donor(wanted, context);
    Passfile.write(context.instance(), context.accounts());
    if (Former.REWIND.word().equals(wanted.former()) && !Files.exists(StandbyStart.torn(layout))) {
      try {
        return new Rewind(context, donor, upstream(wanted, context), clock).run();
      } catch (PluginException e) {
        String why = "the rewind failed: " + e.getMessage();
        context.log(why);
        ActionResult copied = replace(wanted, context, bytes);
        return new ActionResult(copied.message() + "; " + why, copied.values());
      }
    }
    return replace(wanted, context, bytes);
  }

  private ActionResult replace(Wanted wanted, ActionContext context, long bytes) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    List<String> options = copyOptions(wanted, context);
    ReadyWal ready = ReadyWal.of(context.instance());
    if (Files.exists(StandbyStart.torn(layout))) {
      FileWork.run("pg_wal can't be cleaned up", ready::forget);
    }
    context.progress(new ActionContext.Progress(0, bytes, "copying from " + wanted.donor()));
    ActionResult result =
        layout
            .exchange()
            .replace(
                DataExchange.REPLACED,
                bytes,
                clock,
                (made, _) -> copy(wanted, context, options, made));
    String aside = result.values().get("replaced");
    return FileWork.get(
        "the volume can't be cleaned up",
        () -> {
          Files.deleteIfExists(StandbyStart.torn(layout));
          if (aside == null || !Former.DELETE.word().equals(wanted.former())) {
            return result;
          }
          Path former = layout.data().resolveSibling(aside);
          if (ReadyWal.aside(context.instance()).contains(ready.within(former))) {
            return new ActionResult(
                result.message() + ", because it has WAL that is not archived yet",
                result.values());
          }
          Path signal = former.resolve(layout.data().getFileName()).resolve(StandbyStart.SIGNAL);
          if (wanted.epoch() != null && !Files.exists(signal)) {
            return new ActionResult(
                result.message() + ", because the server was promoted in the meantime",
                result.values());
          }
          Directories.delete(former);
          return new ActionResult("the unit was cloned from " + wanted.donor(), Map.of());
        });
  }

  /**
   * Checks that the clone is allowed and that the donor is suitable. Returns the size of the
   * donor's databases in bytes.
   */
  private static long check(Wanted wanted, ActionContext context) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    layout.exchange().checkOverwrite(wanted.overwrite());
    if (wanted.epoch() != null
        && StandbyStart.epoch(layout.data()) > Long.parseLong(wanted.epoch())) {
      throw PluginException.user(
          ("epoch %s is outdated, so the clone is refused: the unit's data may be"
                  + " needed by now")
              .formatted(wanted.epoch()));
    }
    try (var session = PostgresSession.open(donor(wanted, context), ASKING)) {
      // The donor may have restarted with an empty volume since the topology requested the clone.
      if (wanted.epoch() != null && session.inRecovery()) {
        throw PluginException.retryable(wanted.donor() + " is no longer the primary", null);
      }
      int series = Integer.parseInt(session.value("SHOW server_version_num")) / 10_000;
      if (series != PostgresEngine.major(context.instance())) {
        throw PluginException.user(
            new Problem(
                    "spec.parameters.donor",
                    wanted.donor(),
                    "a server with the unit's major version; this one runs " + series)
                .sentence());
      }
      return Long.parseLong(session.value("SELECT sum(pg_database_size(oid)) FROM pg_database"));
    } catch (SQLException e) {
      throw unanswered(wanted, e);
    }
  }

  private static PluginException unanswered(Wanted wanted, SQLException failure) {
    return PluginException.retryable(
        "%s can't be queried: %s".formatted(wanted.donor(), PostgresFailure.sentence(failure)),
        failure);
  }

  /**
   * Returns the options that pg_basebackup needs for this donor. It uses a temporary replication
   * slot if one is free, and otherwise the unit's own slot, or none.
   *
   * @throws PluginException of kind USER if a tablespace prevents the copy
   */
  private static List<String> copyOptions(Wanted wanted, ActionContext context) {
    try (var session = PostgresSession.open(donor(wanted, context), ASKING)) {
      for (Map<String, String> tablespace : session.rows(ReplicationWarnings.TABLESPACES)) {
        checkTablespace(wanted, tablespace);
      }
      if (session.value(HAS_FREE_SLOT).equals("t")) {
        return List.of();
      }
      String own = PostgresSteps.slot(context.instance().identity().unit());
      return isOfSameSet(wanted) && !session.rows(USABLE_SLOT, own).isEmpty()
          ? List.of("--slot=" + own)
          : List.of("--no-slot");
    } catch (SQLException e) {
      throw unanswered(wanted, e);
    }
  }

  /**
   * Refuses a tablespace whose directory is in use here: pg_basebackup writes it to the same path
   * as on the donor.
   */
  private static void checkTablespace(Wanted wanted, Map<String, String> tablespace) {
    String location = tablespace.getOrDefault("location", "");
    String[] files = Path.of(location).toFile().list();
    if (files != null && files.length > 0) {
      throw PluginException.user(
          ("%1$s has tablespace %2$s in %3$s, which is in use on this unit too, so it can't be copied."
                  + " On the primary, move its tables to pg_default, then run DROP TABLESPACE %2$s")
              .formatted(
                  wanted.donor(),
                  Quoted.identifier(tablespace.getOrDefault("name", "")),
                  location));
    }
  }

  /**
   * Another set may have a unit of the same name, whose slot and application name this unit must
   * not use.
   */
  private static boolean isOfSameSet(Wanted wanted) {
    return wanted.epoch() != null || wanted.host() == null;
  }

  /**
   * Returns the {@code primary_conninfo} of the clone. The clone acknowledges commits from the
   * start. Otherwise a commit with many subtransactions that waits for it would keep it from ever
   * accepting connections. A failover doesn't rely on the clone until it has caught up.
   */
  private static String upstream(Wanted wanted, ActionContext context) {
    String name = PostgresSteps.slot(context.instance().identity().unit());
    return streaming(context, donor(wanted, context))
        + (isOfSameSet(wanted) ? " application_name=" + name : "");
  }

  private static PostgresLogin donor(Wanted wanted, ActionContext context) {
    Instance instance = context.instance();
    List<Peer> others =
        instance.peers().stream()
            .filter(peer -> !peer.unit().equals(instance.identity().unit()))
            .toList();
    String host =
        Optional.ofNullable(wanted.host())
            .or(() ->
                others.stream()
                    .filter(peer -> peer.unit().equals(wanted.donor()))
                    .map(Peer::host)
                    .findFirst())
            .orElseThrow(() ->
                PluginException.user(
                    new Problem(
                            "spec.parameters.donor",
                            wanted.donor(),
                            "another unit of the set: "
                                + others.stream().map(Peer::unit).collect(Collectors.joining(", ")))
                        .sentence()));
    PostgresLogin own = PostgresLogin.administrator(instance, context.accounts());
    return new PostgresLogin(
        host,
        wanted.port() == null ? own.port() : Integer.parseInt(wanted.port()),
        own.user(),
        own.password());
  }

  /** Returns the connection string for streaming the donor's WAL. */
  static String streaming(ActionContext context, PostgresLogin donor) {
    String user = context.instance().user(PostgresEngine.REPLICATION);
    return new PostgresLogin(
                donor.host(), donor.port(), user, PostgresLogin.password(context.accounts(), user))
            .conninfo(PostgresLayout.of(context.instance()).passfile())
        + Rewind.BOUNDS;
  }

  private static ActionResult copy(
      Wanted wanted, ActionContext context, List<String> options, Path made) throws IOException {
    PostgresLogin donor = donor(wanted, context);
    PostgresPrograms programs = PostgresPrograms.of(context.instance());
    var arguments =
        new ArrayList<>(
            List.of(
                "--dbname=" + streaming(context, donor),
                "--pgdata=" + made,
                "--checkpoint=fast",
                "--no-password",
                "--no-sync"));
    arguments.addAll(options);
    programs.run(context.processes(), "pg_basebackup", arguments, "", LONGEST);
    programs.run(
        context.processes(), "pg_verifybackup", List.of("--quiet", made.toString()), "", LONGEST);
    Files.delete(made.resolve("backup_manifest"));
    if (PostgresEngine.replicates(context.instance().mode()) || StandbyStart.epoch(made) > 0) {
      StandbyStart.copied(made, upstream(wanted, context));
    }
    return new ActionResult("the unit was cloned from " + donor.host(), Map.of());
  }
}
