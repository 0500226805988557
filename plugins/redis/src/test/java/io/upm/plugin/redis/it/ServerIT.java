package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.RedisParameters;
import io.upm.plugin.redis.config.RedisValue;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests one server of each version: the catalog, users, passwords, live settings and restarts. */
@ParameterizedClass(name = "{0}")
@MethodSource("units")
final class ServerIT {
  /** Debian's build uses the system allocator, which doesn't support active defragmentation. */
  private static final Set<String> OFFICIAL_IMAGE_ONLY = Set.of("activedefrag");

  private final RedisUnit unit;
  private final List<Parameter> parameters;

  ServerIT(RedisUnit unit) {
    this.unit = unit;
    this.parameters = RedisParameters.of(unit.instance().version()).all();
  }

  static Stream<RedisUnit> units() {
    return RedisImages.all().stream().map(image -> RedisUnit.running(image, "standalone", 0));
  }

  @Test
  void everyParameterIsOneOfTheServerWithItsDefault() throws RedisFailure {
    Map<String, String> running = running();
    var wrong = new ArrayList<String>();
    for (Parameter parameter : parameters) {
      String value = running.get(parameter.name());
      // The server lowers maxclients if its limit of open files is low.
      boolean sized =
          parameter.defaultValue().startsWith("(") || parameter.name().equals("maxclients");
      if (value == null
          || !sized && !RedisValue.of(parameter, parameter.defaultValue()).equals(value)) {
        wrong.add(
            "%s: \"%s\", the server has %s"
                .formatted(parameter.name(), parameter.defaultValue(), value));
      }
    }

    assertThat(wrong).isEmpty();
    assertThat(parameters).hasSizeGreaterThanOrEqualTo(70);
  }

  @Test
  void reportsItsOwnVersionAndHasTheDeclaredPrograms() {
    assertThat(unit.probe().facts())
        .containsEntry(Health.RUNNING_VERSION, unit.instance().version().toString());
    assertThat(unit.lifecycle().imageRequirements(unit.instance()))
        .isNotEmpty()
        .allMatch(one ->
            unit.box()
                    .exec(
                        "999:999",
                        List.of("test", "-x", "/usr/local/bin/" + one.alternatives().getFirst()))
                    .getExitCode()
                == 0);
  }

  @Test
  void dynamicOnesCanBeSetAndOthersCannot() throws RedisFailure {
    Map<String, String> running = running();
    var wrong = new ArrayList<String>();
    try (RedisSession session = unit.session("admin")) {
      for (Parameter parameter : parameters) {
        String value = running.getOrDefault(parameter.name(), "");
        boolean settable = refusal(session, parameter.name(), value).isEmpty();
        if (settable != (parameter.impact() == Impact.DYNAMIC)) {
          wrong.add(parameter.name());
        }
      }
    }

    assertThat(wrong).isEmpty();
  }

  /** Tries the bounds of each range, and every value of each enumeration. */
  @Test
  void theServerTakesWhatTheCatalogueAllows() throws RedisFailure {
    Map<String, String> running = running();
    var refused = new ArrayList<String>();
    try (RedisSession session = unit.session("admin")) {
      for (Parameter parameter : parameters) {
        if (parameter.impact() != Impact.DYNAMIC
            || OFFICIAL_IMAGE_ONLY.contains(parameter.name())) {
          continue;
        }
        for (String value : allowed(parameter)) {
          refusal(session, parameter.name(), value)
              .ifPresent(why -> refused.add(parameter.name() + "=" + value + ": " + why));
        }
        refusal(session, parameter.name(), running.getOrDefault(parameter.name(), ""));
      }
    }

    assertThat(refused).isEmpty();
  }

  private static List<String> allowed(Parameter parameter) {
    var values = new ArrayList<>(parameter.range().values());
    BigDecimal least = parameter.range().minimum();
    BigDecimal most = parameter.range().maximum();
    // The server refuses a maxclients above its limit of open files, even within the setting's
    // range.
    if (least != null && most != null && !parameter.name().equals("maxclients")) {
      values.addAll(List.of(least.toPlainString(), most.toPlainString()));
    }
    return values;
  }

  private static Optional<String> refusal(RedisSession session, String name, String value) {
    try {
      session.call("CONFIG", "SET", name, value);
      return Optional.empty();
    } catch (RedisFailure e) {
      return Optional.of(e.message());
    }
  }

  private Map<String, String> running() throws RedisFailure {
    try (RedisSession session = unit.session("admin")) {
      return session.pairs("CONFIG", "GET", "*");
    }
  }

  @Test
  void settingsChangeWhileItRunsAllOrNone(@TempDir Path folder) {
    LiveParameters live = unit.lifecycle().live().orElseThrow();
    Path before = unit.render(Map.of(), folder.resolve("before"));
    Path after =
        unit.render(
            Map.of("hz", "20", "maxmemory", "50M", "save", "60 5", "databases", "3"),
            folder.resolve("after"));

    List<ParameterChange> changes = live.changes(unit.instance(), before, after);
    List<ParameterChange> dynamic =
        changes.stream().filter(change -> change.impact() == Impact.DYNAMIC).toList();

    assertThat(changes)
        .extracting(ParameterChange::name)
        .containsExactly("databases", "hz", "maxmemory", "save");
    live.apply(unit.instance(), dynamic);
    assertThat(unit.call("CONFIG", "GET", "maxmemory")).contains("52428800");
    assertThat(live.drift(unit.instance(), after)).singleElement().asString().contains("databases");

    var bad = new ArrayList<>(live.changes(unit.instance(), after, before));
    bad.removeIf(change -> change.impact() != Impact.DYNAMIC);
    bad.add(new ParameterChange("maxmemory-policy", "", "nonsense", Impact.DYNAMIC));
    assertThatThrownBy(() -> live.apply(unit.instance(), bad))
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("no setting was changed");
    assertThat(unit.call("CONFIG", "GET", "hz")).contains("20");

    bad.removeLast();
    live.apply(unit.instance(), bad);
    assertThat(live.drift(unit.instance(), before)).isEmpty();
  }

