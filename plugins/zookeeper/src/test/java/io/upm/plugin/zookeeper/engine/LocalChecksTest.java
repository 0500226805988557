package io.upm.plugin.zookeeper.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.zookeeper.action.JoinEnsemble;
import io.upm.plugin.zookeeper.action.RecoverEnsemble;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.spi.Password;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is decided in a server's Pod without querying the server. */
class LocalChecksTest {
  private final Map<String, String> secret =
      new HashMap<>(Map.of("admin", "one", "replication", "two"));
  private final EngineLifecycle lifecycle = new ZookeeperLifecycle(new Agent(accounts(secret)));

  @TempDir Path root;

  private record Agent(Accounts accounts) implements AgentContext {
    @Override
    public ProcessRunner processes() {
      return (program, _, _) -> {
        throw new AssertionError("These checks must not run " + program.command());
      };
    }

    @Override
    public Clock clock() {
      return Clock.systemUTC();
    }
  }

  @Test
  void aServerThatAnswersSlowlyIsAlive() throws Exception {
    try (var server = new ServerSocket(0, 2, InetAddress.getByName("127.0.0.1"))) {
      Thread.startVirtualThread(() -> {
        answerAfter(server, Duration.ofSeconds(1));
        answerAfter(server, Duration.ZERO);
      });
      Map<String, Integer> ports = Map.of("zookeeper", server.getLocalPort());

      assertThat(lifecycle.probe(instance("ensemble", 0, "host", ports)).alive()).isTrue();
    }
  }

