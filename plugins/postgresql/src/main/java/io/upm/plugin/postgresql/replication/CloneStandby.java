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
import io.upm.plugin.postgresql.engine.StandbyStart;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gives a unit the data of another server. What only the unit had stays on its volume. */
public final class CloneStandby implements AgentAction<CloneStandby.Wanted> {

  static final Duration LONGEST = Duration.ofDays(7);

  private static final Duration ASKING = Duration.ofMinutes(1);

  private final InstantSource clock;

  /** What becomes of the unit's present data. */
  enum Former {
    KEEP,
    /** They hold nothing that the donor lacks. */
    DELETE,
    /** They are turned back to where they left the donor's; if that fails, they are kept. */
    REWIND;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Parameters of the action. */
  public record Wanted(
      @JsonPropertyDescription("Name of the unit of the same set whose data are copied; it runs.")
          @NotBlank
          String donor,
      @JsonPropertyDescription(DataExchange.OVERWRITE)
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String overwrite,
      @JsonPropertyDescription(
              "Where the donor is, if it is no unit of the set; it has the same users and passwords.")
          @Pattern(regexp = "[A-Za-z0-9._:-]+", message = "a DNS name or an address")
          @Nullable String host,
      @JsonPropertyDescription("The donor's port, if it is not the unit's own.")
          @Pattern(regexp = "[1-9][0-9]{0,4}", message = "a port's number")
          @Nullable String port,
      @JsonPropertyDescription(
              "keep, the default, moves the present data aside; delete deletes them once the copy is checked; rewind tries pg_rewind first.")
          @Pattern(regexp = "keep|delete|rewind", message = "keep, delete or rewind")
          @Nullable String former,
      @JsonPropertyDescription(
              "Epoch of the PostgresReplication that asks for it; refused if the unit has seen a later one.")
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
    return "Gives the unit the data of another one, by pg_basebackup or pg_rewind.";
  }

  @Override
  public void precheck(Wanted wanted, ActionContext context) {
    long bytes = check(wanted, context);
    if (!Former.REWIND.word().equals(wanted.former())) {
      PostgresLayout.of(context.instance()).exchange().checkRoom(bytes);
    }
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    layout.exchange().finish();
    long bytes = check(wanted, context);
    PostgresLogin donor = donor(wanted, context);
    Passfile.write(context.instance(), context.accounts());
    if (Former.REWIND.word().equals(wanted.former()) && !Files.exists(StandbyStart.torn(layout))) {
      try {
        return new Rewind(context, donor, clock).run();
      } catch (PluginException e) {
        String why = "it can't be rewound: " + e.getMessage();
        context.log(why);
        ActionResult copied = replace(wanted, context, bytes);
        return new ActionResult(copied.message() + "; " + why, copied.values());
      }
    }
    return replace(wanted, context, bytes);
  }

  private ActionResult replace(Wanted wanted, ActionContext context, long bytes) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    PostgresLogin donor = donor(wanted, context);
    ReadyWal ready = ReadyWal.of(context.instance());
    if (Files.exists(StandbyStart.torn(layout))) {
      FileWork.run("pg_wal can't be tidied", ready::forget);
    }
    context.progress(new ActionContext.Progress(0, bytes, "copies " + wanted.donor()));
    ActionResult result =
        layout
            .exchange()
            .replace(DataExchange.REPLACED, bytes, clock, (made, _) -> copy(context, donor, made));
    String aside = result.values().get("replaced");
    return FileWork.get(
        "the volume can't be tidied",
        () -> {
          Files.deleteIfExists(StandbyStart.torn(layout));
          if (aside == null || !Former.DELETE.word().equals(wanted.former())) {
            return result;
          }
          Path former = layout.data().resolveSibling(aside);
          if (ReadyWal.aside(context.instance()).contains(ready.within(former))) {
            return new ActionResult(
                result.message() + ", as they have WAL that is not archived yet", result.values());
          }
          Path signal = former.resolve(layout.data().getFileName()).resolve(StandbyStart.SIGNAL);
          if (wanted.epoch() != null && !Files.exists(signal)) {
            return new ActionResult(
                result.message() + ", as it was promoted meanwhile", result.values());
          }
          Directories.delete(former);
          return new ActionResult("it has the data of " + wanted.donor(), Map.of());
        });
  }

  /** Returns how many bytes the donor has. */
  private static long check(Wanted wanted, ActionContext context) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    layout.exchange().checkOverwrite(wanted.overwrite());
    if (wanted.epoch() != null
        && StandbyStart.epoch(layout.data()) > Long.parseLong(wanted.epoch())) {
      throw PluginException.user(
          "epoch %s is over: the unit's data may count by now".formatted(wanted.epoch()));
    }
    try (var session = PostgresSession.open(donor(wanted, context), ASKING)) {
      // It may have come back with an empty volume since the topology asked for this.
      if (wanted.epoch() != null && session.inRecovery()) {
        throw PluginException.retryable(wanted.donor() + " is not the primary any more", null);
      }
      int series = Integer.parseInt(session.value("SHOW server_version_num")) / 10_000;
      if (series != PostgresEngine.major(context.instance())) {
        throw PluginException.user(
            new Problem(
                    "spec.parameters.donor",
                    wanted.donor(),
                    "a server of the unit's series; it runs " + series)
                .sentence());
      }
      return Long.parseLong(session.value("SELECT sum(pg_database_size(oid)) FROM pg_database"));
    } catch (SQLException e) {
      throw PluginException.retryable(
          "%s can't be asked: %s".formatted(wanted.donor(), PostgresFailure.sentence(e)), e);
    }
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

  /** The connection string by which the donor's WAL is read. */
  static String streaming(ActionContext context, PostgresLogin donor) {
    String user = context.instance().user(PostgresEngine.REPLICATION);
    return new PostgresLogin(
                donor.host(), donor.port(), user, PostgresLogin.password(context.accounts(), user))
            .conninfo(PostgresLayout.of(context.instance()).passfile())
        + Rewind.BOUNDS;
  }

  private static ActionResult copy(ActionContext context, PostgresLogin donor, Path made)
      throws IOException {
    PostgresPrograms programs = PostgresPrograms.of(context.instance());
    programs.run(
        context.processes(),
        "pg_basebackup",
        List.of(
            "--dbname=" + streaming(context, donor),
            "--pgdata=" + made,
            "--checkpoint=fast",
            "--no-password",
            "--no-sync"),
        "",
        LONGEST);
    programs.run(
        context.processes(), "pg_verifybackup", List.of("--quiet", made.toString()), "", LONGEST);
    Files.delete(made.resolve("backup_manifest"));
    if (PostgresEngine.replicates(context.instance().mode()) || StandbyStart.epoch(made) > 0) {
      StandbyStart.copied(made, streaming(context, donor));
    }
    return new ActionResult("it has the data of " + donor.host(), Map.of());
  }
}
