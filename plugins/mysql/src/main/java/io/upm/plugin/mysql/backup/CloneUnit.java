package io.upm.plugin.mysql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.DirectoryProgress;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.client.GtidParameter;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.plugin.mysql.clone.CloneDonor;
import io.upm.plugin.mysql.clone.CloneQuorum;
import io.upm.plugin.mysql.clone.CloneRules;
import io.upm.plugin.mysql.engine.AccountScript;
import io.upm.plugin.mysql.engine.DataDirectoryInitializer;
import io.upm.plugin.mysql.engine.DataReplacement;
import io.upm.plugin.mysql.engine.DataVersion;
import io.upm.plugin.mysql.engine.InstalledServer;
import io.upm.plugin.mysql.engine.LoggedTransactions;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Re-clones a unit from another running unit of its set. One private server fetches the donor's
 * data over the network, and a second one recovers it. The clone then replaces the current data, as
 * a restore does. It shares the set's history, so the set may have other units.
 */
public final class CloneUnit implements AgentAction<CloneUnit.Parameters> {
  public static final String NAME = MysqlActions.CLONE;
  private static final Duration STALL_TIMEOUT = Duration.ofHours(1);

  private final InstantSource clock;

  /** The precheck decides this, because only a running server can show its transactions. */
  private boolean discardsFirst;

