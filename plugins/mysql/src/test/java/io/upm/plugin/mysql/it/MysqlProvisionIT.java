package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.provision.ApplyDatabase;
import io.upm.plugin.mysql.provision.ApplyUser;
import io.upm.plugin.mysql.provision.ApplyUser.Grant;
import io.upm.plugin.mysql.provision.DropDatabase;
import io.upm.plugin.mysql.provision.DropUser;
import io.upm.plugin.mysql.provision.EndUserSessions;
import io.upm.plugin.mysql.provision.MysqlServerPasswords;
import io.upm.plugin.mysql.provision.Privilege;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests declared databases and users on a real server. */
@ParameterizedClass(name = "{0}")
@MethodSource("units")
final class MysqlProvisionIT {
  private static final String PRIVILEGES =
      "SELECT table_schema AS place, privilege_type AS privilege FROM"
          + " information_schema.schema_privileges WHERE grantee = '''app''@''%'''";

  private final MysqlUnit unit;
  private final Map<String, String> secret = new HashMap<>(Map.of("app", "first"));

  MysqlProvisionIT(MysqlUnit unit) {
    this.unit = unit;
  }

  static Stream<MysqlUnit> units() {
    return new LocalImages("mysql")
        .all().stream().map(image -> MysqlUnit.running(MysqlUnit.Plan.of(image, "standalone", 0)));
  }

  @AfterEach
  void clean() {
    unit.run("SET GLOBAL read_only = 0");
    unit.run("DROP DATABASE IF EXISTS shop_eu");
    unit.run("DROP USER IF EXISTS 'app'@'%', 'app'@'10.%'");
  }

  @Test
  void aDatabaseIsMadeOnceChangedAndDropped() {
    ActionResult made = database("utf8mb4", "utf8mb4_bin");
    assertThat(made.message()).isEqualTo("database shop_eu was created");
    assertThat(made.values())
        .containsEntry("characterSet", "utf8mb4")
        .containsEntry("collation", "utf8mb4_bin");
    unit.run("CREATE TABLE shop_eu.t (id INT PRIMARY KEY)");

    String history = history();
    assertThat(database("utf8mb4", "utf8mb4_bin").message())
        .isEqualTo("database shop_eu is up to date");
    assertThat(history()).as("nothing was written").isEqualTo(history);

    assertThat(database("latin1", null).message()).isEqualTo("database shop_eu has new defaults");
    assertThat(unit.value("SELECT COUNT(*) FROM shop_eu.t")).isEqualTo("0");

    assertRefused(() -> database("klingon", null), "options: this server has no");

    new DropDatabase().run(new DropDatabase.Parameters("shop_eu"), new Context());
    new DropDatabase().run(new DropDatabase.Parameters("shop_eu"), new Context());
    assertThat(unit.rows("SHOW DATABASES LIKE 'shop\\_eu'")).isEmpty();
  }

  @Test
  void aUserIsGivenWhatIsMissingAndLosesWhatIsTooMuch() {
    database(null, null);
    assertThat(user(false, Privilege.SELECT, Privilege.INSERT).message())
        .isEqualTo("user app@%: was created; gains privileges in shop_eu");
    assertThat(privileges()).containsExactlyInAnyOrder("shop\\_eu SELECT", "shop\\_eu INSERT");
    assertThat(takes("first")).isTrue();

    String history = history();
    assertThat(user(false, Privilege.SELECT, Privilege.INSERT).message())
        .isEqualTo("user app@%: is up to date");
    assertThat(history()).as("nothing was written").isEqualTo(history);

    unit.run("GRANT SELECT ON `shop_eu`.* TO 'app'@'%' WITH GRANT OPTION");
    unit.run("GRANT DELETE ON `mysql`.* TO 'app'@'%'");
    user(false, Privilege.SELECT, Privilege.UPDATE);
    assertThat(privileges()).containsExactlyInAnyOrder("shop\\_eu SELECT", "shop\\_eu UPDATE");

    user(false, Privilege.ALL);
    assertThat(privileges()).hasSize(Privilege.values().length - 1);
    user(false);
    assertThat(privileges()).isEmpty();
  }

