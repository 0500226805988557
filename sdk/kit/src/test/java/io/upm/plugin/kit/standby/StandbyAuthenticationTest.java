package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.records.manifest.SignedManifests;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import io.upm.spi.topology.StandbyProtocol;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which records of an encrypted bucket a source and its standby act on, and how often they
 * read it.
 */
class StandbyAuthenticationTest {
  private static final String CLAIM = "east/db_standby/claims/0000000001-peer-0/";
  private static final String REPORT = "east/db_standby/source/";
  private static final int DAY = 86_400;

  private final MemoryBucket bucket = new MemoryBucket();
  private final Set<String> unsignedSets = new HashSet<>();
  private final Map<String, Integer> requests = new HashMap<>();
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private SimulatedUnit east;
  private SimulatedUnit west;
  @TempDir Path volumes;

  @BeforeEach
  void createUnits() throws IOException {
    east = unit("east");
    west = unit("west");
    east.writable = true;
  }

  @Test
  void aForgedHeartbeatAndClaimFenceNoSetEvenAfterItsUpgrade() throws IOException {
    run(1, east);
    startOnVolumeOf030(east);
    run(40, east);
    bucket.publish(
        "east/db_standby/standbys/0/",
        west.unit()
            .manifest(
                StandbyManifests.encode(
                    new StandbyHeartbeat(west.folder(), now, "", now, 0, -1, ""))));
    run(40, east);
    forgeClaim();
    east.restartAgent();
    run(70, east);
    assertThat(east.writable).isTrue();
    assertThat(east.refusal).contains(CLAIM + " is ignored");
    bucket.remove("east/db_standby/");
    run(40, east);
    assertThat(east.refusal).isEmpty();
  }

  @Test
  void aForgedClaimPromotesNoStandbyAndHidesNoRealClaim() {
    pair();
    bucket.publish("east/db_standby/claims/0000000009-peer-0/", claim(9));
    run(70, east, west);
    run(70, west);
    assertThat(west.state().isSource()).isFalse();
    assertPromotionFences();
  }

  @Test
  void aClaimThatWasSignedForAnotherSetIsIgnored() {
    pair();
    bucket.publish(
        CLAIM,
        FolderRecords.seal(
            new Place("bucket", "staging/" + CLAIM), claim(1), west.unit().context()));
    run(70, east);
    assertThat(east.writable).isTrue();
  }

  @Test
  void aDamagedClaimGetsOneMessageAndChangesNothing() {
    east.settings.remove("encryption");
    pair();
    bucket.publish(CLAIM, west.unit().manifest(Map.of("claimEpoch", "one")));
    run(70, east, west);
    assertThat(east.writable).isTrue();
    assertThat(east.refusal)
        .isEqualTo(
            "The record s3://bucket/%s is damaged. Restore its previous version, or delete it.",
            CLAIM);
    assertThat(west.status).doesNotContainKey(StandbyProtocol.PROBLEM);
  }

  @Test
  void aStandbyTakesNeitherAForgedNorAReplayedReport() {
    pair();
    BackupManifest old = bucket.manifest(REPORT).orElseThrow();
    run(90, east, west);
    bucket.publish(
        REPORT,
        east.unit().manifest(SourceReport.values(0, 0, "", Optional.of("foreign"), east.unit())));
    run(5, west);
    assertThat(west.followed.flatMap(Upstream::report).orElseThrow().ca()).isEmpty();
    assertThat(west.status.get(StandbyProtocol.PROBLEM)).contains(REPORT + " is ignored");
    bucket.publish(REPORT, old);
    west.restartAgent();
    run(5, west);
    assertThat(west.refusal).contains("it is older");
    run(15, east, west);
    assertThat(west.status).doesNotContainKey(StandbyProtocol.PROBLEM);
  }

