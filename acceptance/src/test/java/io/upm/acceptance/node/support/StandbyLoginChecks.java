package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/** Checks that an application's generated password follows its data between two sites. */
final class StandbyLoginChecks {
  private static final String CONNECTION = "blog-owner-connection";

  private StandbyLoginChecks() {}

  /** Declares the application's database. Both sites need it. */
  static void declare(StandbySite site) {
    site.cluster.apply(
        "---\n{apiVersion: upm.syntropycloud.io/v1alpha1, kind: Database, metadata: {name: blog}, spec: {unitSet: orders, owner: blog}}");
  }

  /** Rotates the application's password on a primary, and returns the new one. */
  static String rotate(StandbySite primary) {
    String before = awaitLogin(primary);
    primary
        .cluster
        .client
        .resource(primary.cluster.find("DatabaseUser", "blog-owner").orElseThrow())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"upm.io/rotate-password\":\"%s\"}}}"
                .formatted(UUID.randomUUID()));
    primary.cluster.await("a new password", () -> !entry(primary, "password").equals(before));
    return entry(primary, "password");
  }

  /**
   * Waits until the connection Secret logs in at its read-only address, and returns its password.
   */
  static String awaitLogin(StandbySite site) {
    site.cluster.await("a login with " + CONNECTION, () -> logsIn(site));
    return entry(site, "password");
  }

  /** Waits until a site has this password. A new primary must have applied its user by then. */
  static void awaitPassword(StandbySite site, String password) {
    String reason = "True".equals(site.standby("status")) ? "Following" : "Applied";
    site.cluster.await(
        "the source's password in " + CONNECTION,
        () ->
            site.cluster
                    .find("DatabaseUser", "blog-owner")
                    .filter(user -> reason.equals(Cluster.condition(user, "Ready", "reason")))
                    .isPresent()
                && entry(site, "password").equals(password)
                && logsIn(site));
  }

  private static boolean logsIn(StandbySite site) {
    String service = entry(site, "readonly-host").replaceFirst("\\..*", "");
    if (service.isEmpty()
        || site.cluster
                .client
                .services()
                .inNamespace(site.cluster.namespace)
                .withName(service)
                .get()
            == null) {
      return false;
    }
    String address = site.address(service);
    String password = entry(site, "password");
    try (var _ =
        entry(site, "type").equals("mysql")
            ? DatabaseClient.at(address).as("blog", password).connect()
            : DriverManager.getConnection(
                "jdbc:postgresql://%s/blog?loginTimeout=5".formatted(address), "blog", password)) {
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  private static String entry(StandbySite site, String key) {
    return Optional.ofNullable(
            site.cluster
                .client
                .secrets()
                .inNamespace(site.cluster.namespace)
                .withName(CONNECTION)
                .get())
        .map(secret -> secret.getData().get(key))
        .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))
        .orElse("");
  }
}
