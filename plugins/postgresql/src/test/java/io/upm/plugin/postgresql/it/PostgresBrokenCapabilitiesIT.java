package io.upm.plugin.postgresql.it;

import static io.upm.plugin.postgresql.it.BrokenPostgres.withAction;
import static io.upm.plugin.postgresql.it.BrokenPostgres.withLifecycle;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.BrokenPostgres.Call;
import io.upm.records.capability.ImportCodec;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Instance;
import io.upm.testkit.DataSafetyError;
import io.upm.testkit.PluginUnderTest;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.engine.TestUnit;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

/** Shows that each contract fails for a plugin that is broken on purpose. */
class PostgresBrokenCapabilitiesIT {
  private static final String LOSE_A_RECORD = "DELETE FROM public.records WHERE n = 1";
  private static final ActionResult DONE = new ActionResult("Done.", Map.of());

  @Test
  void aBackupThatLacksARecordFails() {
    PluginUnderTest plugin =
        withAction(
            "physical-backup",
            call -> {
              sql(call.context().instance(), LOSE_A_RECORD);
              ActionResult backup = call.proceed();
              sql(call.context().instance(), "INSERT INTO public.records VALUES (1)");
              return backup;
            });

    assertFails(plugin, CapabilityContracts::backups, "every acknowledged record")
        .isInstanceOf(DataSafetyError.class)
        .hasMessageContaining("The restored server lacks 1 of 5 acknowledged writes");
  }

  @Test
  void aRestoreThatDeletesTheOldDataFirstFails() {
    PluginUnderTest plugin =
        withAction(
            "restore",
            call -> {
              if (call.parameters().containsKey(ActionDescriptor.OVERWRITE)) {
                Directories.delete(PostgresLayout.of(call.context().instance()).data());
              }
              return call.proceed();
            });

    assertFails(plugin, CapabilityContracts::backups, "keeps the old data")
        .isInstanceOf(DataSafetyError.class)
        .hasMessageContaining("the damaged restore keeps the old data");
  }

  @Test
  void aDiscardThatCannotBeRepeatedFails() {
    var discarded = new AtomicBoolean();
    PluginUnderTest plugin =
        withAction(
            "discard-backup",
            call -> {
              if (discarded.getAndSet(true)) {
                throw PluginException.user("There is no such backup.");
              }
              return call.proceed();
            });

    assertFails(plugin, CapabilityContracts::backups, "discarding twice")
        .hasMessageContaining("discarding a backup that no longer exists");
  }

  @Test
  void anActivityThatAlwaysShowsLiteralsFails() {
    PluginUnderTest plugin =
        withLifecycle(
            "activity",
            (_, real) ->
                ((Optional<?>) real.call())
                    .map(EngineActivity.class::cast)
                    .<EngineActivity>map(activity ->
                        (instance, _, timeout) ->
                            activity.tables(instance, EngineActivity.Literals.SHOWN, timeout)));

    assertFails(plugin, CapabilityContracts::activity, "hidden literals")
        .hasMessageContaining("the tables with hidden literals");
  }

  @Test
  void aTerminationThatDoesNothingFails() {
    PluginUnderTest plugin = withAction(EngineActivity.TERMINATE, _ -> DONE);

    assertFails(plugin, CapabilityContracts::activity, "can be ended")
        .hasMessageContaining("is still there");
  }

  @Test
  void anUpgradeCheckThatWritesFails() {
    PluginUnderTest plugin =
        withAction(UpgradeActions.CHECK, call -> proceedThen(call, LOSE_A_RECORD));

    assertFails(plugin, CapabilityContracts::upgradeCheck, "changes nothing")
        .hasMessageContaining("The checked server lacks 1 of 5 acknowledged writes");
  }

  @Test
  void aRestoreThatPassesItsTargetFails() {
    PluginUnderTest plugin =
        withAction(
            "restore",
            call -> {
              call.parameters().put("until", "latest");
              return call.proceed();
            });

    assertFails(plugin, CapabilityContracts::logArchive, "restore exactly")
        .hasMessageContaining("has records that it must not have");
  }

