package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Before a server starts: makes its data fit the image, or says why it doesn't start. This is no
 * part of initialising, which a unit that had data only does when its user has given them up.
 */
public final class DataFitting {
  static final Duration ASKING = Duration.ofSeconds(10);
  private static final String SIGNAL = "standby.signal";

  private final Instance instance;
  private final AgentContext context;
  private final PostgresLayout layout;
  private final Preparation preparation;
  private final ImageTools tools;
  private final int major;
  private final Runnable emptying;

  /**
   * @param emptying moves the data aside for blank ones, which the topology fills. A unit without
   *     any would wait for the backup of {@code spec.restoreFrom}, which is of the former series.
   */
  public DataFitting(Instance instance, AgentContext context, Runnable emptying) {
    this.emptying = emptying;
    this.instance = instance;
    this.context = context;
    this.layout = PostgresLayout.of(instance);
    this.preparation = new Preparation(instance);
    this.tools = new ImageTools(instance, context.processes());
    this.major = PostgresEngine.major(instance);
  }

  /** What is allowed instead of a change of version; {@code prepare-upgrade} lifts the second. */
  public static Optional<String> obstacle(EngineVersion from, EngineVersion to) {
    if (to.at(0) < from.at(0)) {
      return Optional.of(
          "%d or later, as PostgreSQL doesn't read data of a later series; make a new UnitSet and fill it from a backup"
              .formatted(from.at(0)));
    }
    return Optional.of(
            "one of series %d, or this one after the action %s with version \"%s\" on the unit that takes writes"
                .formatted(from.at(0), PrepareUpgrade.NAME, to))
        .filter(_ -> to.at(0) > from.at(0));
  }

  /** Records the image's collation libraries in a data directory that was just initialised. */
  public static void recordSortRules(Instance instance, AgentContext context, Path data)
      throws IOException {
    SortRules.present(new ImageTools(instance, context.processes())).note(data);
  }

  /**
   * May take hours. Nothing holds the data directory's lock.
   *
   * @throws PluginException when the server is not to start
   */
  public void run() {
    FileWork.run(
        "the data can't be made to fit this image",
        () -> {
          int written = layout.dataMajor().orElse(major);
          if (written < major) {
            forward(written);
          } else if (written > major) {
            back(written);
          }
          sort();
          if (preparation.isForThisVersion()) {
            preparation.discard();
          }
        });
  }

  private void forward(int written) throws IOException {
    if (!isStandby() && isSucceeded()) {
      // For good: its successor can't be asked while that one converts its data.
      Directories.write(layout.data().resolve(SIGNAL), "");
    }
    if (isStandby()) {
      giveWay(written);
      return;
    }
    String back =
        "the data of series %d are as they were: set spec.version back to serve them"
            .formatted(written);
    if (!preparation.isForThisVersion()) {
      throw PluginException.user(
          "%s, then run %s for version %s"
              .formatted(back, PrepareUpgrade.NAME, instance.version()));
    }
    try {
      new MajorUpgrade(tools, context.clock()).run();
    } catch (PluginException e) {
      throw layout.dataMajor().equals(Optional.of(written))
          ? PluginException.user(e.getMessage() + "; " + back, e)
          : e;
    }
  }

  /** A primary that was away when another took over doesn't know that its data are stale. */
  private boolean isSucceeded() {
    return PostgresEngine.replicates(instance.mode())
        && fromPeer((_, session) -> session.row("SELECT 1 WHERE NOT pg_is_in_recovery()"))
            .isPresent();
  }

  private void back(int written) throws IOException {
    if (!new MajorUpgrade(tools, context.clock()).undo()
        || !layout.dataMajor().equals(Optional.of(major))) {
      throw PluginException.user(
          "the data are of series %d, which %d can't read: set spec.version to one of %d again"
              .formatted(written, major, written));
    }
  }

  /** A standby's data stay until the upgraded ones are proven, as they are a way back. */
  private void giveWay(int written) throws IOException {
    // A unit that was added meanwhile has the series too, as may a primary that was failed over.
    String upgraded =
        "SELECT 1 WHERE NOT pg_is_in_recovery() AND current_setting('server_version_num')::int / 10000 = "
            + major;
    if (fromPeer((_, session) -> session.row(upgraded)).isEmpty()) {
      throw PluginException.retryable(
          "its data are of series %d: it waits until the primary has %d, and is filled anew then"
              .formatted(written, major),
          null);
    }
    emptying.run();
  }

  private void sort() throws IOException {
    SortRules present = SortRules.present(tools);
    Optional<SortRules> former = SortRules.of(layout.data());
    if (former.equals(Optional.of(present))) {
      return;
    }
    if (former.isEmpty() && (isStandby() || PostgresEngine.replicates(instance.mode()))) {
      // Only the topology may let these data change. RebuildIndexes reports them once promoted.
      return;
    }
    if (!isStandby()) {
      Path programs = PostgresPrograms.of(instance).folder();
      present.rebuild(
          former.orElse(SortRules.UNKNOWN),
          tools,
          new ImageTools.Server(programs, layout.data(), layout.configuration()));
      return;
    }
    awaitPrimary(former.orElseThrow(), present);
    present.note(layout.data());
  }

  /** A standby gets its indexes from the primary, so it can't serve with other rules than that. */
  private void awaitPrimary(SortRules former, SortRules present) {
    String differs = "this image sorts with %s, the data with %s".formatted(present, former);
    List<String> wrong =
        fromPeer(
                (login, session) -> {
                  if (session.inRecovery()) {
                    return Optional.<List<String>>empty();
                  }
                  String note =
                      session.value(
                          "SELECT pg_read_file('%s', 0, 999, true)".formatted(SortRules.NOTE));
                  return Optional.of(
                      UpgradeChecks.everywhere(login, present.indexes(SortRules.parse(note))));
                })
            .orElseThrow(() ->
                PluginException.retryable(
                    differs + ": it waits for the primary, to see which indexes that concerns",
                    null));
    if (!wrong.isEmpty()) {
      throw PluginException.user(
          "%s, which concerns the indexes %s: set spec.version back, or run %s for version %s on the primary to have them rebuilt"
              .formatted(
                  differs, UpgradeChecks.some(wrong), PrepareUpgrade.NAME, instance.version()));
    }
  }

  private boolean isStandby() {
    return Files.exists(layout.data().resolve(SIGNAL));
  }

  private interface Question<T> {
    Optional<T> ask(PostgresLogin login, PostgresSession session) throws SQLException;
  }

  /** The first answer of another unit; one that can't be asked has none. */
  private <T> Optional<T> fromPeer(Question<T> question) {
    PostgresLogin own = PostgresLogin.administrator(instance, context.accounts());
    return instance.peers().stream()
        .filter(peer -> peer.ordinal() != instance.identity().ordinal())
        .map(peer -> new PostgresLogin(peer.host(), own.port(), own.user(), own.password()))
        .flatMap(login -> {
          try (PostgresSession session = PostgresSession.open(login, ASKING)) {
            return question.ask(login, session).stream();
          } catch (SQLException e) {
            return Stream.empty();
          }
        })
        .findFirst();
  }
}