  @Test
  void aStandbyWithAnotherKeyIsAcceptedOnceTheSourceHasThatKey() throws IOException {
    west.addKey("encryptionKey", 2);
    pair();
    assertThat(east.refusal).contains("add it as one of encryptionKey.1");
    east.addKey("encryptionKey.1", 2);
    run(40, east, west);
    assertThat(east.refusal + west.refusal).isEmpty();
    assertPromotionFences();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.3.0", "0.4.0"})
  void anUnsignedClaimKeepsAHibernatedSourceReadOnly(String lastRelease) throws IOException {
    promoteWithoutMacWhileSourceIsStopped();
    startOnVolumeOf030(east);
    if (lastRelease.equals("0.4.0")) {
      Files.writeString(
          peersFile(east), "UNAUTHENTICATED=%1$s\nUNANNOUNCED=%1$s\n".formatted(Instant.EPOCH));
    }
    east.reachesBucket = false;
    run(10, east);
    east.restartAgent();
    east.reachesBucket = true;
    run(5, east);
    assertThat(east.writable).isFalse();
    assertThat(east.status.get(StandbyProtocol.NOTICE))
        .contains("not authenticated", west.folder());
    bucket.remove("east/db_standby/");
    east.restartAgent();
    run(70, east);
    assertThat(east.state().isFenced()).isTrue();
  }

  @Test
  void aRequirementThatWasSetDuringTheHibernationDoesNotLiftTheFence() throws IOException {
    promoteWithoutMacWhileSourceIsStopped();
    east.settings.put(BackupManifest.REQUIRE_AUTHENTICATION_VARIABLE, "true");
    startOnVolumeOf030(east);
    run(5, east);
    assertThat(ManifestAuthentication.isRequired(east.unit().context())).isTrue();
    assertThat(east.writable).isFalse();
  }

  @Test
  void aClaimFromBeforeTheEncryptionStillFences() {
    Stream.of(east, west).forEach(one -> one.settings.remove("encryption"));
    unsignedSets.addAll(List.of("east", "west"));
    pair();
    promoteWest();
    unsignedSets.clear();
    east.settings.put("encryption", "AES256");
    east.restartAgent();
    run(5, east);
    assertThat(east.writable).isFalse();
  }

  @Test
  void aSourceThatRefusesItsUnsignedStandbyIsStillFencedByIt() throws IOException {
    pairWithoutMacs();
    startOnVolumeOf030(east);
    run(70, east, west);
    assertThat(east.refusal).contains("/standbys/");
    promoteWest();
    run(35, east);
    assertThat(east.writable).isFalse();
  }

  @Test
  void anUnsignedClaimHasNoEffectOnceBothSetsSign() throws IOException {
    pairWithoutMacs();
    startOnVolumeOf030(east);
    startOnVolumeOf030(west);
    run(70, east, west);
    forgeClaim();
    east.restartAgent();
    run(70, east);
    assertThat(east.writable).isTrue();
    assertThat(peersFile(east)).content().doesNotContain("UNAUTHENTICATED");
  }

  @Test
  void theUserResumesASetThatAForgedHandoverHasFencedAtItsFirstStart() throws IOException {
    run(1, east);
    startOnVolumeOf030(east);
    bucket.publish(
        CLAIM,
        west.unit()
            .manifest(
                StandbyCodec.encodeClaim(new PrimaryClaim(1, west.folder(), Optional.of("0")))));
    run(35, east);
    assertThat(east.state().isFenced()).isTrue();
    assertThat(east.followed).isEmpty();

    east.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    run(15, east);
    east.writable = true;
    run(15, east);
    assertThat(east.state().isSource()).isTrue();
    assertThat(east.refusal).isEmpty();
    bucket.publish("east/db_standby/claims/0000000009-peer-0/", claim(9));
    east.restartAgent();
    run(70, east);
    assertThat(east.writable).isTrue();
  }

  @Test
  void aPromotedSetIsFencedWhenItsSilentSourceIsResumedWithoutAMac() throws IOException {
    promoteWithoutMacWhileSourceIsStopped();
    startOnVolumeOf030(west);
    west.writable = true;
    run(70, west);
    assertThat(west.writable).isTrue();

    bucket.publish(
        "west/db_standby/claims/0000000002-peer-0/",
        east.unit()
            .manifest(StandbyCodec.encodeClaim(PrimaryClaim.withoutHandover(2, east.folder()))));
    run(70, west);

    assertThat(west.writable).isFalse();
  }

  @Test
  void aPromotedSetSignsItsUnsignedClaim() throws IOException {
    promoteWithoutMacWhileSourceIsStopped();
    startOnVolumeOf030(west);
    run(15, west);
    east = unit("new/east");
    run(1, east);
    assertThat(east.state().isFenced()).isTrue();
  }

  @Test
  void aNewVolumeDoubtsItsRoleUntilTheUserAcceptsAnUnauthenticatedClaim() {
    forgeClaim();
    run(1, east);
    assertThat(east.doubtsRole()).isTrue();
    assertThat(east.refusal).contains("set spec.backup.allowStandbys to Any");
    east.settings.putAll(StandbyCodec.encodeAllowed(AllowedStandbys.ANY));
    run(40, east);
    assertThat(east.writable).isFalse();
  }

  @Test
  void aSetThatAllowsNoStandbysIsNotFencedAndItsStandbySaysSo() {
    pair();
    east.settings.putAll(StandbyCodec.encodeAllowed(AllowedStandbys.NONE));
    run(10, east, west);
    assertThat(west.status.get(StandbyProtocol.PROBLEM)).contains("spec.backup.allowStandbys");
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(70, east, west);
    assertThat(east.writable).isTrue();
  }

  @Test
  void expiredPasswordsBlockNoLogsAndAreWrittenAgain() {
    pair();
    bucket.remove(REPORT + "passwords");
    west.restartAgent();
    west.archived = 9;
    run(5, west);
    assertThat(west.applied).isEqualTo(9);
    assertThat(west.status.get(StandbyProtocol.NOTICE)).contains("passwords can't be read");
    run(80, east, west);
    assertThat(west.status).doesNotContainKey(StandbyProtocol.NOTICE);
  }

  @Test
  void theFencingClaimIsRenewedUntilAUserDeletesIt() {
    pair();
    assertPromotionFences();
    run(15, west);
    west.writable = true;
    now = now.plusSeconds(DAY);
    run(1, west);
    String claim =
        bucket.list("east/db_standby/claims/").getLast().replace(BackupManifest.NAME, "");
    assertThat(bucket.manifest(claim).orElseThrow().began()).isEqualTo(now.toString());
    bucket.remove("east/db_standby/");
    now = now.plusSeconds(DAY);
    run(1, west);
    assertThat(bucket.list("east/")).isEmpty();
  }

  /** The first case can't be told from a source that was restored after its standby's promotion. */
  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void aReplayedClaimFencesARecreatedSetUnlessThatHasANewKey(int key, boolean staysWritable)
      throws IOException {
    pair();
    assertPromotionFences();
    String folder =
        bucket.list("east/db_standby/claims/").getLast().replace(BackupManifest.NAME, "");
    BackupManifest claim = bucket.manifest(folder).orElseThrow();
    bucket.remove("east/db_standby/");
    SimulatedUnit recreated = unit("again/east");
    recreated.addKey("encryptionKey", key);
    recreated.writable = true;
    run(40, recreated);
    assertThat(recreated.writable).isTrue();

    bucket.publish(folder, claim);
    run(70, recreated);

    assertThat(recreated.writable).isEqualTo(staysWritable);
  }

  @Test
  void anIdlePairRarelyListsAndStillFindsNewLogsAndClaims() {
    pair();
    run(600, east, west);
    requests.clear();
    west.archiveReads = 0;
    run(600, east, west);
    assertThat(requests.get("list")).isLessThanOrEqualTo(12);
    assertThat(requests.get("publish")).isLessThanOrEqualTo(65);
    assertThat(west.archiveReads).isEqualTo(1);
    east.description = Map.of("position", "9");
    west.archived = 9;
    run(13, east, west);
    assertThat(west.applied).isEqualTo(9);
    assertPromotionFences();
  }

  @Test
  void revertingAnyRefusesAnUnsignedStandbyAtOnce() {
    pairWithoutMacs();
    assertThat(east.refusal).isEmpty();
    east.settings.putAll(StandbyCodec.encodeAllowed(AllowedStandbys.AUTHENTICATED));
    run(3, east);
    assertThat(east.refusal).contains("/standbys/");
    now = now.plusSeconds(DAY);
    run(1, east);
    assertThat(east.refusal).as("the message about a standby that is gone").isEmpty();
  }

  @Test
  void aForgedClaimDoesNotMakeANewReplicaDoubtItsRole() throws IOException {
    pair();
    forgeClaim();
    SimulatedUnit replica = unit("new/east");
    replica.name = "db-1";
    run(1, replica);
    assertThat(replica.state().isSource()).isTrue();
  }

  @Test
  void aStandbyAppliesNoPlainLogOfASourceThatEncrypts() {
    pair();
    assertThatThrownBy(this::openPlainLog)
        .hasMessageContaining("is not encrypted")
        .hasMessageContaining("allowStandbys to Any");
    west.settings.putAll(StandbyCodec.encodeAllowed(AllowedStandbys.ANY));
    run(3, west);
    assertThat(openPlainLog().key()).isEmpty();
  }

  private FoundBackup openPlainLog() {
    // An idle unit gets no store in most rounds.
    west.restartAgent();
    west.runRound();
    Upstream source = west.followed.orElseThrow();
    return FoundBackup.of(
        source.folder().below("log"),
        east.unit().manifest(Map.of()),
        source.store().orElseThrow(),
        source.context());
  }

  private void assertPromotionFences() {
    assertThat(east.writable).isTrue();
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    west.nextRound = now;
    run(5, west, east);
    assertThat(east.writable).isFalse();
  }

  private void pair() {
    west.seedFrom(east);
    run(40, west, east);
  }

  private void promoteWithoutMacWhileSourceIsStopped() {
    pairWithoutMacs();
    promoteWest();
  }

  private void promoteWest() {
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(150, west);
    assertThat(west.state().isSource()).isTrue();
  }

  private void pairWithoutMacs() {
    unsignedSets.addAll(List.of("east", "west"));
    Stream.of(east, west)
        .forEach(one -> one.settings.putAll(StandbyCodec.encodeAllowed(AllowedStandbys.ANY)));
    pair();
  }

  /** Starts this version on a volume that has only the files of 0.3.0. */
  private void startOnVolumeOf030(SimulatedUnit unit) throws IOException {
    unsignedSets.remove(unit.namespace);
    Files.delete(peersFile(unit));
    unit.settings.putAll(StandbyCodec.encodeAllowed(AllowedStandbys.AUTHENTICATED));
    unit.restartAgent();
  }

  private Path peersFile(SimulatedUnit unit) {
    return volumes.resolve(unit.namespace).resolve("standby-peers.properties");
  }

  private void forgeClaim() {
    bucket.publish(CLAIM, claim(1));
  }

  private BackupManifest claim(long epoch) {
    return west.unit()
        .manifest(StandbyCodec.encodeClaim(PrimaryClaim.withoutHandover(epoch, west.folder())));
  }

  private SimulatedUnit unit(String name) throws IOException {
    var store =
        (ObjectStore)
            java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (self, method, arguments) ->
                    method.getReturnType() == ObjectStore.class
                        ? self
                        : request(method, arguments));
    var unit = new SimulatedUnit(volumes.resolve(name), store);
    unit.addKey("encryptionKey", 1);
    return unit;
  }

  /** Counts a request, and stores the records of the {@link #unsignedSets} without a MAC. */
  private Object request(Method method, Object[] arguments)
      throws ReflectiveOperationException, IOException {
    requests.merge(method.getName(), 1, Integer::sum);
    if (method.getName().equals("getFile")) {
      if (bucket.list(((StoredObject) arguments[0]).key()).isEmpty()) {
        throw PluginException.user("The object is missing.");
      }
      return Files.createFile((Path) arguments[2]);
    }
    if (method.getName().equals("publish")
        && arguments[1] instanceof BackupManifest manifest
        && unsignedSets.contains(manifest.namespace())) {
      arguments[1] = SignedManifests.without(BackupManifest.MAC, manifest);
    }
    return method.invoke(bucket, arguments);
  }

  /** Runs each unit's rounds at the intervals that it asks for. */
  private void run(int seconds, SimulatedUnit... running) {
    for (int second = 0; second < seconds; second++) {
      now = now.plusSeconds(1);
      for (SimulatedUnit one : running) {
        one.now = now;
        if (!one.nextRound.isAfter(now)) {
          one.runRound();
          one.nextRound = now.plus(one.pause);
        }
      }
    }
  }
}
