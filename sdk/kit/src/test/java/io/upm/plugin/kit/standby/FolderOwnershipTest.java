package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.kit.ownership.OwnershipAccess;
import io.upm.plugin.kit.ownership.TakeOverFolder;
import io.upm.plugin.kit.ownership.TakeOverFolderAtNextBackup;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.standby.FolderCodec;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.topology.StandbyProtocol;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderOwnershipTest {
  private static final String SETS = "shop/db_standby/sets/";

  private final MemoryBucket bucket = new MemoryBucket();
  private final List<String> requests = new ArrayList<>();
  private final List<SimulatedUnit> units = new ArrayList<>();
  private boolean isWriteOnce;
  private SimulatedUnit original;
  private SimulatedUnit copy;
  @TempDir Path volumes;

  private final ObjectStore store =
      proxy(
          ObjectStore.class,
          (_, method, arguments) -> {
            requests.add(method.getName());
            if (isWriteOnce
                && method.getName().matches("publish|remove")
                && !bucket.list((String) arguments[0]).isEmpty()) {
              throw PluginException.user("The object is immutable.");
            }
            return method.invoke(bucket, arguments);
          });

  @BeforeEach
  void createSets() throws IOException {
    original = create("east", "original", "shop");
    copy = create("west", "copy", "shop");
  }

  @ParameterizedTest
  @CsvSource({"0, false, AUTHENTICATED", "-9, true, AUTHENTICATED", "9, false, NONE"})
  void aCopyIsReportedAndNeverArchives(int skewHours, boolean writeOnce, AllowedStandbys allowed) {
    isWriteOnce = writeOnce;
    copy.now = copy.now.plus(Duration.ofHours(skewHours));
    units.forEach(one -> one.settings.putAll(StandbyCodec.encodeAllowed(allowed)));
    assertThat(mayArchive(original)).as("before its first round").isTrue();
    run(5, original);
    assertOwner(original, copy);

    run(45, original, copy);
    assertThat(warning(original)).contains("This set owns", "UID copy", "spec.prefix");
    assertThat(warning(copy)).contains("belongs to", "UID original", "fill its volumes");

    copy.restartAgent();
    run(900, copy);
    assertOwner(original, copy);
    run(1300, original);
    assertThat(warning(original)).isEmpty();
  }

  @Test
  void aSnapshotTakesNoBackupAndDeletesNone() throws IOException {
    run(5, original);
    for (String file : List.of("backup-folder.properties", "standby.properties")) {
      Files.copy(volumes.resolve("original/shop/" + file), volumes.resolve("copy/shop/" + file));
    }
    run(60, original, copy);

    var guard = new FolderGuard();
    assertThatThrownBy(() ->
            OwnershipAccess.awaitBackup(
                guard, copy.unit().folder(), () -> store, actionOn(copy), copy.clock()))
        .hasMessageContaining("belongs to");
    for (String folder : List.of("first", "databases/first")) {
      var backup = new SourceParameters(original.folder() + folder, null, null);
      guard.checkDeletion(backup, actionOn(create("east", "neighbour", "blog")));
      assertThatThrownBy(() -> guard.checkDeletion(backup, actionOn(copy)))
          .hasMessageContaining("Nothing is deleted");
    }
  }

  @Test
  void aPrefixOfItsOwnEndsBothWarnings() {
    runBoth();
    copy.settings.put("destination", "s3://bucket/staging/");
    copy.restartAgent();
    run(45, original, copy);

    assertThat(units).allMatch(one -> mayArchive(one) && warning(one).isEmpty());
  }

  @Test
  void aRecreatedSetOwnsItsFolderAtOnce() throws IOException {
    runBoth();
    SimulatedUnit recreated = create("east", "recreated", "shop");
    assertOwner(recreated, copy);
    run(5, recreated);
    assertOwner(recreated, copy);
  }

  @Test
  void aRestoredSetTakesOverUntilTheOriginalReturns() {
    run(5, original);
    run(110, copy);
    assertThat(warning(copy)).contains("2 minutes", "upm run db-0 take-over-backup-folder -n shop");
    run(30, copy);
    assertOwner(copy, original);
    assertThat(warning(copy)).isEmpty();

    run(5, original);
    assertOwner(original, copy);
  }

  @Test
  void aSetThatReplacesASilentOwnerDeletesNothingUntilTheUserConfirms() throws IOException {
    run(5, original);
    run(150, copy);
    assertThat(mayDelete(copy)).isFalse();

    bucket.remove(SETS);
    run(3600, copy);
    assertThat(warning(copy)).contains("Nothing is deleted", "db-0 take-over-backup-folder");
    SimulatedUnit recreated = create("west", "recreated", "shop");
    run(5, recreated);
    assertThat(mayArchive(recreated)).isTrue();
    assertThat(mayDelete(recreated)).isFalse();

    recreated.ownership().takeOver(recreated.unit(), 0);
    assertThat(mayDelete(recreated)).isTrue();
    assertThat(warning(recreated)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1500, -9"})
  void aCopyWithAnotherKeyStaysOut(int silentSeconds, int skewHours) throws IOException {
    copy.addKey("encryptionKey", 2);
    copy.now = copy.now.plus(Duration.ofHours(skewHours));
    run(5, original);
    assertOwner(original, copy);
    run(silentSeconds, copy);
    assertThat(mayDelete(copy)).isFalse();

    run(300, original, copy);

    assertOwner(original, copy);
    assertThat(units).filteredOn(this::mayDelete).containsExactly(original);
    assertThat(warning(copy)).contains("belongs to a set without this set's encryption key");
    assertThat(warning(original)).contains("without this set's encryption key");

    copy.ownership().takeOver(copy.unit(), 0);
    assertThat(units).filteredOn(this::mayDelete).containsExactly(copy);
  }

  @ParameterizedTest
  @CsvSource({"20261231T235959Z, false", "20270101T000000Z, true"})
  void theBackupsOfAnUnregisteredOwnerAreKept(String backup, boolean isOwn) {
    bucket.publish("shop/db/" + backup + "-db-0/", original.unit().manifest(original.description));
    copy.settings.putAll(FolderCodec.encodeUnitCreation(copy.now));

    run(5, copy);

    assertThat(mayArchive(copy)).isTrue();
    assertThat(mayDelete(copy)).isEqualTo(isOwn);
  }

  @Test
  void aSetThatLearnsItsClusterIsNotItsOwnCopy() throws IOException {
    SimulatedUnit sibling = create("east", "sibling", "shop");
    sibling.settings.putAll(StandbyCodec.encodeSetId("original"));
    sibling.settings.keySet().removeAll(FolderCodec.encodeClusterId("").keySet());
    run(5, sibling);

    run(60, original, sibling);
    sibling.settings.putAll(FolderCodec.encodeClusterId("east"));
    run(60, original, sibling);

    assertThat(List.of(original, sibling))
        .allMatch(one -> mayDelete(one) && warning(one).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void scheduledLogBackupsKeepACopyOut(int key, boolean writeOnce) throws IOException {
    isWriteOnce = writeOnce;
    copy.addKey("encryptionKey", key);
    units.forEach(one -> one.settings.remove("destination"));
    backUp(original, /* isLogBackup= */ false);

    for (int hour = 0; hour < 4; hour++) {
      backUp(original, /* isLogBackup= */ true);
      assertThatThrownBy(() -> backUp(copy, /* isLogBackup= */ false))
          .hasMessageContaining("db-0 take-over-backup-folder");
      assertThat(units).filteredOn(this::mayDelete).containsExactly(original);
      run(3600);
    }

    copy.ownership().takeOver(copy.unit(), 0);
    backUp(copy, /* isLogBackup= */ false);
    assertThat(units).filteredOn(this::mayDelete).containsExactly(copy);
  }

  @Test
  void dailyBackupsWithoutLogsKeepACopyOut() {
    for (int day = 0; day < 10; day++) {
      backUp(original, /* isLogBackup= */ false);
      for (int hour = 0; hour < 24; hour++) {
        assertThatThrownBy(() -> backUp(copy, /* isLogBackup= */ false))
            .hasMessageContainingAll("takes no backups", "db-0 take-over-backup-folder")
            .hasMessageNotContaining("logs");
        units.forEach(one -> one.now = one.now.plus(Duration.ofHours(1)));
      }
    }
    assertThat(units).filteredOn(this::mayDelete).containsExactly(original);

    new TakeOverFolderAtNextBackup(copy.clock())
        .run(new TakeOverFolder.Parameters(), actionOn(copy));
    backUp(copy, /* isLogBackup= */ false);
    assertThat(units).filteredOn(this::mayDelete).containsExactly(copy);
  }

  @ParameterizedTest
  @CsvSource({"20261231T120000Z, true", "20270101T120000Z, false"})
  void anOlderSetGetsTheFolderBackOnlyIfItHasBackupsFromBeforeTheOwner(
      String backup, boolean getsIt) {
    bucket.publish("shop/db/" + backup + "-db-0/", original.unit().manifest(original.description));
    original.settings.putAll(FolderCodec.encodeUnitCreation(copy.now.minus(Duration.ofDays(9))));
    copy.settings.putAll(FolderCodec.encodeUnitCreation(copy.now));
    backUp(copy, /* isLogBackup= */ false);

    assertThat(catchThrowable(() -> backUp(original, /* isLogBackup= */ false)) == null)
        .isEqualTo(getsIt);
    assertThat(units).filteredOn(this::mayDelete).containsExactly(getsIt ? original : copy);
  }

  @Test
  void aRestoredSetWithScheduledLogBackupsTakesOverLater() {
    backUp(original, /* isLogBackup= */ true);
    for (int hour = 0; hour < 2; hour++) {
      assertThatThrownBy(() -> backUp(copy, /* isLogBackup= */ true))
          .hasMessageContaining("120 minutes");
      run(3600);
    }

    backUp(copy, /* isLogBackup= */ true);
    assertThat(mayDelete(copy)).isFalse();
    backUp(original, /* isLogBackup= */ true);
    assertOwner(original, copy);
  }

  @Test
  void aSetThatChangesToScheduledLogBackupsKeepsItsFolder() {
    run(5, original);
    original.settings.remove("destination");
    try (var agent = new StandbyAgent(original, original)) {
      var _ = agent.onProbe(original.unit().instance(), original.health);
    }
    assertThat(OwnershipAccess.isRegisteredByAgent(copy.unit().folder(), actionOn(original)))
        .isFalse();

    backUp(original, /* isLogBackup= */ true);
    run(600, copy);

    assertThat(mayArchive(copy)).isFalse();
  }

  @Test
  void oldManifestsInTheLostClusterAreACopy() throws IOException {
    run(5, original);
    run(150, copy);
    SimulatedUnit recreated = create("east", "recreated", "shop");
    run(300, recreated, copy);

    assertOwner(copy, recreated);
  }

  @Test
  void anOutageOfTheBucketDoesNotCountAsSilence() {
    run(5, original);
    run(5, copy);
    copy.reachesBucket = false;
    run(300, copy);
    copy.reachesBucket = true;
    run(60, copy);

    assertOwner(original, copy);
  }

  @Test
  void theUsersTakeoverLasts() {
    runBoth();
    copy.ownership().takeOver(copy.unit(), 0);
    assertOwner(copy, original);
    run(300, original);
    assertOwner(copy, original);
  }

  @Test
  void expiredRecordsChangeNothing() {
    runBoth();
    bucket.remove(SETS);
    units.forEach(SimulatedUnit::restartAgent);
    run(300, copy);
    assertOwner(original, copy);
    run(5, original);
    assertThat(bucket.list(SETS + "east")).hasSize(1);
  }

  @Test
  void aWriterWithoutTheKeyDoesNotStopTheOwner() throws IOException {
    run(5, original);
    copy.addKey("encryptionKey", 2);
    copy.ownership().takeOver(copy.unit(), 9);
    bucket.publish(SETS + "east_999999999999_0/", copy.unit().manifest(copy.description));
    run(60, original);

    assertThat(mayArchive(original)).isTrue();
    assertThat(warning(original)).contains("without this set's encryption key");
  }

  @Test
  void anOriginalThatIsUpgradedLastKeepsItsFolder() {
    original.settings.keySet().removeIf(StandbyCodec::isSetting);
    original.settings.putAll(FolderCodec.encodeUnitCreation(original.now.minusSeconds(3600)));
    runBoth();
    original.settings.putAll(FolderCodec.encodeClusterId("east"));
    run(30, original);

    assertOwner(original, copy);
  }

  @Test
  void aCopyNeitherServesStandbysNorHandsOver() throws IOException {
    runBoth();
    SimulatedUnit standby = create("north", "standby", "dr");
    standby.seedFrom(original);
    run(60, original, standby);
    Optional<BackupManifest> report = bucket.manifest("shop/db_standby/source/");
    standby.settings.remove(StandbyProtocol.SOURCE_SETTING);
    copy.settings.put(StandbyProtocol.SOURCE_SETTING, standby.folder());
    run(60, copy, standby);

    assertThat(copy.status).doesNotContainKey(StandbyProtocol.NEXT_EPOCH);
    assertThat(bucket.manifest("shop/db_standby/source/")).isPresent().isEqualTo(report);
  }

  @Test
  void aCopyThatBecomesAStandbyAgainDoesNotFenceTheOriginal() throws IOException {
    runBoth();
    copy.seedFrom(create("north", "source", "production"));
    var claim = PrimaryClaim.withoutHandover(1, "s3://bucket/production/db/");
    new StandbyStateFile()
        .write(copy.unit().instance(), copy.state().withUnpublished(Optional.of(claim)));
    copy.restartAgent();
    run(60, copy, original);

    assertThat(original.state().isSource()).isTrue();
  }

  @Test
  void aPromotedStandbyOwnsItsFolder() throws IOException {
    SimulatedUnit source = create("north", "source", "production");
    original.seedFrom(source);
    copy.seedFrom(source);
    run(10, source, original);
    run(130, source, original, copy);
    assertThat(warning(copy)).contains("belongs to");
    assertThat(warning(original)).contains("This set owns");

    copy.settings.remove(StandbyProtocol.SOURCE_SETTING);
    copy.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(90, source, original, copy);
    assertOwner(copy, original);
  }

  @Test
  void aRegisteredSetSendsOnlyItsUsualListings() {
    run(60, original);
    requests.clear();
    run(600, original);

    assertThat(requests).containsOnly("list").hasSize(20);
  }

  private SimulatedUnit create(String cluster, String id, String namespace) throws IOException {
    var created = new SimulatedUnit(volumes.resolve(id).resolve(namespace), store);
    created.addKey("encryptionKey", 1);
    created.settings.putAll(StandbyCodec.encodeSetId(id));
    created.settings.putAll(FolderCodec.encodeClusterId(cluster));
    created.writable = true;
    units.add(created);
    created.now = units.getFirst().now;
    return created;
  }

  private void runBoth() {
    run(5, original);
    run(60, original, copy);
  }

  private void run(int seconds, SimulatedUnit... running) {
    for (int elapsed = 0; elapsed < seconds; elapsed += 5) {
      units.forEach(one -> one.now = one.now.plusSeconds(5));
      for (SimulatedUnit one : running) {
        if (!one.now.isBefore(one.nextRound)) {
          one.runRound();
          one.nextRound = one.now.plus(one.pause);
        }
      }
    }
  }

  private static void assertOwner(SimulatedUnit owner, SimulatedUnit other) {
    assertThat(mayArchive(owner)).as("the owner may archive").isTrue();
    assertThat(mayArchive(other)).as("the other set may archive").isFalse();
  }

  private static boolean mayArchive(SimulatedUnit one) {
    try {
      new FolderGuard().checkArchiving(one.archive(one.unit().instance()), one);
      return true;
    } catch (PluginException e) {
      assertThat(e).hasMessageContaining("doesn't own");
      return false;
    }
  }

  private void backUp(SimulatedUnit one, boolean isLogBackup) {
    var records = new FolderRecords(new Place("bucket", "shop/db/"), store);
    OwnershipAccess.registerForBackup(records, one.engine, actionOn(one), one.now, isLogBackup);
  }

  private boolean mayDelete(SimulatedUnit one) {
    try {
      var backup = new SourceParameters("s3://bucket/shop/db/first", null, null);
      new FolderGuard().checkDeletion(backup, actionOn(one));
      return true;
    } catch (PluginException e) {
      assertThat(e).hasMessageContaining("Nothing is deleted");
      return false;
    }
  }

  private static String warning(SimulatedUnit one) {
    return one.ownership().conflict().orElse("");
  }

  private ActionContext actionOn(SimulatedUnit one) {
    return proxy(
        ActionContext.class,
        (_, method, arguments) ->
            method.getName().equals("store")
                ? store
                : method.invoke(one.unit().context(), arguments));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