  @Test
  void aClientLimitThatCouldNotBeRevertedIsRefused() {
    var change = new ParameterChange("maxclients", "", "1", Impact.DYNAMIC);

    assertThatThrownBy(
            () -> unit.lifecycle().live().orElseThrow().apply(unit.instance(), List.of(change)))
        .hasMessageEndingWith("UPM and replication need at least 10 connections");
    assertThat(unit.call("PING")).isEqualTo("PONG");
  }

  @Test
  void usersMayDoWhatTheyAreFor() throws RedisFailure {
    try (RedisSession application = unit.session("default")) {
      application.call("SET", "k", "v");
      assertThatThrownBy(() -> application.call("CONFIG", "GET", "masterauth"))
          .hasMessageContaining("NOPERM");
    }
    assertThatThrownBy(() -> unit.session("default", "wrong")).hasMessageContaining("WRONGPASS");
    assertThat(unit.call("ACL", "GETUSER", "default")).doesNotContain("nopass");
  }

  @Test
  void aChangedPasswordIsAcceptedAlongWithThePreviousOne() throws RedisFailure {
    LiveAccounts live = unit.lifecycle().liveAccounts().orElseThrow();
    Accounts former = user -> unit.accounts().password(user);
    String old = Optional.ofNullable(unit.passwords().get("admin")).orElseThrow();
    Accounts wanted =
        user -> user.equals("admin") ? Optional.of(Password.of("next")) : former.password(user);

    assertThat(live.change(unit.instance(), wanted, user -> Optional.empty())).isEmpty();
    unit.session("admin", old).close();
    unit.session("admin", "next").close();

    unit.passwords().put("admin", "next");
    Accounts before = user -> Optional.of(Password.of(old)).filter(one -> user.equals("admin"));
    for (int repeated = 0; repeated < 2; repeated++) {
      assertThat(live.settle(unit.instance(), before)).isEmpty();
    }
    // The ACL file must match the running server's users.
    unit.box().own();
    unit.call("ACL", "LOAD");
    unit.session("admin", "next").close();
    assertThatThrownBy(() -> unit.session("admin", old)).hasMessageContaining("WRONGPASS");
  }

  /** A server that runs a long script is healthy, but answers BUSY to every client. */
  @Test
  void saysWhatKeepsItBusy() throws Exception {
    unit.call("CONFIG", "SET", "busy-reply-threshold", "20");
    Thread script =
        Thread.ofVirtual()
            .start(() ->
                assertThatThrownBy(() -> unit.call("EVAL", "while true do end", "0"))
                    .isInstanceOf(IllegalStateException.class));

    await()
        .atMost(RedisUnit.PATIENCE)
        .untilAsserted(() ->
            assertThat(unit.probe().reason())
                .isEqualTo(
                    "BUSY with a script: SCRIPT KILL ends it, unless it has already written data"));
    assertThat(unit.probe().ready()).isTrue();
    unit.call("SCRIPT", "KILL");
    script.join();
    unit.call("CONFIG", "SET", "busy-reply-threshold", "5000");
    await().atMost(RedisUnit.PATIENCE).until(() -> unit.probe().reason().isEmpty());
  }

  /** {@code ACL SETUSER} creates a user disabled and without permissions. */
  @Test
  void anAccountThatComesLaterMayDoWhatItIsFor() throws RedisFailure {
    LiveAccounts live = unit.lifecycle().liveAccounts().orElseThrow();
    Accounts wanted =
        user ->
            user.equals("monitor") ? Optional.of(Password.of("m")) : unit.accounts().password(user);

    assertThat(live.change(unit.instance(), wanted, user -> Optional.empty())).isEmpty();

    try (RedisSession monitor = unit.session("monitor", "m")) {
      assertThat(monitor.call("INFO", "server")).contains("redis_version");
      assertThatThrownBy(() -> monitor.call("GET", "k")).hasMessageContaining("NOPERM");
    }
  }

  @Test
  void dataAndSavedUsersOutliveACrash() throws Exception {
    unit.call("SET", "kept", "1");
    unit.call("ACL", "SETUSER", "guest", "on", ">guest", "~public:*", "+get");
    unit.call("ACL", "SAVE");
    // By default the AOF is synced every second, but killing only the process loses nothing.
    unit.kill();
    assertThat(unit.probe().facts()).containsEntry("listening", "no");

    unit.start();

    assertThat(unit.call("GET", "kept")).isEqualTo("1");
    unit.session("guest", "guest").close();
    unit.stop();
    unit.start();
    assertThat(unit.call("GET", "kept")).isEqualTo("1");
  }
}
