package io.upm.plugin.postgresql.backup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.StoreRuleProxy;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Servers of one image, with a real object store and the real data mover. */
final class ObjectStoreFixture implements AutoCloseable {
  static final String DESTINATION = "s3://backups/postgresql/";
  static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

  private static final String BUCKET = "s3://backups/";
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final Map<String, String> secret = new HashMap<>(S3Server.KEYS);
  private final List<PostgresUnit> units = new ArrayList<>();
  private final String image;
  private final S3Server server;
  private Optional<StoreRuleProxy> proxy = Optional.empty();

  ObjectStoreFixture(String image, Path directory) {
    this.image = image;
    this.server = new S3Server(directory);
    secret.put("encryptionKey", KEY);
  }

  /** Creates a standalone unit with an empty volume. */
  PostgresUnit unit() {
    return unit(PostgresEngine.STANDALONE, units.size());
  }

  PostgresUnit unit(String mode, int ordinal) {
    units.add(new PostgresUnit(image, mode, ordinal, 0));
    return units.getLast();
  }

  /**
   * Creates a unit that takes listings and manifests from the object store's files. Each request
   * otherwise starts a process in its container, which is too slow for hundreds of them.
   */
  PostgresUnit unitWithFastCatalog() {
    PostgresUnit unit = unit();
    unit.wrapStores(this::withFastCatalog);
    return unit;
  }

  private ObjectStore withFastCatalog(ObjectStore real) {
    InvocationHandler handler =
        (_, method, given) ->
            switch (method.getName()) {
              case "list" -> listFiles((String) given[0]);
              case "manifest" -> readManifest(given[0] + BackupManifest.NAME);
              default -> {
                Object result = call(real, method, given);
                yield result instanceof ObjectStore derived ? withFastCatalog(derived) : result;
              }
            };
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
  }

  private static Object call(ObjectStore store, Method method, Object[] given) throws Throwable {
    try {
      return method.invoke(store, given);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private List<String> listFiles(String prefix) throws IOException {
    return files(BUCKET + prefix.substring(0, prefix.lastIndexOf('/') + 1), ".*").stream()
        .map(file -> server.file(BUCKET, "").relativize(file).toString())
        .filter(key -> key.startsWith(prefix))
        .sorted()
        .toList();
  }

  private Optional<BackupManifest> readManifest(String key) throws IOException {
    Path file = server.file(BUCKET, key);
    return Files.exists(file)
        ? Optional.of(JSON.readValue(file.toFile(), BackupManifest.class))
        : Optional.empty();
  }

  PostgresUnit archiving(PostgresUnit unit) {
    return archiving(unit, DESTINATION);
  }

  PostgresUnit archiving(PostgresUnit unit, String destination) {
    secret.forEach((key, value) -> mount(unit, key, value));
    Map<String, String> settings =
        Map.of(
            "WAL_DESTINATION",
            destination,
            "WAL_ENDPOINT",
            endpoint(unit),
            "WAL_ENCRYPTION",
            "AES256",
            "WAL_SECRET_MOUNT",
            unit.box().root().resolve("secret").toString());
    return unit.become(unit.instance().version(), settings, unit.instance().peers());
  }

  void mount(PostgresUnit unit, String key, String value) {
    FileWork.run(
        "mount",
        () ->
            Files.writeString(
                Files.createDirectories(unit.box().root().resolve("secret")).resolve(key), value));
  }

  /** Changes a key of the Secret, for actions and for the unit's mount. */
  void setSecret(PostgresUnit unit, String key, String value) {
    secret.put(key, value);
    mount(unit, key, value);
  }

  String endpoint(PostgresUnit unit) {
    return proxy
        .map(one -> "http://%s:%d".formatted(unit.box().gateway(), one.port()))
        .orElse(server.endpoint(unit.box()));
  }

  /** Puts a proxy before the object store, for the units that are configured afterwards. */
  StoreRuleProxy startProxy(PostgresUnit unit) {
    proxy = Optional.of(new StoreRuleProxy(unit.box().gateway(), server.port()));
    return proxy.orElseThrow();
  }

  ActionContext context(PostgresUnit unit) {
    return context(unit, () -> {});
  }

  private ActionContext context(PostgresUnit unit, Runnable beforePublishing) {
    return new BenchContext(unit.instance(), unit.passwords(), unit.box()) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.ofNullable(secret.get(key)).map(Password::of);
      }

      @Override
      public ObjectStore store(StoreLocation location) {
        return withHook(unit.agent().store(location));
      }

      private ObjectStore withHook(ObjectStore real) {
        return (ObjectStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (_, method, given) -> {
                  if (method.getName().equals("publish")) {
                    beforePublishing.run();
                  }
                  Object result = call(real, method, given);
                  return result instanceof ObjectStore derived ? withHook(derived) : result;
                });
      }
    };
  }

  Map<String, String> backUp(PostgresUnit unit, String type) {
    return backUp(unit, type, () -> {});
  }

  Map<String, String> backUp(PostgresUnit unit, String type, Runnable beforePublishing) {
    String destination = unit.instance().settings().getOrDefault("WAL_DESTINATION", DESTINATION);
    var wanted =
        new BaseBackup.Parameters(destination, endpoint(unit), null, null, "AES256", type, null);
    return unit.run("physical-backup", wanted, context(unit, beforePublishing)).values();
  }

  ActionResult restore(PostgresUnit unit, Map<String, String> backup, String until) {
    var wanted =
        new PostgresRestore.Parameters(
            requireNonNull(backup.get("backup")), endpoint(unit), null, "true", until);
    return unit.run("restore", wanted, context(unit));
  }

  ActionResult on(String action, PostgresUnit unit, Map<String, String> backup) {
    return unit.run(
        action,
        new SourceParameters(requireNonNull(backup.get("backup")), endpoint(unit), null),
        context(unit));
  }

  /** Ends the WAL file that is being written, and returns its name. */
  static String switchWal(PostgresUnit unit) {
    return unit.value("SELECT pg_walfile_name(pg_switch_wal() - 1)");
  }

  static void awaitArchived(PostgresUnit unit) {
    await()
        .atMost(PostgresUnit.PATIENCE)
        .untilAsserted(() ->
            assertThat(ReadyWal.of(unit.instance()).names())
                .as(() -> unit.probe().toString())
                .isEmpty());
  }

  static String rows(PostgresUnit unit) {
    return unit.value("SELECT string_agg(n::text, ',' ORDER BY n) FROM t");
  }

  /** Returns the store's files under a location that match the pattern. */
  List<Path> files(String place, String pattern) throws IOException {
    if (!Files.exists(server.file(place, ""))) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(server.file(place, ""))) {
      return all.filter(Files::isRegularFile)
          .filter(file -> file.toString().matches(pattern))
          .toList();
    }
  }

  @Override
  public void close() {
    units.parallelStream().forEach(PostgresUnit::close);
    proxy.ifPresent(StoreRuleProxy::close);
    server.close();
  }
}
