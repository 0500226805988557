package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.capability.CapabilityActions;
import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.kit.recovery.RecoverySteps;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlInstances;
import io.upm.plugin.mysql.backup.pitr.BinlogAccidents;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.recovery.MysqlRecoveryEngine;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.RecoveryParameters;
import io.upm.spi.instance.Instance;
import io.upm.testkit.engine.S3Server;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Calls the actions of one recovery. A server before its accident stands in for the temporary one.
 */
final class MysqlRecoveryCalls {
  private static final AtomicInteger IDS = new AtomicInteger();

  private final String id = Integer.toHexString(IDS.incrementAndGet());
  private final S3Server store;
  private final String database;
  private final List<String> tables;
  private final Set<String> activities = Collections.synchronizedSet(new LinkedHashSet<>());
  private ExportedDump dump = new ExportedDump("", "", 0);

  private int tablesPerStatement = MysqlRecoveryEngine.TABLES_PER_STATEMENT;

  private MysqlRecoveryCalls(S3Server store, String database, List<String> tables) {
    this.store = store;
    this.database = database;
    this.tables = tables;
  }

  private class RecordingContext extends BackupContext {
    RecordingContext(MysqlUnit unit) {
      super(unit, BackupContext.KEY);
    }

    @Override
    public void progress(Progress progress) {
      activities.add(progress.message());
    }
  }

  /** Returns what the progress has named so far, in order. */
  List<String> activities() {
    return List.copyOf(activities);
  }

  /** Without tables, it exports the whole database. */
  static MysqlRecoveryCalls export(
      MysqlUnit unit, S3Server store, String database, String... tables) {
    var calls = new MysqlRecoveryCalls(store, database, List.of(tables));
    var context =
        calls.new RecordingContext(unit) {
          @Override
          public Instance instance() {
            return asTemporary(unit);
          }
        };
    calls.dump =
        RecoveryCodec.decodeDump(calls.call(RecoveryActions.EXPORT, unit, context)).orElseThrow();
    return calls;
  }

  static void createRestorePoint(String name, MysqlUnit unit) {
    steps(new MysqlRecoveryEngine(new EventRefresh()))
        .createRestorePoint(name, new MysqlUnitContext(unit));
  }

  private static RecoverySteps steps(MysqlRecoveryEngine engine) {
    return new RecoverySteps(
        MysqlEngine.DESCRIPTOR,
        engine,
        new BinlogAccidents(),
        Optional.empty(),
        InstantSource.system());
  }

  static Instance asTemporary(MysqlUnit unit) {
    return MysqlInstances.anInstance()
        .version(unit.instance().version().toString())
        .mode(unit.instance().mode())
        .host(unit.box().address())
        .root(unit.box().root())
        .port(unit.box().port())
        .settings(Map.of(RecoveryActions.TEMPORARY_SERVER, "true"))
        .build();
  }

  MysqlRecoveryCalls withTablesPerStatement(int count) {
    tablesPerStatement = count;
    return this;
  }

  String staging() {
    return RecoveryEngine.STAGING_PREFIX + id;
  }

  /** Loads and discards. */
  RecoveredData recover(MysqlUnit unit) {
    RecoveredData data = load(unit, () -> false);
    discard(unit);
    return data;
  }

  /**
   * @param stops is asked before each statement. A load that stops cleans up nothing, as in a
   *     crash.
   */
  RecoveredData load(MysqlUnit unit, BooleanSupplier stops) {
    return RecoveryCodec.decodeRecovered(
        call(
            RecoveryActions.LOAD,
            unit,
            new RecordingContext(unit) {
              @Override
              public boolean cancelled() {
                return stops.getAsBoolean();
              }
            }));
  }

  void discard(MysqlUnit unit) {
    call(RecoveryActions.DISCARD, unit, new RecordingContext(unit));
    assertThat(
            unit.rows(
                """
                SELECT schema_name FROM information_schema.schemata WHERE schema_name = '%1$s'
                UNION SELECT table_name FROM information_schema.tables WHERE table_name REGEXP '%1$s_'
                UNION SELECT table_name FROM information_schema.referential_constraints WHERE referenced_table_name REGEXP '%1$s_'
                """
                    .formatted(staging())))
        .isEmpty();
  }

  @SuppressWarnings("unchecked")
  private Map<String, String> call(String name, MysqlUnit unit, ActionContext context) {
    var action =
        (AgentAction<RecoveryParameters>)
            CapabilityActions.of(
                    steps(new MysqlRecoveryEngine(new EventRefresh(), tablesPerStatement)),
                    MysqlEngine.DESCRIPTOR)
                .stream()
                .filter(one -> one.descriptor().name().equals(name))
                .findFirst()
                .orElseThrow();
    Map<String, String> values =
        action
            .run(
                new RecoveryParameters(
                    "s3://backups/",
                    store.endpoint(unit.box()),
                    null,
                    null,
                    null,
                    "db",
                    id,
                    database,
                    null,
                    tables,
                    null,
                    null,
                    dump.location(),
                    dump.digest(),
                    dump.diskBytes(),
                    /* until= */ null,
                    /* units= */ null),
                context)
            .values();
    RecoveryCodec.decodeRefusal(values)
        .ifPresent(message -> {
          throw new IllegalStateException("Refused: " + message);
        });
    return values;
  }
}
