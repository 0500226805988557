package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Makes the data compatible with the image before the server starts, or reports why the server
 * can't start. This is not part of initialization, which a unit that had data goes through only
 * when its user has given up that data.
 */
public final class DataCompatibility {
  static final Duration PEER_TIMEOUT = Duration.ofSeconds(10);
  private static final String STANDBY_SIGNAL = "standby.signal";

  private final Instance instance;
  private final AgentContext context;
  private final PostgresLayout layout;
  private final UpgradePreparation preparation;
  private final ImageTools tools;
  private final int major;
  private final Runnable resetData;
  private final BooleanSupplier isEmptyMember;

  /**
   * Creates the check for one start.
   *
   * @param resetData replaces the data with an empty data directory, which the topology then
   *     re-clones. A unit without any data would wait for the backup in {@code spec.restoreFrom},
   *     which is of the old major version.
   * @param isEmptyMember whether the unit is part of a replicated set, and has no client's writes
   */
  public DataCompatibility(
      Instance instance, AgentContext context, Runnable resetData, BooleanSupplier isEmptyMember) {
    this.isEmptyMember = isEmptyMember;
    this.resetData = resetData;
    this.instance = instance;
    this.context = context;
    this.layout = PostgresLayout.of(instance);
    this.preparation = new UpgradePreparation(instance);
    this.tools = new ImageTools(instance, context.processes());
    this.major = PostgresEngine.majorVersion(instance);
  }

  /**
   * Returns what is allowed instead of this version change, or empty if it is allowed. {@code
   * prepare-upgrade} lifts the restriction on major upgrades.
   */
  public static Optional<String> obstacle(EngineVersion from, EngineVersion to) {
    if (to.at(0) < from.at(0)) {
      return Optional.of(
          ("%d or later, because PostgreSQL can't read the data of a later major"
                  + " version; create a new UnitSet and load a backup into it")
              .formatted(from.at(0)));
    }
    return Optional.of(
            ("a release of major version %d, or this version after running the action %s"
                    + " with version \"%s\" on the primary")
                .formatted(from.at(0), PrepareUpgrade.NAME, to))
        .filter(_ -> to.at(0) > from.at(0));
  }

  /** Returns the major version of the data, or that of the old data while they can be restored. */
  public static Optional<EngineVersion> dataVersion(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    return FileWork.get(
        "the data's version can't be read",
        () -> {
          Path file =
              MajorUpgrade.restorableData(layout).orElse(layout.data()).resolve("PG_VERSION");
          return Files.exists(file)
              ? EngineVersion.tryParse(Files.readString(file).strip())
              : Optional.empty();
        });
  }

  /** Returns why the server can't start, if its data are too new. */
  public static Optional<Health> awaits(Instance instance) {
    int major = PostgresEngine.majorVersion(instance);
    return dataVersion(instance)
        .filter(data -> data.at(0) > major)
        .map(data -> Health.down(tooNew(data.at(0), major)));
  }

  private static String tooNew(int dataMajor, int major) {
    return ("the data is from major version %d, which %d can't read. Set spec.version"
            + " to a release of %d again")
        .formatted(dataMajor, major, dataMajor);
  }

  /** Records the image's collation libraries in a data directory that was just initialized. */
  public static void recordCollationVersions(Instance instance, AgentContext context, Path data)
      throws IOException {
    CollationVersions.ofImage(new ImageTools(instance, context.processes())).writeTo(data);
  }

  /**
   * May take hours. No process may hold the data directory's lock.
   *
   * @throws PluginException if the server must not start
   */
  public void run() {
    FileWork.run(
        "the data can't be prepared for this image",
        () -> {
          int dataMajor = layout.dataMajor().orElse(major);
          if (dataMajor < major) {
            upgradeData(dataMajor);
          } else if (dataMajor > major) {
            rollBackUpgrade(dataMajor);
          }
          checkCollations();
          if (preparation.isForThisVersion()) {
            preparation.discard();
          }
        });
  }

  private void upgradeData(int dataMajor) throws IOException {
    if (!isStandby() && hasOtherPrimary()) {
      // Persist the demotion, because the new primary can't be queried while it upgrades its data.
      Directories.write(layout.data().resolve(STANDBY_SIGNAL), "");
    }
    if (isStandby()) {
      moveAsideForResync(dataMajor);
      return;
    }
    String rollbackHint =
        "the data of major version %d is unchanged. Revert spec.version to use it"
            .formatted(dataMajor);
    if (!preparation.isForThisVersion()) {
      throw PluginException.user(
          "%s, then run %s for version %s"
              .formatted(rollbackHint, PrepareUpgrade.NAME, instance.version()));
    }
    try {
      new MajorUpgrade(tools, context.clock()).run();
    } catch (PluginException e) {
      throw layout.dataMajor().equals(Optional.of(dataMajor))
          ? PluginException.user(e.getMessage() + "; " + rollbackHint, e)
          : e;
    }
  }