  @Test
  void aRestoreThatHidesAGapFails() {
    PluginUnderTest plugin =
        withAction(
            "restore",
            call -> {
              try {
                return call.proceed();
              } catch (PluginException gap) {
                call.parameters().remove("until");
                return call.proceed();
              }
            });

    assertFails(plugin, CapabilityContracts::logArchive, "gap")
        .isInstanceOf(DataSafetyError.class)
        .hasMessageContaining("restored across a gap lacks");
  }

  @Test
  void aRecoveryThatOverwritesTheLiveTableFails() {
    PluginUnderTest plugin =
        withAction(RecoveryActions.LOAD, call -> proceedThen(call, "TRUNCATE public.records"));

    assertFails(plugin, CapabilityContracts::recovery, "overwrites nothing")
        .isInstanceOf(DataSafetyError.class)
        .hasMessageContaining("the live table lacks 5 of 5");
  }

  @Test
  void aCutoverThatLeavesTheSourceWritableFails() {
    PluginUnderTest plugin =
        withAction(
            ImportCodec.Step.CUTOVER.action(),
            call -> {
              ActionResult cutover = call.proceed();
              int sourcePort = (Integer) requireNonNull(call.parameters().get("port"));
              sql(sourcePort, ImportCodec.decodeUnfence(cutover.values()));
              return cutover;
            });

    assertFails(plugin, CapabilityContracts::imports, "never two writers")
        .isInstanceOf(DataSafetyError.class)
        .hasMessageContaining("two writers");
  }

  @Test
  void anAbortThatLeavesItsObjectsOnTheSourceFails() {
    PluginUnderTest plugin =
        withAction(
            ImportCodec.Step.ABORT.action(),
            call -> {
              call.parameters().put("targetOnly", true);
              return call.proceed();
            });

    assertFails(plugin, CapabilityContracts::imports, "an abort")
        .hasMessageContaining("the source after an abort");
  }

  @Test
  void aSwitchoverThatLosesARecordFails() {
    PluginUnderTest plugin =
        withLifecycle(
            "probe",
            (arguments, real) -> {
              var instance = (Instance) arguments[0];
              if (instance.identity().set().equals("standby")) {
                try {
                  sql(instance, LOSE_A_RECORD);
                } catch (SQLException readOnly) {
                  // It succeeds only after the promotion.
                }
              }
              return real.call();
            });

    assertFails(plugin, CapabilityContracts::standby, "a demotion loses nothing")
        .isInstanceOf(DataSafetyError.class)
        .hasMessageContaining("The server that has taken over lacks 1 of");
  }

  private static ActionResult proceedThen(Call call, String statement) throws SQLException {
    ActionResult result = call.proceed();
    sql(call.context().instance(), statement);
    return result;
  }

  private static void sql(Instance instance, String statement) throws SQLException {
    sql(requireNonNull(instance.ports().get(PostgresEngine.PORT.name())), statement);
  }

  private static void sql(int port, String statement) throws SQLException {
    var login =
        new PostgresLogin(
            "127.0.0.1",
            port,
            PostgresEngine.ADMIN.defaultUser(),
            Password.of(TestUnit.PASSWORD),
            new PostgresWorkload().database());
    try (PostgresSession session = PostgresSession.open(login, PostgresUnit.PATIENCE)) {
      session.run(statement);
    }
  }

  /** Runs the first check of a contract whose name has these words. */
  private static AbstractThrowableAssert<?, ? extends Throwable> assertFails(
      PluginUnderTest plugin,
      Function<CapabilityContracts, Stream<DynamicTest>> contract,
      String words) {
    DynamicTest check =
        contract
            .apply(new PostgresContracts(plugin) {})
            .filter(one -> one.getDisplayName().contains(words))
            .findFirst()
            .orElseThrow();
    return assertThatThrownBy(check.getExecutable()::execute).isInstanceOf(AssertionError.class);
  }
}
