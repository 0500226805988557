package io.upm.hub;

import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.audit.AuditLog;
import io.upm.hub.http.HubServer;
import io.upm.hub.identity.HubIdentity;
import io.upm.hub.identity.StoredAccounts;
import io.upm.hub.store.HubDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

/** A running hub. It connects the packages, and stops them in the reverse order of their start. */
public final class Hub implements AutoCloseable {
  private final Deque<Runnable> stops;
  private final HubServer server;
  private final ApiRoutes routes;
  private final HubDatabase database;

  private Hub(Deque<Runnable> stops, HubServer server, ApiRoutes routes, HubDatabase database) {
    this.database = database;
    this.stops = stops;
    this.server = server;
    this.routes = routes;
  }

  /** Opens both ports, and returns once the store is reachable and migrated. */
  public static Hub start(HubSettings settings, HubFeatures.Factory features) {
    return start(settings, features, InstantSource.system());
  }

  static Hub start(HubSettings settings, HubFeatures.Factory factory, InstantSource clock) {
    var stops = new ArrayDeque<Runnable>();
    try {
      // The features need the feed and the audit log, whose readers they authorize.
      var access = new CompletableFuture<HubAccess>();
      HubAccess lateAccess = (caller, permission) -> access.join().allows(caller, permission);
      var feed = new ChangeFeed(lateAccess);
      HubDatabase database =
          HubDatabase.open(settings.store(), feed, () -> UnmigratedVolume.reasonToWait(settings));
      stops.push(database::close);
      var audit = new AuditLog(database, feed, lateAccess, clock);
      HubFeatures features = factory.start(settings, audit, feed, database);
      stops.push(features::close);
      access.complete(features.access());

      var identity =
          new HubIdentity(
              new HubIdentity.Options(settings.publicUrl(), settings.oidc(), version()),
              database,
              audit,
              feed,
              features.access(),
              clock);
      stops.push(identity::close);
      var server =
          new HubServer(
              new HubServer.Options(
                  settings.port(),
                  settings.adminPort(),
                  settings.publicUrl(),
                  settings.trustedProxies(),
                  settings.consoleDirectory()),
              identity.authenticator(),
              database,
              audit,
              feed,
              clock);
      stops.push(server::close);

      var routes = new ApiRoutes();
      identity.addRoutes(routes, features::loginSecret, features.rights());
      audit.addRoutes(routes, new StoredAccounts(database));
      server.addRoutes(routes);
      features.addRoutes(routes);
      server.start(
          routes,
          new HubServer.Health(
              () -> database.isMigrated() && features.ready(), () -> gaugesOf(database, features)));
      database.awaitMigration();
      features.startWork();
      return new Hub(stops, server, routes, database);
    } catch (RuntimeException e) {
      stops.forEach(Runnable::run);
      throw e;
    }
  }

  private static Map<String, Long> gaugesOf(HubDatabase database, HubFeatures features) {
    var gauges = new HashMap<>(database.gauges());
    // A gauge of the features may query the store, which would wait for it.
    if (database.isMigrated()) {
      gauges.putAll(features.gauges());
    }
    return gauges;
  }

  /** Waits until a restore has replaced the data. The hub must then be started again. */
  void awaitRestore() {
    database.replacement().join();
  }

  /** Returns the version of the jar, or "development" for classes in a folder. */
  static String version() {
    try (InputStream file =
        Hub.class.getResourceAsStream("/META-INF/maven/io.upm/upm-hub/pom.properties")) {
      var properties = new Properties();
      if (file != null) {
        properties.load(file);
      }
      return properties.getProperty("version", "development");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int port() {
    return server.port();
  }

  public int adminPort() {
    return server.adminPort();
  }

  public List<ApiRoutes.Entry> routes() {
    return routes.entries();
  }

  @Override
  public synchronized void close() {
    while (!stops.isEmpty()) {
      stops.pop().run();
    }
  }
}
