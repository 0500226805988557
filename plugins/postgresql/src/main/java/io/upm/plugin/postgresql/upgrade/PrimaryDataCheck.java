package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The checks of a primary's data for a major upgrade, which {@code check-upgrade} and {@code
 * prepare-upgrade} share. They change nothing.
 */
public final class PrimaryDataCheck {
  /** The key in an {@link UpgradePreparation} of the extensions that the user's image has. */
  static final String EXTENSIONS = "extensions";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Space for the old programs, the new system catalogs and their WAL. */
  private static final long RESERVED_BYTES = 512L << 20;

  private PrimaryDataCheck() {}

  /** Runs {@code check-upgrade}, and returns its message. */
  public static String run(EngineVersion to, ActionContext context) {
    Instance instance = context.instance();
    if (to.at(0) <= PostgresEngine.majorVersion(instance)) {
      return "The data need no conversion.";
    }
    Map<String, String> preparation = new UpgradePreparation(instance).infoFor(to);
    PostgresLogin login = PostgresLogin.administrator(instance, context.accounts());
    try {
      // Once the upgrade is prepared, the standbys may already wait with the new image.
      if (preparation.isEmpty()) {
        requireStandbys(instance, login);
      }
      requireConvertible(to, preparation, context);
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
    return "The data can be converted to %s.".formatted(to)
        + (preparation.isEmpty()
            ? " The upgrade still has to be prepared: upm run %s %s version=%s"
                .formatted(instance.identity().set(), PrepareUpgrade.NAME, to)
            : "");
  }

  static void requireStandbys(Instance instance, PostgresLogin login) {
    refuseIfAny(UpgradeChecks.unreachableStandbys(instance, login));
  }

  /**
   * Throws a {@link PluginException} with the obstacles, if there are any.
   *
   * @param consent what the user has declared, as the info of an {@link UpgradePreparation} has it
   */
  static void requireConvertible(
      EngineVersion to, Map<String, String> consent, ActionContext context) throws SQLException {
    PostgresLogin login = PostgresLogin.administrator(context.instance(), context.accounts());
    refuseIfAny(UpgradeChecks.obstacles(login, to.at(0), consent.getOrDefault(EXTENSIONS, "")));
    if (!consent.containsKey(EvaluatedDefinitions.CONSENT)) {
      EvaluatedDefinitions.requireNone(login);
    }
    try (PostgresSession session = PostgresSession.open(login, TIMEOUT)) {
      long bytes =
          Long.parseLong(session.value("SELECT sum(pg_database_size(oid)) FROM pg_database"));
      refuseIfAny(
          FileWork.get("the volume can't be inspected", () -> checkDiskSpace(context, bytes)));
    }
  }

  private static List<String> checkDiskSpace(ActionContext context, long bytes) throws IOException {
    boolean hasReflinks =
        MajorUpgrade.supportsReflinks(new ImageTools(context.instance(), context.processes()));
    long needed = RESERVED_BYTES + (hasReflinks ? 0 : bytes);
    long free = Files.getFileStore(context.instance().layout().data()).getUsableSpace();
    return free >= needed
        ? List.of()
        : List.of(
            ("the data volume has %d MiB free, but the upgraded data needs %d MiB in"
                    + " addition to the current data. Expand the volume")
                .formatted(free >> 20, needed >> 20));
  }

  private static void refuseIfAny(List<String> obstacles) {
    if (!obstacles.isEmpty()) {
      throw PluginException.user(String.join("; ", obstacles));
    }
  }
}
