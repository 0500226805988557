package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.records.standby.PasswordQuery;
import io.upm.records.standby.PasswordQueryCodec;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.Password;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import io.upm.spi.topology.StandbyProtocol;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which passwords a standby reports for its Secrets while its data lags. */
class StandbyPasswordsTest {
  private static final String ADMIN = "admin";

  private final Map<String, byte[]> files = new HashMap<>();
  private SimulatedUnit east;
  private SimulatedUnit west;
  @TempDir Path volumes;

  @BeforeEach
  void createUnits() throws IOException {
    ObjectStore bucket = keepingFiles(new MemoryBucket());
    east = new SimulatedUnit(volumes.resolve("east"), bucket);
    west = new SimulatedUnit(volumes.resolve("west"), bucket);
    for (SimulatedUnit unit : List.of(east, west)) {
      unit.addKey("encryptionKey", 1);
      unit.secret.put(ADMIN, "first");
      unit.serverPasswords.put(ADMIN, "first");
    }
    east.writable = true;
    west.seedFrom(east);
    run(5, east);
  }

  @Test
  void theSecretFollowsTheDataThroughRestartsAndALostBucket() {
    rotate("second");
    east.restartAgent();
    rotate("third");
    assertThat(reported()).isEmpty();

    west.restartAgent();
    west.reachesBucket = false;
    replay("second");
    run(5, west);
    assertThat(reported()).isEqualTo(Map.of(ADMIN, "second"));
    assertThat(west.followed.orElseThrow().passwordsOf(ADMIN)).contains(Password.of("second"));
  }

