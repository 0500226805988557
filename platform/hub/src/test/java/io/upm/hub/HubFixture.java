package io.upm.hub;

import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPInputStream;

/**
 * A real hub on a {@link TestStore}, with {@link InMemoryFeatures} and a clock that stands still.
 */
final class HubFixture implements AutoCloseable {
  static final String PASSWORD = "correct horse battery";

  final Hub hub;
  final HubDatabase database;
  final InMemoryFeatures features;
  final HubTestClient anonymous;

  private final Path data;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.now().truncatedTo(ChronoUnit.SECONDS));

  HubFixture(Path data) {
    this(data, Map.of());
  }

  HubFixture(Path data, Map<String, String> settings) {
    this.data = data;
    var environment = new HashMap<>(TestStore.in(data).variables());
    environment.putAll(Map.of("UPM_HUB_PORT", "0", "UPM_HUB_ADMIN_PORT", "0"));
    environment.putAll(settings);
    var store = new CompletableFuture<HubDatabase>();
    var started = new CompletableFuture<InMemoryFeatures>();
    hub =
        Hub.start(
            HubSettings.from(environment),
            (_, audit, feed, opened) -> {
              store.complete(opened);
              started.complete(new InMemoryFeatures(audit, feed));
              return started.join();
            },
            () -> Objects.requireNonNull(now.get()));
    features = started.join();
    database = store.join();
    anonymous = HubTestClient.of(hub.port());
  }

  Instant now() {
    return Objects.requireNonNull(now.get());
  }

  void advance(Duration duration) {
    now.set(now().plus(duration));
  }

  /** Does what {@code upm hub open} does, and returns the link's token. */
  String newLink() {
    String token = StoreKeys.newSecret();
    features.loginSecret =
        Map.of("sha256", StoreKeys.digest(token), "expires", now().plusSeconds(600).toString());
    return token;
  }

  HubTestClient admin() {
    return anonymous.signInWithLink(newLink(), PASSWORD);
  }

  /** Creates an account, and signs it in. */
  HubTestClient user(HubTestClient admin, String name, String... groups) {
    admin
        .post("/users", Map.of("name", name, "password", PASSWORD, "groups", List.of(groups)))
        .ok();
    return anonymous.signIn(name, PASSWORD);
  }

  static HubTestClient token(HubTestClient owner, Map<String, ?> token) {
    return owner.withToken(owner.post("/me/tokens", token).ok().path("secret").asText());
  }

  /** Changes the store behind the hub's back. */
  void sql(String... statements) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  Connection connect() throws SQLException {
    return TestStore.in(data).connect();
  }

  /** Returns all bytes of the store's files, one character each. On MySQL, those of a backup. */
  String storedBytes() throws IOException {
    var bytes = new ByteArrayOutputStream();
    if (TestStore.in(data).isMysql()) {
      var backup = new ByteArrayOutputStream();
      new HubMaintenance(TestStore.in(data).settings().store(), _ -> {}).backUp(backup);
      try (var content = new GZIPInputStream(new ByteArrayInputStream(backup.toByteArray()))) {
        content.transferTo(bytes);
      }
    }
    for (String suffix : List.of("", "-wal")) {
      Path file = data.resolve(HubDatabase.FILE_NAME + suffix);
      if (Files.exists(file)) {
        Files.copy(file, bytes);
      }
    }
    return bytes.toString(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    hub.close();
  }
}
