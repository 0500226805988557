package io.upm.plugin.postgresql.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.host.capability.CapabilityActions;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.PluginException;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks an upgrade from a container of the target image, while the old server serves. */
@Tag("side-by-side")
class PostgresRehearsalIT {
  private final List<String> images = PostgresUnit.IMAGES.all();
  private final List<PostgresUnit> units = new ArrayList<>();

  private record Agent(ProcessRunner processes, Accounts accounts, Clock clock)
      implements AgentContext {}

  @AfterEach
  void close() {
    units.forEach(PostgresUnit::close);
  }

  @Test
  void rehearsesTheAwkwardDatabaseAndRunsAnOwnersCodeOnlyWithConsent() throws IOException {
    PostgresUnit old = unit(oldest()).start();
    PostgresUnit target = unit(images.getLast());
    old.sql("CREATE DATABASE " + Quoted.identifier("-größe 'x'=?"));
    PostgresAwkwardDatabase.run("create", old);

    checkImage(old, target);
    assertThat(checkData(old, target)).contains("still has to be prepared: upm run pg prepare-");
    assertThat(target.instance().layout().data()).isDirectoryNotContaining("glob:**/rehearsal-*");

    PostgresAwkwardDatabase.run("constants", old);
    assertThatThrownBy(() -> checkImage(old, target))
        .hasMessageContainingAll("column computed", "trustOwners");
    assertThatThrownBy(() -> checkData(old, target)).hasMessageContaining("trustOwners");

    old.run(PrepareUpgrade.NAME, new PrepareUpgrade.Parameters(version(target), null, true));
    assertThat(checkData(old, target)).doesNotContain("prepared");
    assertThatThrownBy(() -> checkImage(old, target)).hasMessageContaining("ran as superuser");
  }

  @Test
  void restoresNoDumpWhoseFunctionsWereRenamedAfterTheirCheck() {
    PostgresUnit old = unit(oldest()).start();
    PostgresUnit target = unit(images.getLast());
    old.sql("CREATE FUNCTION rate() RETURNS int RETURN 1");
    ProcessRunner renaming =
        (spec, input, limit) -> {
          if (spec.command().getFirst().endsWith("/pg_dump")) {
            old.sql("ALTER FUNCTION rate RENAME TO other", "ALTER FUNCTION other RENAME TO rate");
          }
          return target.box().run(spec, input, limit);
        };
    target.configure();
    var agent = new Agent(renaming, target.agent().accounts(), Clock.systemUTC());

    assertThatThrownBy(() ->
            new PostgresImageCheck(asUpgraded(old, target), agent).run(old.instance().version()))
        .hasMessage("The schema of database postgres has changed during the check.")
        .hasFieldOrPropertyWithValue("kind", PluginException.Kind.TRANSIENT);
  }

  @Test
  void refusesAMissingExtensionAndASchemaThatTheTargetRejects() {
    PostgresUnit old = unit(tagged("17.12")).start();
    PostgresUnit target = unit(tagged("18.6"));
    old.sql("CREATE TABLE t AS SELECT generate_series(1, 100) id", "CREATE EXTENSION vector");

    assertThatThrownBy(() -> checkData(old, target)).hasMessageContaining("vector in postgres");
    old.run(PrepareUpgrade.NAME, new PrepareUpgrade.Parameters(version(target), "vector", null));
    checkData(old, target);
    assertThatThrownBy(() -> checkImage(old, target))
        .hasMessageStartingWith("The image lacks the extensions vector in postgres.");

    old.sql("DROP EXTENSION vector");
    assertThatThrownBy(() -> checkImage(old, target))
        .hasMessageContainingAll("would fail to recreate database postgres", "pg_attver")
        .hasFieldOrPropertyWithValue("kind", PluginException.Kind.USER);
  }

  @Test
  void refusesAnImageOfTheSameVersionThatLacksALocaleOrAServer() {
    PostgresUnit old = unit(images.getLast());
    PostgresUnit target = unit(images.getLast());
    old.box().exec("0:0", List.of("cp", "-r", "/usr/lib/locale/C.utf8", "/usr/lib/locale/eo.utf8"));
    old.start();
    checkImage(old, target);

    old.sql("CREATE DATABASE books TEMPLATE template0 LOCALE 'eo.utf8'");
    assertThatThrownBy(() -> checkImage(old, target))
        .hasMessageStartingWith("The image lacks the locales eo.utf8 in books.");

    // A new image may be the fix for a server that is down.
    old.stop();
    checkImage(old, target);

    String server = PostgresPrograms.of(target.instance()).folder() + "/postgres";
    target.box().exec("0:0", List.of("cp", "/bin/false", server));
    assertThatThrownBy(() -> checkImage(old, target)).hasMessageContaining("server doesn't run");
  }

  @Test
  void saysHowToAdmitTheRehearsalIfTheSuperuserIsLimited() {
    PostgresUnit old = unit(oldest());
    old.parameters().put("superuser_networks", "none");
    old.launch();
    await().atMost(PostgresUnit.PATIENCE).until(() -> old.probe().reason().contains("rejects"));
    PostgresUnit target = unit(images.getLast());

    assertThatThrownBy(() -> checkImage(old, target))
        .hasMessageContaining("to spec.parameters.superuser_networks");
  }

  @Test
  void preparesNothingWithProgramsThatDontRunFromACopy() {
    PostgresUnit old = unit(oldest()).start();
    PostgresUnit target = unit(images.getLast());
    String server = PostgresPrograms.of(old.instance()).folder() + "/postgres";
    String wrap =
        "mv $0 $0.real; printf '#!/bin/sh\\nexec %s.real \"$@\"\\n' $0 >$0; chmod a+rx $0";
    old.box().exec("0:0", List.of("sh", "-c", wrap, server));

    assertThatThrownBy(() ->
            old.run(
                PrepareUpgrade.NAME, new PrepareUpgrade.Parameters(version(target), null, null)))
        .hasMessageContaining("doesn't run from the data volume");
    assertThat(checkData(old, target)).contains("still has to be prepared");
  }

  private static String checkData(PostgresUnit old, PostgresUnit target) {
    return old.run(UpgradeActions.CHECK, new CapabilityActions.TargetVersion(version(target)))
        .message();
  }

  private static void checkImage(PostgresUnit old, PostgresUnit target) {
    target.configure();
    target.lifecycle().checkUpgrade(asUpgraded(old, target), old.instance().version());
  }

  /** Returns the old unit's identity and port, with the target's version and volumes. */
  private static Instance asUpgraded(PostgresUnit old, PostgresUnit target) {
    Instance own = target.instance();
    return new Instance(
        old.instance().identity(),
        own.version(),
        own.mode(),
        own.limits(),
        own.layout(),
        own.settings(),
        old.instance().ports(),
        List.of());
  }

  private static String version(PostgresUnit unit) {
    return unit.instance().version().toString();
  }

  private String oldest() {
    assumeTrue(images.size() > 1, "there are no images of two series");
    return images.getFirst();
  }

  private String tagged(String version) {
    List<String> found = images.stream().filter(image -> image.endsWith(":" + version)).toList();
    assumeTrue(!found.isEmpty(), "there is no image of " + version);
    return found.getFirst();
  }

  private PostgresUnit unit(String image) {
    units.add(new PostgresUnit(image));
    return units.getLast();
  }
}
