package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks in another image that it can take over the data of a running server: it has their
 * extensions and locales, and for a new major version it can recreate their schema.
 */
public record PostgresImageCheck(Instance instance, AgentContext context) {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresImageCheck.class);
  private static final ImageVersion VERSION =
      new ImageVersion(PostgresEngine.DESCRIPTOR, Pattern.compile("\\) (\\d+(?:\\.\\d+)?)"));

  /** Selects the locales of the C library that a database or one of its objects uses. */
  private static final String LOCALES =
      """
      SELECT unnest(ARRAY[datcollate, datctype]) AS name FROM pg_database WHERE datname = current_database()
      UNION SELECT unnest(ARRAY[collcollate, collctype]) FROM pg_collation WHERE collprovider = 'c'
        AND oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)\
      """;

  /**
   * Changes nothing on the running servers.
   *
   * @throws PluginException of kind USER with the obstacle and its remedy
   */
  public void run(EngineVersion from) {
    VERSION.check(
        instance,
        context.processes(),
        PostgresPrograms.of(instance).spec("postgres", List.of("--version")));
    findServer(from)
        .filter(server -> server.major() <= major())
        .ifPresent(server -> FileWork.run("the image can't be checked", () -> check(server)));
  }

  /** A new image may be the fix for a server that doesn't answer, unless it converts the data. */
  private Optional<RunningServer> findServer(EngineVersion from) {
    try {
      return RunningServer.find(instance, context.accounts());
    } catch (SQLException e) {
      if (from.at(0) >= major()) {
        LOG.warn("the extensions and locales are not checked: {}", PostgresFailure.message(e));
        return Optional.empty();
      }
      throw PostgresFailure.rejectedAddress(e)
          .map(address ->
              PluginException.user(
                  ("The upgrade is rehearsed from a Pod with the address %s, which the server"
                          + " rejects. Add the Pods' network to spec.parameters.superuser_networks"
                          + " until the upgrade has finished. To upgrade without any check, annotate the"
                          + " UnitSet with upm.io/skip-upgrade-check=%s.")
                      .formatted(address, instance.version()),
                  e))
          .orElseGet(() -> PostgresFailure.queryFailed(e));
    }
  }

  private void check(RunningServer server) throws IOException {
    CollationVersions image =
        CollationVersions.ofImage(new ImageTools(instance, context.processes()));
    try (var scratch = new ScratchServer(instance, context.processes(), server.superuser())) {
      scratch.start();
      requireExtensionsAndLocales(server, scratch);
      if (server.major() < major()) {
        requireCompatibleLibc(server, image);
        PostgresClient client = PostgresClient.atPeer(instance, context.accounts(), server.login());
        new SchemaRehearsal(instance, context.processes(), server, client, scratch).run();
      } else if (isStandbyOf(server) && server.preparation().isEmpty()) {
        requireValidIndexes(server, image);
      }
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private void requireExtensionsAndLocales(RunningServer server, ScratchServer scratch)
      throws IOException, SQLException {
    List<String> available =
        scratch.runSql("SELECT name FROM pg_available_extensions").output().lines().toList();
    var obstacles = new ArrayList<String>();
    UpgradeChecks.addIfAny(
        obstacles,
        "The image lacks the extensions %s. Set spec.image to one that has them, or drop them.",
        lacking(server, "SELECT extname AS name FROM pg_extension", available::contains));
    var isKnown = new HashMap<String, Boolean>();
    UpgradeChecks.addIfAny(
        obstacles,
        "The image lacks the locales %s. Set spec.image to one that has them.",
        lacking(
            server, LOCALES, name -> isKnown.computeIfAbsent(name, _ -> hasLocale(scratch, name))));
    if (!obstacles.isEmpty()) {
      throw PluginException.user(String.join(" ", obstacles));
    }
  }

  private static List<String> lacking(RunningServer server, String query, Predicate<String> inImage)
      throws SQLException {
    return UpgradeChecks.queryAllDatabases(server.login(), query, inImage.negate());
  }

  /** Unlike a collation, this setting accepts a locale of any encoding. */
  private static boolean hasLocale(ScratchServer scratch, String locale) {
    return FileWork.get(
        "the image's locales can't be checked",
        () -> scratch.runSql("SET lc_time = " + Quoted.literal(locale)).succeeded());
  }

  private static void requireCompatibleLibc(RunningServer server, CollationVersions image) {
    if (image.hasOlderLibcThan(server.collations())) {
      throw PluginException.user(
          ("pg_upgrade runs the current programs in the new image, but they are built for %s, and"
                  + " that image has %s. Set spec.image to an image with the same or a newer base.")
              .formatted(server.collations().libc(), image.libc()));
    }
  }

  private boolean isStandbyOf(RunningServer server) {
    return server.isPrimary() && !server.login().host().equals(instance.identity().host());
  }

  private void requireValidIndexes(RunningServer primary, CollationVersions image)
      throws SQLException {
    CollationVersions data = primary.collations();
    if (!data.equals(CollationVersions.UNKNOWN) && !data.equals(image)) {
      List<String> affected = primary.indexesAffectedBy(image);
      if (!affected.isEmpty()) {
        throw DataCompatibility.unpreparedCollationChange(instance, data, image, affected);
      }
    }
  }

  private int major() {
    return PostgresEngine.majorVersion(instance);
  }
}