  /**
   * The action's parameters.
   *
   * @param donor the name of the unit to clone
   * @param overwrite whether existing data may be replaced
   * @param holds the transactions that the clone must have
   * @param diverged whether the old data is disposable, so that it is kept only until the next such
   *     clone
   * @param converted whether the old data is too new for the server. The clone must then have all
   *     transactions in the unit's binary logs
   */
  public record Parameters(
      @JsonPropertyDescription("Name of the running unit in the same set to clone from.") @NotBlank
          String donor,
      @JsonPropertyDescription(DataExchange.OVERWRITE)
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String overwrite,
      @JsonPropertyDescription(
              "Set to true if the unit's own transactions are disposable. Its old data is"
                  + " then kept only until the next such clone.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @FormField(hidden = true)
          @Nullable String diverged,
      @JsonPropertyDescription(
              "GTID set that the donor must have executed. If it hasn't, nothing is replaced.")
          @FormField(hidden = true)
          @Nullable String holds,
      @JsonPropertyDescription(
              "Set to true if the unit's data is too new for its version. Nothing is replaced"
                  + " unless the donor has all of the unit's transactions.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @FormField(hidden = true)
          @Nullable String converted) {
    private GtidSet requiredGtids() {
      return GtidParameter.of("holds", holds).orElse(GtidSet.EMPTY);
    }

    private boolean isConverted() {
      return "true".equals(converted);
    }

    private boolean isDiverged() {
      return "true".equals(diverged);
    }
  }

  public CloneUnit(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns what the user can do if the donor's commits wait for the unit that is to be cloned. */
  public static String quorumAdvice() {
    return CloneQuorum.ASYNC_ADVICE;
  }

  /** Returns what the user can do if {@link #isCompatible} returns false. */
  public static String versionAdvice() {
    return CloneRules.VERSIONS;
  }

  /**
   * Whether a server can be cloned from one of another version.
   *
   * @param donor the version that the donor reports
   * @param recipient the version that the recipient reports
   */
  public static boolean isCompatible(String donor, String recipient) {
    Optional<EngineVersion> from = EngineVersion.tryParse(donor);
    Optional<EngineVersion> to = EngineVersion.tryParse(recipient);
    return from.isEmpty() || to.isEmpty() || CloneRules.isCompatible(from.get(), to.get());
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Replaces the unit's data with a clone of another unit. upm rebuild calls it.";
  }

  @Override
  public void precheck(Parameters parameters, ActionContext context) {
    DataExchange exchange = MysqlDataLayout.of(context.instance()).exchange();
    exchange.checkOverwrite(parameters.overwrite());
    parameters.requiredGtids();
    if (parameters.isConverted()) {
      requireConvertedData(context);
    }
    long bytes = CloneDonor.find(parameters.donor(), context).bytes();
    deletePreviouslyDiverged(parameters, context);
    discardsFirst =
        parameters.isDiverged()
            && exchange.fitsOnlyInsteadOfData(bytes)
            && (parameters.isConverted() || isOnlyOutdated(parameters, context));
    if (!discardsFirst) {
      exchange.checkRoom(bytes);
    }
    // Only the topology passes these, and it has its own rules for the quorum.
    if (parameters.holds() == null && !parameters.isConverted()) {
      CloneQuorum.requireOtherReplicas(context);
    }
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return MysqlDataLayout.of(context.instance())
        .exchange()
        .resume(NAME, parameters.overwrite())
        .orElseGet(() -> replace(parameters, context));
  }

  private ActionResult replace(Parameters parameters, ActionContext context) {
    GtidSet required = parameters.requiredGtids();
    CloneDonor donor = CloneDonor.find(parameters.donor(), context);
    long bytes = donor.bytes();
    if (parameters.isConverted()) {
      requireLoggedTransactionsOn(donor, context);
    }
    deletePreviouslyDiverged(parameters, context);
    if (discardsFirst) {
      context.log("The volume has no space for two copies, so the outdated data is deleted first.");
      MysqlDataLayout.of(context.instance()).exchange().discardData();
    }
    return DataReplacement.run(
        MysqlDataLayout.of(context.instance()),
        parameters.isDiverged() ? DataReplacement.DIVERGED : DataExchange.REPLACED,
        bytes,
        clock,
        (newData, staging) -> {
          fetch(donor, bytes, newData, staging, context);
          context.progress(new Progress(bytes, bytes, "recovering the copy"));
          GtidSet executed = prepareClone(newData, staging, context);
          requireTransactions(donor, required, executed);
          context.progress(new Progress(bytes, bytes, "replacing the data"));
          return new ActionResult(
              "the data of unit %s was cloned".formatted(donor.unit()),
              Map.of(ArchivedBackup.GTID_SET, executed.toString()));
        });
  }

  /** The user may have returned to the later version since the topology asked for the clone. */
  private static void requireConvertedData(ActionContext context) {
    if (!new DataVersion(new InstalledServer(context.processes())).isTooNew(context.instance())) {
      throw PluginException.user("the server can open the unit's data, so nothing was replaced");
    }
  }

  /** A server's executed set only grows, so a later clone has these transactions too. */
  private static void requireLoggedTransactionsOn(CloneDonor donor, ActionContext context) {
    GtidSet logged = LoggedTransactions.of(MysqlDataLayout.of(context.instance()));
    try (MysqlSession session =
        SuperuserAccounts.openForReading(donor.administrator(), LocalMysql.TIMEOUT)) {
      GtidSet missing = logged.minus(session.executed());
      if (!missing.isEmpty()) {
        Instance.Identity self = context.instance().identity();
        throw PluginException.user(
            "%s has transactions that %s lacks, so nothing was replaced: %s. To keep them, set spec.version to the version that converted its data. To discard them, run: upm rebuild %s -n %s"
                .formatted(
                    self.unit(),
                    donor.unit(),
                    MessageText.truncate(missing.toString()),
                    self.unit(),
                    self.namespace()));
      }
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  private static void deletePreviouslyDiverged(Parameters parameters, ActionContext context) {
    if (parameters.isDiverged()) {
      FileWork.run(
          "the previously diverged data can't be deleted",
          () ->
              Directories.deleteAll(context.instance().layout().data(), DataReplacement.DIVERGED));
    }
  }

  /** Whether this is a read-only server, and the donor has all of its transactions. */
  private static boolean isOnlyOutdated(Parameters parameters, ActionContext context) {
    try (MysqlSession own = LocalMysql.open(context);
        MysqlSession donor =
            SuperuserAccounts.openForReading(
                CloneDonor.find(parameters.donor(), context).administrator(), LocalMysql.TIMEOUT)) {
      return own.isSuperReadOnly()
          && donor.executed().contains(own.executed().plus(parameters.requiredGtids()));
    } catch (SQLException unknown) {
      return false;
    }
  }

  private static void requireTransactions(CloneDonor donor, GtidSet required, GtidSet executed) {
    GtidSet missing = required.minus(executed);
    if (!missing.isEmpty()) {
      throw PluginException.user(
          MessageText.truncate(
              "unit %s lacks transactions that the clone must have, so nothing was replaced: %s"
                  .formatted(donor.unit(), missing)));
    }
  }

  private static void fetch(
      CloneDonor donor, long bytes, Path newData, Path staging, ActionContext context)
      throws IOException {
    Instance instance = context.instance();
    Path fresh = staging.resolve("fresh");
    context.progress(new Progress(0, bytes, "creating a data directory"));
    new DataDirectoryInitializer(context.processes(), MysqlDataLayout.of(instance))
        .initialize(fresh, staging, new byte[0]);
    try (PrivateServer server = PrivateServer.open(instance, context.processes(), fresh, staging)) {
      context.progress(new Progress(0, bytes, "copying"));
      new DirectoryProgress(newData, STALL_TIMEOUT)
          .run(
              "the clone",
              () ->
                  server.execute(
                      donor.statements(newData, PeerVerification.caFile(instance)),
                      "unit %s can't be cloned".formatted(donor.unit())),
              copied -> context.progress(new Progress(Math.min(copied, bytes), bytes, "copying")));
      server.stop("");
    }
    Directories.delete(fresh);
  }

  /** Removes the donor's replication channel from the clone, and sets the Secret's passwords. */
  private static GtidSet prepareClone(Path newData, Path staging, ActionContext context) {
    Instance instance = context.instance();
    try (PrivateServer server =
        PrivateServer.open(instance, context.processes(), newData, staging)) {
      GtidSet executed = server.executed();
      server.execute("RESET REPLICA ALL;\n", "the copy can't be opened");
      server.finish(new AccountScript(instance, context.accounts()).forRestored());
      return executed;
    }
  }
}