  private static void answerAfter(ServerSocket server, Duration pause) {
    try (Socket client = server.accept()) {
      client.getInputStream().readNBytes(4);
      Thread.sleep(pause);
      client.getOutputStream().write("not currently serving requests".getBytes(UTF_8));
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void namesWhatWaitsForARestart() throws IOException {
    Path before = renderWith(Map.of("sync_limit", "7", "init_limit", "20"));
    Path after = renderWith(Map.of("tickTime", "500", "initLimit", "20"));
    Path upgraded = renderWith(Map.of("sync_limit", "7", "init_limit", "20"));
    Files.writeString(upgraded.resolve("jvm.args"), "-Xmx1g");
    var live = lifecycle.live().orElseThrow();

    assertThat(live.changes(instance("", 0), before, before)).isEmpty();
    assertThat(live.changes(instance("", 0), before, after))
        .extracting("name")
        .containsExactly("sync_limit", "tick_time");
    assertThat(live.changes(instance("", 0), before, upgraded))
        .extracting("name")
        .containsExactly("jvm.args");
  }

  @Test
  void statingADefaultNeedsNoRestart() throws IOException {
    Path before = renderWith(Map.of());
    var live = lifecycle.live().orElseThrow();

    assertThat(live.changes(instance("", 0), before, renderWith(Map.of("require_sasl", "false"))))
        .isEmpty();
    assertThat(live.changes(instance("", 0), before, renderWith(Map.of("require_sasl", "true"))))
        .extracting("name")
        .containsExactly("require_sasl");
  }

  private Path renderWith(Map<String, String> parameters) throws IOException {
    Path directory = Files.createTempDirectory(root, "config");
    for (var file : new ZookeeperConfig().render(new ConfigInput(instance("", 0), parameters))) {
      Files.writeString(directory.resolve(file.path()), file.content());
    }
    return directory;
  }

  @Test
  void startsNoServerOnAVolumeThatIsNoMembers() {
    Instance instance = instance("ensemble", 0);
    assertThat(lifecycle.awaits(instance)).as("before it is initialised").isEmpty();
    lifecycle.initialize(instance);

    assertThat(lifecycle.awaits(instance).orElseThrow().facts().get(ZookeeperVolumeState.FACT))
        .startsWith("EMPTY");
    assertThatThrownBy(() -> lifecycle.start(instance))
        .hasMessageContaining("waiting to bootstrap");
  }

  @Test
  void startsOnlyTheFirstUnitOfASetWithoutTopology() {
    assertThat(lifecycle.awaits(instance("", 1)).orElseThrow().reason())
        .contains("spec.topology.mode");
    assertThat(lifecycle.awaits(instance("", 0))).isEmpty();
    assertThat(lifecycle.start(instance("", 0)).command())
        .contains("-Dzookeeper.db.autocreate=true");
  }

  @Test
  void leavesAVolumeThatHasChangedSinceItWasToJoin() throws IOException {
    Instance instance = instance("ensemble", 1);
    MemberDirectory folder = MemberDirectory.of(instance);
    ZookeeperVolumeState chosen = ZookeeperVolumeState.unassigned(Status.CHOSEN);
    folder.write(chosen);

    new JoinEnsemble(Clock.systemUTC())
        .run(
            new JoinEnsemble.Parameters("0".repeat(12), "1".repeat(12), "server.1=a:1:2", "5"),
            new BenchContext(instance, secret, (_, _, _) -> new ProcessRunner.Result(1, "")));

    assertThat(folder.state()).contains(chosen);
  }

  @Test
  void takesChangedPasswordsWithTheNextStart() {
    Instance instance = instance("", 0);
    LiveAccounts live = lifecycle.liveAccounts().orElseThrow();
    Accounts before = accounts(secret);
    Accounts wanted = accounts(Map.of("admin", "three", "replication", "two"));
    lifecycle.start(instance);

    assertThat(
            live.change(instance, accounts(Map.of("admin", "one", "replication", "x")), before)
                .orElseThrow())
        .endsWith("upm stop zk, then upm start zk");
    assertThatThrownBy(() ->
            live.change(instance, accounts(Map.of("admin", "", "replication", "two")), before))
        .hasMessageContaining("key admin");
    assertThat(live.change(instance, wanted, before).orElseThrow()).endsWith("upm restart zk");
    lifecycle.start(instance);
    assertThat(live.change(instance, wanted, before)).isEmpty();
  }

  @Test
  void startsAMemberWhoseTopologyIsGoneAndSaysWhatItLacks() throws IOException {
    Instance instance = instance("", 1);
    MemberDirectory.of(instance)
        .join("a", Membership.parse("server.1=a:1:2:participant,server.2=b:1:2:participant", 5));

    assertThat(lifecycle.awaits(instance)).isEmpty();
    assertThat(ZookeeperLifecycle.noLeaderReason(instance)).contains("spec.topology", "recover");
    assertThat(ZookeeperLifecycle.noLeaderReason(instance("ensemble", 1))).contains("a leader");
  }

  @Test
  void startsNoCopyOfAnotherUnitsVolumeUntilAUserSaysSo() {
    lifecycle.start(instance("", 0));
    Instance clone = instance("", 0, "elsewhere");

    assertThat(lifecycle.awaits(clone).orElseThrow().reason())
        .contains("belongs to host", "recover");
    assertThatThrownBy(() -> lifecycle.start(clone)).hasMessageContaining("belongs to host");

    new RecoverEnsemble(Clock.systemUTC())
        .run(
            new RecoverEnsemble.Parameters("true", "true", null, null),
            new BenchContext(clone, secret, (_, _, _) -> new ProcessRunner.Result(1, "")));
    lifecycle.start(clone);
    assertThat(lifecycle.awaits(clone)).isEmpty();
  }

  @Test
  void refusesTlsBetweenMembersWithoutACertificate() {
    var input = new ConfigInput(instance("ensemble", 0), Map.of("quorum_tls", "accept"));

    assertThat(new ZookeeperConfig().check(input))
        .singleElement()
        .extracting(Problem::sentence)
        .isEqualTo(
            "spec.parameters.quorum_tls: \"accept\" is not allowed: off, unless the set has a certificate: set spec.tls.enabled, spec.certificateSecret or spec.certificateProfile");
  }

  @Test
  void hidesSessionsByDefault() {
    assertThat(
            new ZookeeperConfig()
                .render(new ConfigInput(instance("", 0), Map.of()))
                .getFirst()
                .content())
        .contains("whitelist=conf,mntr,srvr,isro,ruok,stat\n");
  }

  @Test
  void recoversFromAUnitWithoutDataOnlyIfThatIsMeant() throws IOException {
    Instance instance = instance("ensemble", 1);
    MemberDirectory folder = MemberDirectory.of(instance);
    Files.writeString(
        Files.createDirectories(folder.versionDirectory()).resolve("currentEpoch"), "0");
    var context = new BenchContext(instance, secret, (_, _, _) -> new ProcessRunner.Result(1, ""));
    var recover = new RecoverEnsemble(Clock.systemUTC());
    var plain = new RecoverEnsemble.Parameters("true", null, null, null);

    assertThatThrownBy(() -> recover.precheck(plain, context)).hasMessageContaining("allowEmpty");
    assertThatThrownBy(() -> recover.run(plain, context)).hasMessageContaining("allowEmpty");
    assertThat(folder.state()).isEmpty();
    assertThat(
            recover
                .run(new RecoverEnsemble.Parameters("true", "true", null, null), context)
                .message())
        .contains("without data");
    Files.writeString(folder.versionDirectory().resolve("snapshot.0"), "");
    assertThatThrownBy(() -> recover.run(plain, context)).hasMessageContaining("has no data");
  }

  @Test
  void reportsALoadFailureUntilTheNextAttemptOrUntilTheDataAreReplaced() throws IOException {
    Instance instance = instance("", 0);
    lifecycle.start(instance);
    Path errors = root.resolve("run/errors.log");
    Files.writeString(errors, "Unable to load database on disk: Unreasonable length = 9\n");

    assertThat(lifecycle.awaits(instance).orElseThrow().reason())
        .contains("Unreasonable length = 9", "jute_maxbuffer", "restore a backup");

    Instant earlier = Instant.now().minus(LoadFailure.RETRY_AFTER);
    Files.setLastModifiedTime(errors, FileTime.from(earlier));
    assertThat(LoadFailure.read(instance)).as("the volume's note is newer").isEmpty();
    Files.setLastModifiedTime(root.resolve("zookeeper/standing"), FileTime.fromMillis(0));
    assertThat(LoadFailure.read(instance)).isPresent();
    assertThat(lifecycle.awaits(instance)).isEmpty();
  }

  @Test
  void givesANewLeaderThreeSecondsToOpenItsPort() {
    String options =
        new ZookeeperConfig().render(new ConfigInput(instance("", 0), Map.of())).get(1).content();

    assertThat(options.lines())
        .contains(
            "-Dzookeeper.leaderConnectDelayDuringRetryMs=750",
            "-Dzookeeper.leader.maxTimeToWaitForEpoch=2000");
  }

  @Test
  void boundsSnapshotsAndLogsByDefault() {
    var files = new ZookeeperConfig().render(new ConfigInput(instance("", 0), Map.of()));

    assertThat(files.get(0).content().lines())
        .contains("autopurge.snapRetainCount=3", "autopurge.purgeInterval=1");
    assertThat(files.get(1).content().lines()).contains("-Dzookeeper.snapSizeLimitInKb=262144");
  }

  @Test
  void advisesAMemoryLimitThatEndsTheAdvice() {
    assertThat(HeapAdvice.forLargestWrite(170_000, 256)).isEmpty();
    assertThat(HeapAdvice.forLargestWrite(900_000, 256).orElseThrow()).endsWith(" 3Gi");
    assertThat(HeapAdvice.forLargestWrite(1_048_575, 1536)).isEmpty();
  }

  @Test
  void advisesARestartOfJustTheUnitThatAPreviousPasswordLeavesOut() {
    Instance instance = instance("", 0);
    lifecycle.start(instance);
    Accounts wanted = accounts(Map.of("admin", "one", "replication", "later"));

    assertThat(new SaslLogins(wanted, () -> true).change(instance, wanted, wanted).orElseThrow())
        .startsWith("a restart of this unit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256"})
  void takesAKeyAsCertManagerWritesItAndNoOtherCertificates(String kind) throws Exception {
    Files.createDirectories(root.resolve("run"));
    openssl("req -x509 -nodes -subj /CN=a -keyout pkcs8.key -out tls.crt -newkey " + kind);
    openssl("pkey -traditional -in pkcs8.key -out tls.key");
    openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out other.key");
    Instance instance = instance("", 0);

    assertThat(PemStore.write(instance, files("tls.key"))).isEmpty();
    String taken = Files.readString(root.resolve("run/keys.pem"));
    assertThat(taken)
        .startsWith("-----BEGIN PRIVATE KEY-----")
        .endsWith(Files.readString(root.resolve("tls.crt")));
    assertThat(PemStore.write(instance, files("other.key"))).isPresent();
    assertThat(root.resolve("run/keys.pem")).hasContent(taken);

    Path chain = root.resolve("tls.crt");
    Optional<Path> empty = Optional.of(Files.createFile(root.resolve("ca.crt")));
    assertThat(
            PemStore.write(instance, new CertificateFiles(chain, root.resolve("tls.key"), empty)))
        .isEmpty();
    assertThat(root.resolve("run/trusted.pem")).hasSameTextualContentAs(chain);
  }

  private CertificateFiles files(String key) {
    return new CertificateFiles(root.resolve("tls.crt"), root.resolve(key), Optional.empty());
  }

  private void openssl(String arguments) throws Exception {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" ", -1))
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  private static Accounts accounts(Map<String, String> passwords) {
    return user -> Optional.ofNullable(passwords.get(user)).map(Password::of);
  }

  private Instance instance(String mode, int ordinal) {
    return instance(mode, ordinal, "host");
  }

  private Instance instance(String mode, int ordinal, String host) {
    return instance(mode, ordinal, host, Map.of());
  }

  private Instance instance(String mode, int ordinal, String host, Map<String, Integer> ports) {
    return new Instance(
        new Instance.Identity("shop", "zk", "zk-" + ordinal, ordinal, host),
        EngineVersion.parse("3.9.7"),
        mode,
        Limits.NONE,
        new Layout(root, root.resolve("conf"), root.resolve("run"), Map.of()),
        Map.of(),
        ports,
        List.of(new Peer("zk-0", 0, "a"), new Peer("zk-1", 1, "b")));
  }
}