  /** A primary that was down during a failover doesn't know that its data is stale. */
  private boolean hasOtherPrimary() {
    return PostgresEngine.isReplicated(instance.mode())
        && queryPeers((_, session) -> session.row("SELECT 1 WHERE NOT pg_is_in_recovery()"))
            .isPresent();
  }

  private void rollBackUpgrade(int dataMajor) throws IOException {
    if (new MajorUpgrade(tools, context.clock()).undo()
        && layout.dataMajor().equals(Optional.of(major))) {
      return;
    }
    // A unit that was added during an upgrade has the new major version, and no data. Any other
    // standby gets that version only from a converted primary.
    if (!isEmptyMember.getAsBoolean()) {
      throw PluginException.user(tooNew(dataMajor, major));
    }
    moveAsideForResync(dataMajor);
  }

  /**
   * A standby keeps its old data until the primary runs with the upgraded data, because the old
   * data allows a rollback.
   */
  private void moveAsideForResync(int dataMajor) throws IOException {
    // Check both: a newly added unit has the new major version too, and a primary after a failover
    // may have the old one.
    String upgraded =
        "SELECT 1 WHERE NOT pg_is_in_recovery() AND current_setting('server_version_num')::int / 10000 = "
            + major;
    if (queryPeers((_, session) -> session.row(upgraded)).isEmpty()) {
      throw PluginException.retryable(
          ("this standby's data is from major version %d. It is re-cloned once the"
                  + " primary runs %d")
              .formatted(dataMajor, major),
          null);
    }
    resetData.run();
  }

  private void checkCollations() throws IOException {
    CollationVersions current = CollationVersions.ofImage(tools);
    Optional<CollationVersions> previous = CollationVersions.of(layout.data());
    if (previous.equals(Optional.of(current))) {
      return;
    }
    if (previous.isEmpty() && (isStandby() || PostgresEngine.isReplicated(instance.mode()))) {
      // Only the topology may allow changes to this data. RebuildIndexes reports it after a
      // promotion.
      return;
    }
    if (!isStandby()) {
      Path programs = PostgresPrograms.of(instance).folder();
      current.rebuild(
          previous.orElse(CollationVersions.UNKNOWN),
          tools,
          new ImageTools.Server(programs, layout.data(), layout.configuration()));
      return;
    }
    checkIndexesOnPrimary(previous.orElseThrow(), current);
    current.writeTo(layout.data());
  }

  /**
   * A standby gets its indexes from the primary, so it can't serve with collation versions that
   * differ from the primary's.
   */
  private void checkIndexesOnPrimary(CollationVersions previous, CollationVersions current) {
    String mismatch = describeMismatch(previous, current);
    RunningServer primary =
        queryPeers((login, session) ->
                Optional.of(RunningServer.read(instance, login, session))
                    .filter(RunningServer::isPrimary))
            .orElseThrow(() ->
                PluginException.retryable(
                    mismatch + ". Waiting for the primary, to check which indexes are affected",
                    null));
    List<String> affected;
    try {
      affected = primary.indexesAffectedBy(current);
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
    if (!affected.isEmpty()) {
      throw primary.preparation().isEmpty()
          ? unpreparedCollationChange(instance, previous, current, affected)
          : PluginException.retryable(
              mismatch + ". Waiting for the primary to rebuild its indexes", null);
    }
  }

  static PluginException unpreparedCollationChange(
      Instance instance, CollationVersions data, CollationVersions image, List<String> indexes) {
    return PluginException.user(
        ("%s, which affects the indexes %s. Revert spec.image or spec.version, or run %s for"
                + " version %s on the primary. The database is then unavailable until they are"
                + " rebuilt")
            .formatted(
                describeMismatch(data, image),
                UpgradeChecks.abbreviate(indexes),
                PrepareUpgrade.NAME,
                instance.version()));
  }

  private static String describeMismatch(CollationVersions data, CollationVersions image) {
    return "this image has the collations of %s, but the data has those of %s"
        .formatted(image, data);
  }

  private boolean isStandby() {
    return Files.exists(layout.data().resolve(STANDBY_SIGNAL));
  }

  private interface PeerQuery<T> {
    Optional<T> run(PostgresLogin login, PostgresSession session) throws SQLException;
  }

  /** Returns the first result from another unit. Units that can't be queried are skipped. */
  private <T> Optional<T> queryPeers(PeerQuery<T> query) {
    PostgresLogin own = PostgresLogin.administrator(instance, context.accounts());
    return instance.peers().stream()
        .filter(peer -> peer.ordinal() != instance.identity().ordinal())
        .map(peer -> own.atPeer(peer, instance))
        .flatMap(login -> {
          try (PostgresSession session = PostgresSession.openOnceAdmitted(login, PEER_TIMEOUT)) {
            return query.run(login, session).stream();
          } catch (SQLException e) {
            if (PostgresFailure.rejectedAddress(e).isPresent()) {
              // That unit is running, and may be the primary.
              throw PluginException.retryable(
                  "%s has not admitted this Pod's address yet. If this persists, check the cluster's DNS"
                      .formatted(login.host()),
                  e);
            }
            return Stream.empty();
          }
        })
        .findFirst();
  }
}
