package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleStatus;
import io.upm.api.BackupStoreSpec;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.StandbyOfSpec;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.backup.Retention;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.unit.UnitViews;
import io.upm.runtime.unitset.DefaultsTable;
import io.upm.runtime.validation.StandbyValues;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupProfile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetBackupPlanTest {
  private static final Set<String> KEYS = Set.of("accessKey", "secretKey", "encryptionKey");
  private static final BackupStoreSpec STORE =
      read(
          "{bucket: b-1, prefix: /a//b, endpoint: ' https://s3 ', encryption: aes256, secretRef: {name: keys}}",
          BackupStoreSpec.class);

  private final AcmeEngine engine =
      new AcmeEngine()
          .backupProfile(
              new BackupProfile(
                  "copy",
                  "polish",
                  Map.of(
                      "destination",
                      "TO",
                      "encryption",
                      "CIPHER",
                      BackupProfile.SECRET_MOUNT,
                      "KEYS")));

  @Test
  void agentsGetTheStoreAsVariablesAndAMountedSecret() {
    UnitSet set = set("backup: {store: s3}");

    UnitSetSpec spec =
        resolve(set, Optional.of(STORE), Optional.of(KEYS))
            .applyTo(set, Optional.of(engine))
            .getSpec();

    assertThat(spec.env())
        .extracting(one -> one.getName() + "=" + one.getValue())
        .containsExactly("TO=s3://b-1/a/b/", "CIPHER=AES256", "KEYS=/BACKUP_STORE");
    assertThat(spec.extraVolume())
        .extracting(one -> one.volume().getSecret().getSecretName())
        .containsExactly("keys");
  }

  @Test
  void archiversLearnThatTheStoreRequiresAuthentication() {
    UnitSet set = set("backup: {store: s3}");
    var store =
        read(
            "{bucket: b-1, encryption: AES256, secretRef: {name: keys}, requireAuthentication: true}",
            BackupStoreSpec.class);

    assertThat(
            resolve(set, Optional.of(store), Optional.of(KEYS))
                .applyTo(set, Optional.of(engine))
                .getSpec()
                .env())
        .extracting(one -> one.getName() + "=" + one.getValue())
        .contains("BACKUP_REQUIRE_AUTHENTICATION=true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"pause: false", "backup: {store: s3, archiveLogs: false}"})
  void podsOfOtherSetsStayAsTheyAre(String fields) {
    UnitSet set = set(fields);

    assertThat(
            resolve(set, Optional.of(STORE), Optional.of(KEYS))
                .applyTo(set, Optional.of(engine))
                .getSpec())
        .isEqualTo(set.getSpec());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backup: {store: s3, keepFor: 2y} | spec.backup.keepFor: \"2y\" is not allowed: months and years vary in length; use whole hours",
        "backup: {store: s3, schedule: nightly} | spec.backup.schedule: \"nightly\" is not allowed: five fields",
        "backup: {store: s3, logSchedule: 5m} | spec.backup.logSchedule: \"5m\" is not allowed: five fields",
        "backup: {store: s3, timeZone: Mars} | spec.backup.timeZone: \"Mars\" is not allowed",
        "backup: {store: s3, action: shred} | spec.backup.action: \"shred\" is not allowed: use one of copy",
        "backup: {store: s3}, env: [{name: TO, value: x}] | spec.env: \"TO\" is not allowed: remove it"
      })
  void aMistakeGivesOneMessage(String fields, String message) {
    assertThat(SetBackupRules.check(set(fields).getSpec(), engine))
        .singleElement()
        .asString()
        .startsWith(message);
  }

  @Test
  void anEngineWithoutAProfileNeedsAnAction() {
    assertThat(SetBackupRules.check(set("backup: {store: s3}").getSpec(), new AcmeEngine()))
        .extracting(Problem::field)
        .containsExactly("spec.backup.action");
    assertThat(
            SetBackupRules.check(
                set("backup: {store: s3, action: copy}").getSpec(), new AcmeEngine()))
        .isEmpty();
  }

  @Test
  void aMissingStoreSecretOrKeyMakesTheSetInvalid() {
    UnitSet set = set("backup: {store: s3}");

    assertThat(resolve(set, Optional.empty(), Optional.empty()).problems())
        .singleElement()
        .asString()
        .contains("create a BackupStore");
    assertThat(resolve(set, Optional.of(STORE), Optional.empty()).problems())
        .singleElement()
        .asString()
        .contains("create its Secret keys");
    assertThat(resolve(set, Optional.of(STORE), Optional.of(Set.of("accessKey"))).problems())
        .singleElement()
        .asString()
        .contains("needs both");
    assertThat(resolve(set, Optional.of(STORE), Optional.of(Set.of())).problems())
        .singleElement()
        .asString()
        .contains("needs the key encryptionKey");
  }

  @Test
  void theFirstBackupWaitsForTheRolloutAndLogBackupsWaitForIt() {
    UnitSet set = set("backup: {store: s3, keepFor: 30 D}");

    BackupSchedule early = schedules(set, STORE, List.of(), false).getFirst();
    List<BackupSchedule> ready = schedules(set, STORE, List.of(early), true);
    BackupSchedule full = ready.getFirst();
    full.getMetadata().setCreationTimestamp("2026-11-22T10:00:00Z");
    full.setStatus(
        read("{lastSuccessfulTime: '2026-11-21T10:00:00Z'}", BackupScheduleStatus.class));
    List<BackupSchedule> adopted = schedules(set, STORE, List.of(full), true);
    full.setStatus(
        read("{lastSuccessfulTime: '2026-11-22T10:01:00Z'}", BackupScheduleStatus.class));

    assertThat(FirstBackup.target(early)).isEmpty();
    assertThat(FirstBackup.target(full)).isPresent();
    assertThat(ready).hasSize(1);
    assertThat(adopted).hasSize(1);
    assertThat(schedules(set, STORE, List.of(full), true))
        .extracting(one ->
            one.getMetadata().getName()
                + " "
                + one.getSpec().backup().action()
                + " "
                + Objects.requireNonNull(one.getSpec().retention()).keepFor())
        .containsExactly("orders-backup copy 30d", "orders-logs polish 30d");
  }

  @Test
  void anotherBucketOrMajorVersionIsANewTargetOnceItIsRolledOut() {
    UnitSet set = set("backup: {store: s3}");
    List<BackupSchedule> live = schedules(set, STORE, List.of(), true);
    Optional<String> before = FirstBackup.target(live.getFirst());
    BackupStoreSpec moved = read("{bucket: b-2}", BackupStoreSpec.class);
    Function<String, Optional<String>> inVersion =
        version ->
            FirstBackup.target(
                schedules(
                        set.copyWith(set.getSpec().toBuilder().version(version).build()),
                        STORE,
                        live,
                        true)
                    .getFirst());

    assertThat(FirstBackup.target(schedules(set, moved, live, false).getFirst())).isEqualTo(before);
    assertThat(FirstBackup.target(schedules(set, moved, live, true).getFirst()))
        .isNotEqualTo(before);
    assertThat(inVersion.apply("1.9")).isEqualTo(before);
    assertThat(inVersion.apply("2.0")).isNotEqualTo(before);
  }

  @Test
  void anotherLimitOnWhoMayConnectIsANewTarget() {
    Function<String, Optional<String>> targetWith =
        fields ->
            FirstBackup.target(
                schedules(set("backup: {store: s3}, " + fields), STORE, List.of(), true)
                    .getFirst());
    Optional<String> open = targetWith.apply("parameters: {}");

    assertThat(targetWith.apply("parameters: {buffer: 64M}")).isEqualTo(open);
    assertThat(targetWith.apply("parameters: {checks: true}")).isNotEqualTo(open);
    assertThat(targetWith.apply("networkPolicy: {}")).isNotEqualTo(open);
  }

  @Test
  void schedulesOfLongNamesAreShortEnoughAndDistinct() {
    String name = "a".repeat(49);

    assertThat(Names.backupSchedule(name + "b"))
        .hasSize(50)
        .isNotEqualTo(Names.backupSchedule(name + "c"));
  }

  @Test
  void onlyASetThatWasCreatedWithTheNewProfileKeepsGettingIt() {
    engine.backupProfileOfNewSets(new BackupProfile("copy", "polish", Map.of("destination", "TO")));
    UnitSet set = set("backup: {store: s3}");
    List<Unit> units = List.of(TestManifests.unit(UnitViews.BY_HAND));
    new DefaultsTable(set, Optional.of(engine), units, DefaultsStatus.NONE).recordOn(units);
    assertThat(
            DefaultsTable.effectiveSet(set, Optional.of(engine), units, DefaultsStatus.NONE)
                .getSpec())
        .isEqualTo(set.getSpec());

    new DefaultsTable(set, Optional.of(engine), List.of(), DefaultsStatus.NONE).recordOn(units);
    assertThat(
            DefaultsTable.effectiveSet(set, Optional.of(engine), units, DefaultsStatus.NONE)
                .getSpec()
                .backup())
        .hasFieldOrPropertyWithValue("logSchedule", "continuous");
  }

  @Test
  void onlyTheAgentsOfANewSetGetTheVersionOfTheDefaults() {
    engine.backupProfileOfNewSets(
        new BackupProfile("copy", "", Map.of("defaultsVersion", "DEFAULTS")));
    Function<List<Unit>, List<String>> variables =
        units -> {
          UnitSet set =
              DefaultsTable.effectiveSet(
                  set("backup: {store: s3}"), Optional.of(engine), units, DefaultsStatus.NONE);
          return resolve(set, Optional.of(STORE), Optional.of(KEYS))
              .applyTo(set, Optional.of(engine))
              .getSpec()
              .env()
              .stream()
              .map(one -> one.getName() + "=" + one.getValue())
              .toList();
        };

    assertThat(variables.apply(List.of())).containsExactly("DEFAULTS=2");
    assertThat(variables.apply(List.of(TestManifests.unit(UnitViews.BY_HAND))))
        .containsExactly("TO=s3://b-1/a/b/", "CIPHER=AES256", "KEYS=/BACKUP_STORE");
  }

  @Test
  void logBackupsRunUntilContinuousArchivingIsRolledOutAndStayUntilTheyExpire() {
    engine.backupProfileOfNewSets(new BackupProfile("copy", "polish", Map.of("destination", "TO")));
    UnitSet set = set("backup: {store: s3, logSchedule: ' Continuous'}");
    IntFunction<List<BackupSchedule>> keeping =
        count ->
            List.of(
                read(
                    "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: BackupSchedule, metadata: {name: orders-logs}, spec: {schedule: '@hourly', backup: {unitSet: orders, type: acme, action: polish}}, status: {kept: %d}}"
                        .formatted(count),
                    BackupSchedule.class));

    assertThat(schedules(set, STORE, keeping.apply(9), false))
        .extracting(one -> one.getSpec().suspended())
        .containsExactly(false, false);
    assertThat(schedules(set, STORE, keeping.apply(9), true).getLast())
        .matches(Retention::isSuperseded)
        .matches(one -> one.getSpec().suspended());
    assertThat(schedules(set, STORE, keeping.apply(0), true)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{source: 's3://b-1/shop/orders'} | has no standbys",
        "{source: orders} | s3://BUCKET/PREFIX/NAMESPACE/NAME",
        "{source: 's3://b-1/shop/orders', address: 'db sslmode=disable'} | use HOST or HOST:PORT",
        "{source: 's3://b-1/shop/orders', address: 'db:70000'} | use HOST or HOST:PORT",
        "{source: 's3://b-1/shop/orders', delay: 8d} | up to 7d",
        "{source: 's3://b-1/shop/orders', delay: 1h, address: db} | remove it or address"
      })
  void aWrongStandbyOfIsRefused(String field, String allowed) {
    assertThat(SetBackupRules.check(set("standbyOf: " + field).getSpec(), engine))
        .last()
        .asString()
        .contains(allowed);
  }

  @Test
  void standbyOfIsReadAsPeopleTypeIt() {
    assertThat(
            StandbyValues.settings(
                new StandbyOfSpec(" S3://b-1//shop/orders ", " DB:5432 ", "1 H")))
        .isEqualTo(
            StandbyValues.settings(new StandbyOfSpec("s3://b-1/shop/orders/", "db:5432", "60m")));
  }

  @Test
  void aStandbyMustNotShareItsSourcesFolder() {
    UnitSet set = set("backup: {store: s3}, standbyOf: {source: 's3://b-1/a/b/shop/orders'}");

    assertThat(
            StandbyRules.checkArchive(
                set, SetBackupPlan.of(set.getSpec(), engine).orElseThrow(), STORE))
        .get()
        .asString()
        .contains("a prefix of its own");
  }

  private List<BackupSchedule> schedules(
      UnitSet set, BackupStoreSpec store, List<BackupSchedule> live, boolean rolledOut) {
    return SetBackupPlan.of(set.getSpec(), engine)
        .orElseThrow()
        .schedules(
            set,
            store,
            live.stream().collect(Collectors.toMap(one -> one.getMetadata().getName(), one -> one)),
            rolledOut);
  }

  private ResolvedBackup resolve(
      UnitSet set, Optional<BackupStoreSpec> store, Optional<Set<String>> keys) {
    return ResolvedBackup.of(set, Optional.of(engine), _ -> store, _ -> keys);
  }

  private static UnitSet set(String fields) {
    return read(
        "{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, metadata: {name: orders, namespace: shop, uid: u1}, spec: {type: acme, version: '1.2', units: 1, %s}}"
            .formatted(fields),
        UnitSet.class);
  }

  private static <T> T read(String yaml, Class<T> type) {
    return TestManifests.SERIALIZATION.convertValue(TestManifests.tree(yaml), type);
  }
}
