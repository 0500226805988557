package io.upm.plugin.postgresql.replication;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.DirectoryProgress;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.VerifiedConninfo;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.metric.ReplicationWarnings;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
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
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Re-clones a unit from another server, with pg_basebackup or pg_rewind. Data that only this unit
 * had stays on its volume.
 */
public final class CloneStandby implements AgentAction<CloneStandby.Parameters> {

  static final Duration COPY_TIMEOUT = Duration.ofDays(7);

  private static final Duration STALL_TIMEOUT = Duration.ofHours(1);
  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);

  private static final String HAS_FREE_SLOT =
      "SELECT count(*) < current_setting('max_replication_slots')::int FROM pg_replication_slots";
  private static final String USABLE_SLOT =
      "SELECT slot_name FROM pg_replication_slots WHERE slot_name = ? AND slot_type = 'physical'"
          + " AND NOT active AND wal_status IS DISTINCT FROM 'lost'";

  private final InstantSource clock;

  /** What happens to the unit's current data. */
  enum OldDataPolicy {
    KEEP,
    /** The data is deleted, because it holds nothing that the donor lacks. */
    DELETE,
    /** The data is rewound to where it diverged from the donor. If that fails, it is kept. */
    REWIND;

    String parameterValue() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Parameters of the action. */
  public record Parameters(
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
          @FormField(advanced = true)
          @Nullable String host,
      @JsonPropertyDescription("Port of the donor, if it differs from the unit's.")
          @Pattern(regexp = "[1-9][0-9]{0,4}", message = "a port number")
          @FormField(advanced = true)
          @Nullable String port,
      @JsonPropertyDescription(
              "What happens to the current data: keep (the default) moves it aside,"
                  + " delete deletes it once the copy is verified, and rewind tries pg_rewind"
                  + " first.")
          @Pattern(regexp = "keep|delete|rewind", message = "keep, delete or rewind")
          @FormField(advanced = true)
          @Nullable String former,
      @JsonPropertyDescription(
              "Epoch of the PostgresReplication that requests the clone. The request is"
                  + " refused if the unit has seen a later epoch.")
          @Pattern(regexp = "[0-9]{1,18}", message = "a number")
          @FormField(hidden = true)
          @Nullable String epoch) {}

  public CloneStandby(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        ActionDescriptor.CLONE, Parameters.class, true, ActionDescriptor.Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Re-clones the unit from another one, with pg_basebackup or pg_rewind.";
  }

  @Override
  public void precheck(Parameters parameters, ActionContext originalContext) {
    ActionContext context =
        DonorLogin.withAcceptedPasswords(originalContext, donorLogin(parameters, originalContext));
    long bytes = checkDonor(parameters, context);
    if (!OldDataPolicy.REWIND.parameterValue().equals(parameters.former())) {
      if (!mustDiscardFirst(parameters, context.instance(), bytes)) {
        PostgresLayout.of(context.instance()).exchange().checkRoom(bytes);
      }
      baseBackupOptions(parameters, context);
    }
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext originalContext) {
    ActionContext context =
        DonorLogin.withAcceptedPasswords(originalContext, donorLogin(parameters, originalContext));
    PostgresLayout layout = PostgresLayout.of(context.instance());
    layout.exchange().finish();
    long bytes = checkDonor(parameters, context);
    PostgresLogin donor = donorLogin(parameters, context);
    Passfile.write(context.instance(), context.accounts());
    if (OldDataPolicy.REWIND.parameterValue().equals(parameters.former())
        && !Files.exists(StandbyStart.rewindMarker(layout))) {
      try {
        return new Rewind(context, donor, primaryConninfo(parameters, context), clock).run();
      } catch (PluginException e) {
        String reason = "the rewind failed: " + e.getMessage();
        context.log(reason);
        ActionResult copied = replaceData(parameters, context, bytes);
        return new ActionResult(copied.message() + "; " + reason, copied.values());
      }
    }
    return replaceData(parameters, context, bytes);
  }

  /**
   * Data that would be deleted after the clone is deleted before it, if there is no space for both.
   */
  private static boolean mustDiscardFirst(Parameters parameters, Instance instance, long bytes) {
    PostgresLayout layout = PostgresLayout.of(instance);
    return OldDataPolicy.DELETE.parameterValue().equals(parameters.former())
        && parameters.epoch() != null
        && Files.exists(layout.data().resolve(StandbyStart.STANDBY_SIGNAL))
        && (!ArchiveSettings.of(instance).isEnabled() || ReadyWal.of(instance).names().isEmpty())
        && layout.exchange().fitsOnlyInsteadOfData(bytes);
  }

  private ActionResult replaceData(Parameters parameters, ActionContext context, long bytes) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    List<String> options = baseBackupOptions(parameters, context);
    ReadyWal ready = ReadyWal.of(context.instance());
    if (Files.exists(StandbyStart.rewindMarker(layout))) {
      FileWork.run("pg_wal can't be cleaned up", ready::clearReadyMarks);
    }
    if (mustDiscardFirst(parameters, context.instance(), bytes)) {
      context.log("The volume has no space for two copies, so the outdated data is deleted first.");
      layout.exchange().discardData();
    }
    LongConsumer progress =
        copied ->
            context.progress(
                new ActionContext.Progress(
                    Math.min(copied, bytes), bytes, "copying from " + parameters.donor()));
    progress.accept(0);
    ActionResult result =
        layout
            .exchange()
            .replace(
                DataExchange.REPLACED,
                bytes,
                clock,
                (newData, _) -> runBaseBackup(parameters, context, options, newData, progress));
    String movedAside = result.values().get("replaced");
    return FileWork.get(
        "the volume can't be cleaned up",
        () -> {
          Files.deleteIfExists(StandbyStart.rewindMarker(layout));
          if (movedAside == null
              || !OldDataPolicy.DELETE.parameterValue().equals(parameters.former())) {
            return result;
          }
          Path former = layout.data().resolveSibling(movedAside);
          if (ReadyWal.pendingInReplacedData(context.instance())
              .contains(ready.movedInto(former))) {
            return new ActionResult(
                result.message() + ", because it has WAL that is not archived yet",
                result.values());
          }
          Path signal =
              former.resolve(layout.data().getFileName()).resolve(StandbyStart.STANDBY_SIGNAL);
          if (parameters.epoch() != null && !Files.exists(signal)) {
            return new ActionResult(
                result.message() + ", because the server was promoted in the meantime",
                result.values());
          }
          Directories.delete(former);
          return new ActionResult("the unit was cloned from " + parameters.donor(), Map.of());
        });
  }

  /**
   * Checks that the clone is allowed and that the donor is suitable. Returns the size of the
   * donor's databases in bytes.
   */
  private static long checkDonor(Parameters parameters, ActionContext context) {
    PostgresLayout layout = PostgresLayout.of(context.instance());
    layout.exchange().checkOverwrite(parameters.overwrite());
    if (parameters.epoch() != null
        && StandbyStart.epoch(layout.data()) > Long.parseLong(parameters.epoch())) {
      throw PluginException.user(
          ("epoch %s is outdated, so the clone is refused: the unit's data may be"
                  + " needed by now")
              .formatted(parameters.epoch()));
    }
    try (var session = PostgresSession.open(donorLogin(parameters, context), QUERY_TIMEOUT)) {
      // The donor may have restarted with an empty volume since the topology requested the clone.
      if (parameters.epoch() != null && session.inRecovery()) {
        throw PluginException.retryable(parameters.donor() + " is no longer the primary", null);
      }
      int majorVersion = Integer.parseInt(session.value("SHOW server_version_num")) / 10_000;
      if (majorVersion != PostgresEngine.majorVersion(context.instance())) {
        throw PluginException.user(
            new Problem(
                    "spec.parameters.donor",
                    parameters.donor(),
                    "a server with the unit's major version; this one runs " + majorVersion)
                .sentence());
      }
      return Long.parseLong(session.value("SELECT sum(pg_database_size(oid)) FROM pg_database"));
    } catch (SQLException e) {
      throw donorQueryFailed(parameters, e);
    }
  }

  private static PluginException donorQueryFailed(Parameters parameters, SQLException failure) {
    return PluginException.retryable(
        "%s can't be queried: %s".formatted(parameters.donor(), PostgresFailure.message(failure)),
        failure);
  }

  /**
   * Returns the options that pg_basebackup needs for this donor. It uses a temporary replication
   * slot if one is free, and otherwise the unit's own slot, or none.
   *
   * @throws PluginException of kind USER if a tablespace prevents the copy
   */
  private static List<String> baseBackupOptions(Parameters parameters, ActionContext context) {
    try (var session = PostgresSession.open(donorLogin(parameters, context), QUERY_TIMEOUT)) {
      for (Map<String, String> tablespace : session.rows(ReplicationWarnings.TABLESPACES)) {
        checkTablespace(parameters, tablespace);
      }
      if (session.value(HAS_FREE_SLOT).equals("t")) {
        return List.of();
      }
      String own = PostgresSteps.slotName(context.instance().identity().unit());
      return isDonorInSameSet(parameters) && !session.rows(USABLE_SLOT, own).isEmpty()
          ? List.of("--slot=" + own)
          : List.of("--no-slot");
    } catch (SQLException e) {
      throw donorQueryFailed(parameters, e);
    }
  }

  /**
   * Refuses a tablespace whose directory is in use here: pg_basebackup writes it to the same path
   * as on the donor.
   */
  private static void checkTablespace(Parameters parameters, Map<String, String> tablespace) {
    String location = tablespace.getOrDefault("location", "");
    String[] files = Path.of(location).toFile().list();
    if (files != null && files.length > 0) {
      throw PluginException.user(
          ("%1$s has tablespace %2$s in %3$s, which is in use on this unit too, so it can't be copied."
                  + " On the primary, move its tables to pg_default, then run DROP TABLESPACE %2$s")
              .formatted(
                  parameters.donor(),
                  Quoted.identifier(tablespace.getOrDefault("name", "")),
                  location));
    }
  }

  /**
   * Another set may have a unit of the same name, whose slot and application name this unit must
   * not use.
   */
  private static boolean isDonorInSameSet(Parameters parameters) {
    return parameters.epoch() != null || parameters.host() == null;
  }

  /**
   * Returns the {@code primary_conninfo} of the clone. The clone acknowledges commits from the
   * start. Otherwise a commit with many subtransactions that waits for it would keep it from ever
   * accepting connections. A failover doesn't rely on the clone until it has caught up.
   */
  private static String primaryConninfo(Parameters parameters, ActionContext context) {
    String name = PostgresSteps.slotName(context.instance().identity().unit());
    return replicationConninfo(context, donorLogin(parameters, context))
        + (isDonorInSameSet(parameters) ? " application_name=" + name : "");
  }

  private static PostgresLogin donorLogin(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    List<Peer> others =
        instance.peers().stream()
            .filter(peer -> !peer.unit().equals(instance.identity().unit()))
            .toList();
    String host =
        Optional.ofNullable(parameters.host())
            .or(() ->
                others.stream()
                    .filter(peer -> peer.unit().equals(parameters.donor()))
                    .map(Peer::host)
                    .findFirst())
            .orElseThrow(() ->
                PluginException.user(
                    new Problem(
                            "spec.parameters.donor",
                            parameters.donor(),
                            "another unit of the set: "
                                + others.stream().map(Peer::unit).collect(Collectors.joining(", ")))
                        .sentence()));
    PostgresLogin own = PostgresLogin.administrator(instance, context.accounts());
    // Another set has another CA.
    boolean isPeer =
        others.stream()
            .anyMatch(peer ->
                peer.host().equals(host)
                    || (isDonorInSameSet(parameters) && peer.unit().equals(parameters.donor())));
    return new PostgresLogin(
            host,
            parameters.port() == null ? own.port() : Integer.parseInt(parameters.port()),
            own.user(),
            own.password())
        .verifiedWith(isPeer ? PeerVerification.peerCas(instance) : ReportedCas.NONE);
  }

  /** Returns the connection string for streaming the donor's WAL. */
  static String replicationConninfo(ActionContext context, PostgresLogin donor) {
    String user = context.instance().user(PostgresEngine.REPLICATION);
    return new PostgresLogin(
                donor.host(), donor.port(), user, PostgresLogin.password(context.accounts(), user))
            .conninfo(PostgresLayout.of(context.instance()).passfile())
        + Rewind.CONNECTION_TIMEOUTS
        + VerifiedConninfo.options(donor, context.instance());
  }

  private static ActionResult runBaseBackup(
      Parameters parameters,
      ActionContext context,
      List<String> options,
      Path newData,
      LongConsumer progress)
      throws IOException {
    PostgresLogin donor = donorLogin(parameters, context);
    PostgresPrograms programs = PostgresPrograms.of(context.instance());
    var arguments =
        new ArrayList<>(
            List.of(
                "--dbname=" + replicationConninfo(context, donor),
                "--pgdata=" + newData,
                "--checkpoint=fast",
                "--no-password",
                "--no-sync"));
    arguments.addAll(options);
    new DirectoryProgress(newData, STALL_TIMEOUT)
        .run(
            "the clone",
            () -> programs.run(context.processes(), "pg_basebackup", arguments, "", COPY_TIMEOUT),
            progress);
    programs.run(
        context.processes(),
        "pg_verifybackup",
        List.of("--quiet", newData.toString()),
        "",
        COPY_TIMEOUT);
    Files.delete(newData.resolve("backup_manifest"));
    if (PostgresEngine.isReplicated(context.instance().mode()) || StandbyStart.epoch(newData) > 0) {
      StandbyStart.markCloned(newData, primaryConninfo(parameters, context));
    }
    return new ActionResult("the unit was cloned from " + donor.host(), Map.of());
  }
}