  @Test
  void onlyTheCurrentPasswordMatchesWhatIsStored() {
    user(false);
    secret.put("app", "second");
    user(false);
    unit.run("CREATE USER 'app'@'10.%' IDENTIFIED BY 'first'");
    unit.run("SET GLOBAL read_only = 1");
    var users = new ArrayList<>(List.of(new ServerPasswords.UserAtHost("app", "%")));
    users.add(new ServerPasswords.UserAtHost("missing", "%"));
    unit.passwords()
        .keySet()
        .forEach(name -> users.add(new ServerPasswords.UserAtHost(name, /* host= */ "")));
    var stored =
        new MysqlServerPasswords()
            .read(
                unit.instance(),
                user ->
                    List.of(
                        Password.of("stale"), Password.of(unit.passwords().getOrDefault(user, ""))),
                users);

    assertThat(stored).doesNotContainKey("missing");
    assertThat(stored.get("app")).accepts(Password.of("second")).rejects(Password.of("first"));
    unit.passwords()
        .forEach((name, password) ->
            assertThat(stored.get(name)).as(name).accepts(Password.of(password)));
  }

  @Test
  void givesAndRevokesDeclaredGlobalPrivilegesAndKeepsManualOnes() {
    var both = new ApplyUser.Options(" True", "yes");
    assertThat(userWith(both))
        .endsWith("gains REPLICATION CLIENT, REPLICATION SLAVE; gains FLUSH_TABLES");
    String history = history();
    userWith(both);
    assertThat(history()).as("nothing was written").isEqualTo(history);
    assertThatThrownBy(() -> asApp("ALTER USER 'app'@'%' ATTRIBUTE '{\"upm:REPLICATION\": null}'"))
        .hasMessageContaining("Access denied");
    secret.put("app", "second");
    userWith(both);
    user(true);
    assertThat(unit.rows("SHOW GRANTS FOR app")).singleElement().asString().contains("USAGE");

    unit.run("GRANT REPLICATION SLAVE ON *.* TO app");
    assertThat(userWith(null)).endsWith("is up to date");
    userWith(new ApplyUser.Options("false", null));
    assertThat(unit.value("SHOW GRANTS FOR app")).contains("USAGE");
  }

  @Test
  void overlappingGrantsAddUp() throws SQLException {
    Grant[] grants = {
      new Grant("shop_*", List.of(Privilege.CREATE)),
      new Grant("shop_e*", List.of(Privilege.INSERT)),
      new Grant("shop_eu", List.of(Privilege.SELECT))
    };
    userWith(null, grants);
    assertThat(userWith(null, grants)).endsWith("is up to date");

    asApp("CREATE DATABASE shop_eu");
    asApp("CREATE TABLE shop_eu.t (id INT PRIMARY KEY)");
    asApp("INSERT INTO shop_eu.t SELECT COUNT(*) FROM shop_eu.t");
    assertThatThrownBy(() -> asApp("CREATE DATABASE shops")).hasMessageContaining("Access denied");
  }

  @Test
  void usersWhoseNamesDifferInCaseAreTwo() {
    database(null, null);
    unit.run("CREATE USER 'App'@'%'");
    unit.run("GRANT SELECT ON `shop\\_eu`.* TO 'App'@'%'");

    assertThat(user(false, Privilege.SELECT).message())
        .isEqualTo("user app@%: was created; gains privileges in shop_eu");

    unit.run("DROP USER 'App'@'%'");
  }

  @Test
  void namesAreNoPatternsWhereTheServerRevokesPartially() {
    database(null, null);
    unit.run("SET GLOBAL partial_revokes = 1");
    try {
      user(false, Privilege.SELECT);
      assertThat(privileges()).containsExactly("shop_eu SELECT");
      assertThat(user(false, Privilege.SELECT).message()).isEqualTo("user app@%: is up to date");
      assertThat(reads("shop_eu")).isTrue();
    } finally {
      unit.run("SET GLOBAL partial_revokes = 0");
    }
  }

