package io.upm.plugin.kit.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.TableName;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccidentRecordsTest {
  private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");
  private static final Place ARCHIVE = new Place("backups", "shop/a_logs/");
  private static final Password KEY = Password.of("A".repeat(43) + "=");

  private final MemoryBucket bucket = new MemoryBucket();
  private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
  private final ActionContext secret =
      (ActionContext)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ActionContext.class},
              (_, _, given) -> Optional.of(KEY).filter(_ -> given[0].equals(Place.ENCRYPTION_KEY)));
  private final AccidentJournal journal =
      new AccidentJournal(ARCHIVE, AuthenticatedStore.of(watchedBucket(), "backups", secret));
  private AccidentRecorder recorder = new AccidentRecorder();
  private Optional<BackupManifest> lastLog = Optional.empty();
  private boolean isWriteOnce;
  private boolean isDown;

  @Test
  void aLogWithoutAccidentsCostsNoRequestAndAnotherAgentContinuesItsRange() {
    archive(0);
    recorder = new AccidentRecorder();

    assertThat(archive(1)).contains(new AccidentCoverage(0, 2, START));
    assertThat(requests).isEmpty();
  }

  @Test
  void aFailedRecordIsRepeatedWithTheNextLog() {
    archive(0);
    isDown = true;
    assertThat(archive(1, drop(1, "items"))).contains(new AccidentCoverage(0, 1, START));
    isDown = false;

    assertThat(archive(2)).contains(new AccidentCoverage(0, 3, START));
    assertThat(list().accidents()).containsExactly(drop(1, "items"));
  }

  @Test
  void aDamagedLogKeepsItsOtherEntriesButIsNotCovered() {
    archive(0);
    AccidentRecorder.Finder damaged =
        found -> {
          found.accept(drop(1, "items"));
          throw new IOException("it ends within an event");
        };

    assertThat(archiveLog(1, damaged)).contains(new AccidentCoverage(0, 1, START));
    assertThat(list().accidents()).containsExactly(drop(1, "items"));
    assertThat(archive(2)).contains(new AccidentCoverage(2, 3, minute(2)));
  }

  @Test
  void aLostRecordStartsANewRange() {
    archive(0);
    isDown = true;
    archive(1, drop(1, "items"));
    recorder = new AccidentRecorder();

    assertThat(archive(2)).contains(new AccidentCoverage(2, 3, minute(2)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void manyRecordsTakeFewReadsAndExpireByDay(boolean writeOnce) {
    isWriteOnce = writeOnce;
    for (int hour = 0; hour < 48; hour++) {
      recorder = new AccidentRecorder();
      archive(60 * hour, drop(60 * hour, "items"));
    }
    requests.clear();

    assertThat(list().accidents()).hasSize(48);
    assertThat(requests).filteredOn("manifest"::equals).hasSize(8);
    journal.removeBefore(minute(60 * 30));
    assertThat(list().accidents()).hasSize(24);
    journal.removeBefore(minute(60 * 48));
    assertThat(bucket.list("")).isEmpty();
  }

  @Test
  void aLargeSchemaFillsSeveralPages() {
    archive(0, drop(0, "items"));
    archive(1, IntStream.range(0, 1500).mapToObj(n -> drop(1, "t" + n)).toArray(Accident[]::new));

    assertThat(list().accidents()).contains(drop(0, "items"));
    assertThat(list("t1499", this::readJournal).accidents()).containsExactly(drop(1, "t1499"));
  }

  @Test
  void aFrequentJobHidesNoOtherTable() {
    AccidentList list =
        list(
            "",
            collector -> {
              collector.add(drop(0, "items"));
              IntStream.range(1, 14 * 24 * 60)
                  .forEach(minute -> collector.add(drop(minute, "cache")));
            });

    assertThat(list.accidents())
        .startsWith(drop(14 * 24 * 60 - 1, "cache"))
        .endsWith(drop(0, "items"));
    assertThat(list.notes()).singleElement().asString().contains("leaves out more than");
    assertThat(RecoveryCodec.encode(list).toString()).hasSizeLessThan(50_000);
  }

  @Test
  void aTableFilterKeepsDatabasesAndNamelessEntries() {
    var database =
        new Accident(START, Accident.Kind.DROP_DATABASE, "shop", TableName.NONE, "1", "1");
    List<Accident> all = List.of(drop(3, "orders"), drop(2, "items"), drop(1, ""), database);

    AccidentList list = list("shop.ITEMS", collector -> all.forEach(collector::add));

    assertThat(list.accidents()).isEqualTo(all.subList(1, 4));
    assertThat(list.notes()).singleElement().asString().contains("don't have the names");
  }

  @Test
  void aChangedPageIsReportedAndNoForgeryGetsSigned() {
    archive(0, drop(0, "items"));
    String page = bucket.list("").getFirst().replace(BackupManifest.NAME, "");
    var forged = new HashMap<>(bucket.manifest(page).orElseThrow().position());
    forged.putAll(RecoveryCodec.encode(new AccidentList(List.of(drop(0, "forged")), List.of())));
    bucket.publish(page, manifest(forged));
    assertThat(list().accidents()).isEmpty();
    assertThat(list().notes()).singleElement().asString().contains("2026-11-01 may be missing");

    forged.remove(BackupManifest.MAC);
    bucket.publish(page, manifest(forged));
    archive(1, drop(1, "orders"));
    assertThat(bucket.manifest(page)).contains(manifest(forged));
    bucket.remove(page);
    assertThat(list().accidents()).containsExactly(drop(1, "orders"));
  }

  /** Each minute has one log, whose start position is that minute. */
  private Optional<AccidentCoverage> archive(int minute, Accident... accidents) {
    return archiveLog(minute, List.of(accidents)::forEach);
  }

  private Optional<AccidentCoverage> archiveLog(int minute, AccidentRecorder.Finder accidents) {
    var log = new AccidentRecorder.Log(minute, minute + 1L, accidents, () -> lastLog);
    var author =
        new AccidentJournal.Author("engine", bucket.instance(), "1", EncryptionKey.of(KEY).id());
    lastLog = Optional.of(manifest(recorder.record(log, journal, author, minute(minute))));
    return lastLog.flatMap(AccidentCoverage::of);
  }

  private void readJournal(AccidentCollector collector) {
    journal.read(START, (branch, _) -> branch.equals("1"), collector);
  }

  private final List<String> liveDatabases = new ArrayList<>();
  private final List<TableName> liveTables = new ArrayList<>();

  private record LiveNames(List<String> databases, List<TableName> tables) implements ServerNames {
    @Override
    public List<String> databases(ActionContext context) {
      return databases;
    }

    @Override
    public List<TableName> tables(String database, ActionContext context) {
      return tables;
    }

    @Override
    public String describe(SQLException failure) {
      return failure.toString();
    }
  }

  @Test
  void aLiveNameSelectsNoEntryThatDiffersInCase() {
    Accident ofDatabase =
        new Accident(minute(1), Accident.Kind.DROP_DATABASE, "SHOP", TableName.NONE, "1", "1");
    Consumer<AccidentCollector> logs =
        collector -> List.of(ofDatabase, drop(2, "Items")).forEach(collector::add);
    assertThat(list("items", logs).accidents()).hasSize(2);

    liveDatabases.add("shop");
    liveTables.add(new TableName("", "items"));

    assertThat(list("items", logs).accidents()).isEmpty();
    assertThat(list("Items", logs).accidents()).containsExactly(drop(2, "Items"));
  }

  @Test
  void aQueueThatIsEmptiedAllTheTimeHidesNothing() {
    AccidentList list =
        list(
            "",
            collector -> {
              collector.add(drop(7, "items"));
              for (int run = 0; run < 10_000; run++) {
                collector.add(deletion(run, 10));
                collector.add(deletion(run, 11));
              }
            });

    assertThat(list.incomplete()).isFalse();
    assertThat(list.accidents())
        .hasSize(21)
        .contains(drop(7, "items"), deletion(0, 10), deletion(9999, 10));
    assertThat(list.notes()).singleElement().asString().contains("These tables are: queue.");
  }

  private static Accident deletion(int minute, int rows) {
    String id = "q" + minute;
    return new Accident(
        minute(minute), Accident.Kind.DELETE, "shop", new TableName("", "queue"), id, id, "", rows);
  }

  private AccidentList list() {
    return list("", this::readJournal);
  }

  private AccidentList list(String table, Consumer<AccidentCollector> logs) {
    var parameters =
        new AccidentQuery("s3://backups/", null, null, null, null, "shop", table, null, null);
    return new ListAccidents(
            (_, _, collector, _) -> logs.accept(collector),
            new LiveNames(liveDatabases, liveTables))
        .list(parameters, bucket);
  }

  private static Accident drop(int minute, String table) {
    return new Accident(
        minute(minute),
        Accident.Kind.DROP_TABLE,
        "shop",
        new TableName("", table),
        "x" + minute,
        "before:x" + minute);
  }

  private static Instant minute(int minute) {
    return START.plusSeconds(60L * minute);
  }

  private static BackupManifest manifest(Map<String, String> position) {
    return new BackupManifest(
        1,
        "engine",
        "1",
        "log",
        "shop",
        "a",
        "a-0",
        "",
        "",
        position,
        Encoding.Compression.NONE,
        "",
        List.of());
  }

  private ObjectStore watchedBucket() {
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ObjectStore.class},
            (_, method, given) -> {
              requests.add(method.getName());
              if (isDown
                  || (isWriteOnce
                      && method.getName().equals("publish")
                      && !bucket.list((String) given[0]).isEmpty())) {
                throw PluginException.user("AccessDenied");
              }
              return method.invoke(bucket, given);
            });
  }
}