  /** Another unit was faster, so the Secret has changed already. Busy rounds take no second. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aUnitThatHasJustCaughtUpDoesNotSetTheSecretBack(boolean isMountedBeforeCheck) {
    rotate("second");
    if (isMountedBeforeCheck) {
      west.secret.put(ADMIN, "second");
    }
    west.now = west.now.plusSeconds(3);
    west.runRound();

    west.secret.put(ADMIN, "second");
    replay("second");
    west.runRound();
    assertThat(reported()).isEmpty();
  }

  @Test
  void aSeedGetsAPasswordFromBeforeTheSourceHadAStandbyAndItsKey() throws IOException {
    east.secret.put(ADMIN, "second");
    east.addKey("encryptionKey.1", 1);
    east.addKey("encryptionKey", 2);
    run(5, east);
    east.addKey("encryptionKey.1", 3);
    east.restartAgent();
    west.addKey("encryptionKey", 2);
    west.secret.put(ADMIN, "generated");
    run(20, east, west);
    assertThat(reported()).isEqualTo(Map.of(ADMIN, "first"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPromotionWaitsForTheSecretButNotForever(boolean isUpdated) {
    rotate("second");
    rotate("third");
    replay("second");
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(40, west);
    assertThat(west.state().isSource()).isFalse();
    if (isUpdated) {
      west.secret.putAll(reported());
    }
    run(isUpdated ? 1 : 60, west);
    assertThat(west.state().isSource()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"true, second", "true, new", "false, second", "false, new"})
  void aPromotionThatWouldRestoreARevokedPasswordWaitsForTheUser(
      boolean isPublished, String entered) {
    west.enforcesSecret = true;
    rotate(isPublished ? "second" : "first");
    replay("second");
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(200, west);
    assertThat(west.state().isSource()).isFalse();
    assertThat(west.status.get(StandbyProtocol.PROBLEM)).contains(ADMIN, "may have revoked");

    west.secret.put(ADMIN, entered);
    run(5, west);
    assertThat(west.state().isSource()).isTrue();
  }

  @Test
  void aSecretThatIsNewerThanTheDataDoesNotBlockAPromotion() {
    west.enforcesSecret = true;
    rotate("second");
    west.secret.put(ADMIN, "second");
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(100, west);
    assertThat(west.state().isSource()).isTrue();
  }

  @Test
  void droppingAUserRevokesAPasswordThatWasNeverPublished() {
    west.serverPasswords.put("app", "own");
    assertThat(check("own").verdict()).isEqualTo(PasswordQuery.Verdict.CURRENT);
    west.serverPasswords.remove("app");
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20, east, west);
    assertThat(check("own").verdict()).isEqualTo(PasswordQuery.Verdict.DIFFERENT);
  }

  @Test
  void aDetachmentWaitsForThePasswordOfItsLastLog() {
    rotate("second");
    rotate("third");
    replay("second");
    west.settings.putAll(
        StandbyCodec.encodeSettings(
            new StandbySettings(
                east.folder(),
                /* address= */ "",
                Duration.ZERO,
                Optional.empty(),
                Optional.of(true))));
    run(10, east, west);
    assertThat(west.state().isSource()).isFalse();
    west.secret.putAll(reported());
    run(1, west);
    assertThat(west.state().isSource()).isTrue();
    assertThat(west.secret).containsEntry(ADMIN, "second");
  }

  @Test
  void aSetThatResumesKeepsItsOwnPasswords() {
    run(20, east, west);
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20, east, west);
    west.writable = true;
    west.secret.put(ADMIN, "of the drill");
    run(20, east, west);
    assertThat(east.state().isSource()).isFalse();
    east.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    for (int second = 0; second < 30; second++) {
      run(1, east, west);
      assertThat(StandbyCodec.decodeReply(east.status).passwords()).isEmpty();
    }
    assertThat(east.state().isSource()).isTrue();
  }

  @Test
  void withoutAKeyAStaleSecretBlocksTheSwitchoverUntilItIsCopied() throws IOException {
    for (SimulatedUnit unit : List.of(east, west)) {
      unit.settings.remove("encryption");
      Files.delete(unit.unit().instance().layout().data().resolve("secret/encryptionKey"));
    }
    rotate("second");
    replay("second");
    east.settings.put(StandbyProtocol.SOURCE_SETTING, west.folder());
    west.settings.remove(StandbyProtocol.SOURCE_SETTING);
    run(20, east, west);
    assertThat(files).isEmpty();
    assertThat(east.status).doesNotContainKey(StandbyProtocol.NEXT_EPOCH);
    assertThat(west.status.get(StandbyProtocol.NOTICE)).contains("Copy the values");
    west.secret.putAll(east.secret);
    run(20, east, west);
    assertThat(east.status).containsKey(StandbyProtocol.NEXT_EPOCH);
  }

  @Test
  void aUserGetsThePasswordOfTheDataAndNoVolumeShowsIt() throws IOException {
    for (String password : List.of("revoked", "in the data ü=\n", "latest")) {
      ask(east, PasswordQuery.Purpose.SHARE, password);
    }
    run(20, east, west);
    assertThat(check("own").verdict()).isEqualTo(PasswordQuery.Verdict.NO_USER);
    assertThat(check("revoked").verdict()).isEqualTo(PasswordQuery.Verdict.DIFFERENT);
    west.serverPasswords.put("app", "in the data ü=\n");
    assertThat(check("revoked").current()).contains(Password.of("in the data ü=\n"));
    assertThat(check("in the data ü=\n").verdict()).isEqualTo(PasswordQuery.Verdict.CURRENT);
    try (Stream<Path> all = Files.walk(volumes)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("latest");
      }
    }
  }

  private PasswordQuery.Answer check(String password) {
    return ask(west, PasswordQuery.Purpose.CHECK, password).orElseThrow();
  }

  private static Optional<PasswordQuery.Answer> ask(
      SimulatedUnit unit, PasswordQuery.Purpose purpose, String password) {
    var query = new PasswordQuery(purpose, "app", "%", Password.of(password));
    return new StandbyAgent(unit, unit)
        .control(unit.unit().instance(), PasswordQueryCodec.encode(query))
        .flatMap(PasswordQueryCodec::decodeAnswer);
  }

  private Map<String, String> reported() {
    return StandbyCodec.decodeReply(west.status).passwords();
  }

  private void rotate(String password) {
    east.secret.put(ADMIN, password);
    run(20, east, west);
  }

  private void replay(String password) {
    west.serverPasswords.put(ADMIN, password);
    west.applied++;
  }

  private void run(int seconds, SimulatedUnit... running) {
    for (int second = 0; second < seconds; second++) {
      east.now = east.now.plusSeconds(1);
      west.now = east.now;
      Stream.of(running).forEach(SimulatedUnit::runRound);
    }
  }

  /** Adds the content of files to a bucket, and requires their encryption. */
  private ObjectStore keepingFiles(MemoryBucket bucket) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Object result = method.invoke(bucket, arguments);
          if (method.getName().equals("putFile")) {
            assertThat(((Encoding) arguments[1]).key()).isPresent();
            String checksum = Integer.toString(files.size());
            files.put(checksum, Files.readAllBytes((Path) arguments[2]));
            return new StoredObject((String) arguments[0], 1, checksum, 1, checksum);
          }
          if (method.getName().equals("getFile")) {
            Files.write((Path) arguments[2], files.get(((StoredObject) arguments[0]).sha256()));
          }
          return result instanceof ObjectStore ? proxy : result;
        };
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
  }
}