  @Test
  void bothPasswordsAreAcceptedUntilThePreviousOneIsDiscarded() {
    user(false);
    secret.put("app", "second");
    ActionResult changed = user(false);
    assertThat(changed.values()).containsEntry("formerPasswordKept", "true");
    assertThat(takes("first")).isTrue();
    assertThat(takes("second")).isTrue();

    // A repeated call, as after a crash, keeps the previous password and reports that.
    assertThat(user(false).values()).containsEntry("formerPasswordKept", "true");
    assertThat(takes("first")).isTrue();

    assertThat(user(true).values()).doesNotContainKey("formerPasswordKept");
    assertThat(takes("first")).isFalse();
    assertThat(takes("second")).isTrue();
    assertThat(user(true).message()).isEqualTo("user app@%: is up to date");

    // The password changes again just when the previous one is due to be discarded. No client is
    // locked out.
    secret.put("app", "third");
    user(true);
    assertThat(takes("second")).isTrue();
    assertThat(takes("third")).isTrue();
  }

  @Test
  void aDropEndsTheUsersSessions() throws SQLException {
    secret.put("app", "second");
    user(false);
    try (MysqlSession open = unit.session("app", "second")) {
      new DropUser().run(new DropUser.Parameters("app", "%"), new Context());

      assertThatThrownBy(() -> open.value("SELECT 1")).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void aDropEndsOnlyTheSessionsThatItsHostAdmits() throws SQLException {
    secret.put("app", "second");
    user(false);
    userFrom("192.0.2.%");
    try (MysqlSession open = unit.session("app", "second")) {
      new DropUser().run(new DropUser.Parameters("app", "192.0.2.%"), new Context());
      assertThat(open.value("SELECT 1")).isEqualTo("1");

      userFrom("10.%");
      new DropUser().run(new DropUser.Parameters("app", "%"), new Context());
      assertThatThrownBy(() -> open.value("SELECT 1")).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void aReplicaEndsTheSessionsOnceItHasTheDrop() throws SQLException {
    secret.put("app", "second");
    user(false);
    var app = new DropUser.Parameters("app", "%");
    try (MysqlSession open = unit.session("app", "second");
        MysqlSession applier =
            MysqlSession.open(
                MysqlLogin.administrator(new Context().instance(), new Context().accounts()),
                Duration.ofSeconds(20))) {
      assertThatThrownBy(() -> new EndUserSessions().run(app, new Context()))
          .hasMessageContaining("has not been replicated yet");
      applier.run("DROP USER 'app'@'%'");
      assertThat(open.value("SELECT 1")).isEqualTo("1");
      applier.run("SET GLOBAL super_read_only = ON");
      try {
        new EndUserSessions().run(app, new Context());
      } finally {
        applier.run("SET GLOBAL read_only = OFF");
      }

      assertThatThrownBy(() -> open.value("SELECT 1")).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void aUserFromElsewhereIsCheckedTooAndDropped() {
    assertThat(userFrom("10.%").message()).startsWith("user app@10.%: was created");
    assertThat(userFrom("10.%").message()).isEqualTo("user app@10.%: is up to date");
    secret.put("app", "second");
    assertThat(userFrom("10.%").message()).isEqualTo("user app@10.%: has a new password");

    new DropUser().run(new DropUser.Parameters("app", "10.%"), new Context());
    new DropUser().run(new DropUser.Parameters("app", "10.%"), new Context());
    assertThat(unit.rows("SELECT 1 FROM mysql.user WHERE user = 'app'")).isEmpty();
  }

  @Test
  void otherPlainPasswordsAreComparedAsThatServerKeepsThem() {
    for (String plain : List.of("a", "x".repeat(213), "pässword ✓", " $A$005$ ' \" \\ ")) {
      secret.put("app", plain);
      user(false);
      assertThat(user(false).message()).isEqualTo("user app@%: is up to date");
      assertThat(takes(plain)).isTrue();
    }
  }

  @Test
  void whatMustNotBeIsRefusedWithOneMessage() {
    assertRefused(
        () ->
            new ApplyUser()
                .run(
                    new ApplyUser.Parameters("replication", "%", "app", List.of(), null, null),
                    new Context()),
        "user \"replication\" is a system account of the UnitSet");
    assertRefused(
        () -> new DropUser().run(new DropUser.Parameters("root", "%"), new Context()),
        "user \"root\" is a system account of the UnitSet");
    secret.put("app", "");
    assertRefused(() -> user(false), "the Secret has no password under the key \"app\"");
    secret.remove("app");
    assertRefused(() -> user(false), "the Secret has no password under the key \"app\"");
    assertThat(unit.rows("SELECT 1 FROM mysql.user WHERE user = 'app'")).isEmpty();
  }

  @Test
  void aPasswordAgainstTheServersPolicyIsRefusedAndNotShown() {
    unit.run("INSTALL COMPONENT 'file://component_validate_password'");
    try {
      assertRefused(() -> user(false), "the server's password policy does not allow");
    } finally {
      unit.run("UNINSTALL COMPONENT 'file://component_validate_password'");
    }
  }

  @Test
  void aServerThatTakesNoWritesSaysSoAndMayBeAskedAgain() {
    unit.run("SET GLOBAL read_only = 1");

    assertThatThrownBy(() -> database(null, null))
        .isInstanceOfSatisfying(
            PluginException.class,
            e -> assertThat(e.kind()).isEqualTo(PluginException.Kind.TRANSIENT))
        .hasMessage("this server is read-only");
  }

  private static void assertRefused(
      org.assertj.core.api.ThrowableAssert.ThrowingCallable work, String sentence) {
    assertThatThrownBy(work)
        .isInstanceOfSatisfying(
            PluginException.class, e -> assertThat(e.kind()).isEqualTo(PluginException.Kind.USER))
        .hasMessageContaining(sentence)
        .message()
        .doesNotContain("first");
  }

  private ActionResult database(@Nullable String characterSet, @Nullable String collation) {
    return new ApplyDatabase()
        .run(
            new ApplyDatabase.Parameters(
                "shop_eu", new ApplyDatabase.Options(characterSet, collation)),
            new Context());
  }

  private ActionResult user(boolean discardFormer, Privilege... privileges) {
    return new ApplyUser()
        .run(
            new ApplyUser.Parameters(
                "app",
                "%",
                "app",
                privileges.length == 0
                    ? List.of()
                    : List.of(new Grant("shop_eu", List.of(privileges))),
                discardFormer,
                null),
            new Context());
  }

  private String userWith(ApplyUser.@Nullable Options options, Grant... grants) {
    var declared = new ApplyUser.Parameters("app", "%", "app", List.of(grants), null, options);
    return new ApplyUser().run(declared, new Context()).message();
  }

  private void asApp(String statement) throws SQLException {
    try (MysqlSession session = unit.session("app", "first")) {
      session.run(statement);
    }
  }

  private ActionResult userFrom(String host) {
    return new ApplyUser()
        .run(new ApplyUser.Parameters("app", host, "app", List.of(), null, null), new Context());
  }

  /** Returns the GTIDs that the server has executed. */
  private String history() {
    return unit.value("SELECT @@GLOBAL.gtid_executed");
  }

  private List<String> privileges() {
    return unit.rows(PRIVILEGES).stream()
        .map(row -> row.get("place") + " " + row.get("privilege"))
        .toList();
  }

  /** Whether the user can see that database. */
  private boolean reads(String database) {
    try (MysqlSession session = unit.session("app", "first")) {
      return !session.rows("SHOW DATABASES LIKE '" + database + "'").isEmpty();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private boolean takes(String password) {
    try {
      unit.session("app", password).close();
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  private final class Context extends MysqlUnitContext {
    Context() {
      super(unit);
    }

    @Override
    public Optional<Password> secret(String key) {
      return Optional.ofNullable(secret.get(key)).map(Password::of);
    }
  }
}
