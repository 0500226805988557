package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.ElectionPort;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.config.ZookeeperParameterChanges;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.plugin.zookeeper.metric.ZookeeperMetrics;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Initializes, starts, stops and probes a ZooKeeper server. A member starts from its volume without
 * consulting any other, so a whole ensemble can restart at once. Any other volume waits until the
 * topology makes it bootstrap or join an ensemble.
 */
public final class ZookeeperLifecycle implements EngineLifecycle {
  /** A probe may take 3 s. On a busy node, a garbage collection can take a good part of that. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(2800);

  private static final String UNWRITABLE = "the data volume can't be used";

  private final SaslLogins logins;
  private final CertificateReload reload;
  private final CertificateRenewal renewal;
  private final InstantSource clock;
  private final ProcessRunner processes;
  private final BackgroundCheck files = new BackgroundCheck();
  private final OngoingElection election;
  private final ServedCertificate servedCertificate;
  private volatile boolean withoutQuorum;

  public ZookeeperLifecycle(AgentContext context) {
    this.clock = context.clock();
    this.processes = context.processes();
    this.election = new OngoingElection(clock);
    this.servedCertificate = new ServedCertificate(clock);
    this.logins = new SaslLogins(context.accounts(), () -> withoutQuorum);
    this.reload = new CertificateReload(clock);
    this.renewal = new CertificateRenewal(clock, Duration.ofMinutes(1), reload::load);
  }

  @Override
  public boolean isInitialized(Instance instance) {
    MemberDirectory folder = MemberDirectory.of(instance);
    folder.exchange().finish();
    return folder.state().isPresent();
  }

  @Override
  public void initialize(Instance instance) {
    MemberDirectory folder = MemberDirectory.of(instance);
    if (!isInitialized(instance)) {
      // Files that a user has put there are treated as restored data.
      Status status = Files.exists(folder.versionDirectory()) ? Status.RESTORED : Status.EMPTY;
      FileWork.run(UNWRITABLE, () -> folder.write(ZookeeperVolumeState.unassigned(status)));
    }
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    // This is also called before the volume is initialized, and the topology needs the volume's
    // state.
    return startBlocker(instance)
        .filter(_ -> isStandalone(instance) || MemberDirectory.of(instance).state().isPresent())
        .or(() ->
            LoadFailure.read(instance)
                .filter(failure -> failure.isRecent(clock.instant()))
                .map(failure -> withHint(failure, instance)))
        .map(reason -> withVolumeState(withStoredData(Health.down(reason), instance), instance));
  }

  /** In an ensemble, the right fix depends on the other members, so the topology gives the hint. */
  private static String withHint(LoadFailure failure, Instance instance) {
    return isStandalone(instance)
        ? failure.message()
            + ". If its files are damaged, restore a backup or run the action recover"
        : failure.message();
  }

  private static Optional<String> startBlocker(Instance instance) {
    MemberDirectory folder = MemberDirectory.of(instance);
    // A member starts even without a topology, because the others may need its vote. A copied
    // volume must not, because it would vote as the original.
    if (folder.state().filter(volumeState -> volumeState.status() == Status.MEMBER).isPresent()) {
      return folder
          .ownerOtherThan(instance.identity().host())
          .map(
              ("its volume belongs to %s: run the action recover to start from this data,"
                      + " or give it an empty volume")
                  ::formatted);
    }
    if (!isStandalone(instance)) {
      return Optional.of("waiting to bootstrap or join the ensemble");
    }
    return instance.identity().ordinal() > 0 && instance.peers().size() > 1
        ? Optional.of("multiple units must form one ensemble: set spec.topology.mode to ensemble")
        : Optional.empty();
  }

  @Override
  public ProcessSpec start(Instance instance) {
    // Check again, because the agent starts the engine if the call to awaits() fails.
    startBlocker(instance)
        .ifPresent(reason -> {
          throw PluginException.retryable(reason, null);
        });
    election.onStart();
    servedCertificate.onStart();
    return FileWork.get(UNWRITABLE, () -> prepare(instance));
  }

  private ProcessSpec prepare(Instance instance) throws IOException {
    MemberDirectory folder = MemberDirectory.of(instance);
    int id = ZookeeperEngine.id(instance);
    String host = instance.identity().host();
    int port = ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT);
    ZookeeperVolumeState volumeState =
        folder.state().orElseGet(() -> ZookeeperVolumeState.unassigned(Status.EMPTY));
    String ensemble =
        volumeState.status() == Status.MEMBER ? volumeState.ensemble() : volumeState.token();
    if (!ZooCfg.rendered(instance).value("autopurge.purgeInterval").equals("0")) {
      folder.purgeIfNearlyFull();
    }
    if (volumeState.status() != Status.MEMBER) {
      folder.bootstrap(volumeState, Membership.of(id, host, port), clock.instant());
    }
    folder.recordOwner(host);
    Membership known = folder.membership();
    Membership members = known.contains(id) ? known : known.withObserver(id, host, port);

    Path copy = configure(instance, ensemble, members);
    LoadFailure.trim(instance);
    return ZookeeperConfig.java(
        instance,
        "-Djava.security.auth.login.config=" + logins.forStart(instance, ensemble),
        // Without autocreate, a server without data doesn't vote in an election, even if it is
        // configured as a voter.
        "-Dzookeeper.db.autocreate=" + (known.version() == 0 && known.isVoter(id)),
        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        copy.toString());
  }

  /**
   * Writes the server's own copy of {@code zoo.cfg}. The server rewrites it, and stores its dynamic
   * configuration in the same directory.
   */
  private static Path configure(Instance instance, String ensemble, Membership members)
      throws IOException {
    Path data = MemberDirectory.of(instance).path();
    Path run = Files.createDirectories(instance.layout().run());
    Directories.deleteAll(run, "members.");
    Path dynamic =
        Files.writeString(
            run.resolve("members." + Long.toHexString(members.version())), members.text("\n"));
    // The server reports this path, which shows the ensemble that it serves.
    Path link = run.resolve(ServingMember.LINK + ensemble);
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, data);
    Files.writeString(data.resolve("myid"), ZookeeperEngine.id(instance) + "\n");
    QuorumEncryption encryption = QuorumEncryption.of(instance);
    ZooCfg main = encryption.desired();
    String own = "dataDir=%s\ndynamicConfigFile=%s\n".formatted(link, dynamic);
    if (encryption.mustOnlyAccept(
        members.hostsOtherThan(ZookeeperEngine.id(instance)).stream().map(ElectionPort::ask))) {
      own += QuorumEncryption.ONLY_ACCEPT;
    }
    return Files.writeString(
        data.resolve(ZookeeperConfig.MAIN),
        main.text() + own + TlsSettings.settings(instance, main));
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    ZookeeperImageCheck.run(instance, processes);
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(
        ImageRequirement.program("java"),
        ImageRequirement.file(ZookeeperConfig.libraries(instance))
            .withAdvice("Set ZOOKEEPER_HOME in spec.env to the folder that has ZooKeeper's lib."));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    long deadline = System.nanoTime() + PROBE_TIMEOUT.toNanos();
    Health health = queryHealth(instance, deadline);
    servedCertificate.observe(instance, health, timeUntil(deadline));
    reload.repeatIfDue(instance);
    Optional<String> refused = health.alive() ? renewal.refresh(instance) : Optional.empty();
    Health advised =
        refused
            .map(reason ->
                LastGoodCertificate.advise(instance, health.withFact("certificate", reason)))
            .orElse(health);
    return withVolumeState(withTls(advised, instance), instance);
  }

  private static Duration timeUntil(long deadlineNanos) {
    return Duration.ofNanos(deadlineNanos - System.nanoTime());
  }

  private Health withTls(Health health, Instance instance) {
    Health reported = servedCertificate.addTo(health, instance);
    return QuorumEncryption.of(instance)
        .advice(instance.identity())
        .filter(_ -> health.alive())
        .map(advice -> reported.withFact(Health.ADVICE + "quorumTls", advice))
        .orElse(reported);
  }

  private static Health withVolumeState(Health health, Instance instance) {
    Optional<ZookeeperVolumeState> volumeState = MemberDirectory.of(instance).state();
    return volumeState.isEmpty()
        ? health
        : health.withFact(ZookeeperVolumeState.FACT, volumeState.get().text());
  }

  /** Adds what only the volume can show while the server is not serving. */
  private Health withStoredData(Health health, Instance instance) {
    MemberDirectory folder = MemberDirectory.of(instance);
    Optional<ZookeeperDataCheck> check = files.resultFor(folder.versionDirectory());
    Optional<Membership> members = storedMembers(folder);
    var stored =
        new StoredData(
            check.filter(data -> data.snapshot().isPresent()).map(ZookeeperDataCheck::lastZxid),
            check.flatMap(ZookeeperDataCheck::damage),
            startFailure(instance),
            members.map(Membership::voters).orElse(List.of()),
            members.map(Membership::version).orElse(0L));
    Health result = health;
    for (Map.Entry<String, String> fact : stored.facts().entrySet()) {
      result = result.withFact(fact.getKey(), fact.getValue());
    }
    return result;
  }

  private static Optional<String> startFailure(Instance instance) {
    return MemberDirectory.of(instance)
        .ownerOtherThan(instance.identity().host())
        .map("its volume belongs to %s"::formatted)
        .or(() -> LoadFailure.read(instance).map(LoadFailure::message));
  }

  private static Optional<Membership> storedMembers(MemberDirectory folder) {
    try {
      return Optional.of(folder.membership());
    } catch (IOException | IllegalArgumentException e) {
      // It has never been a member, or its next start reports what is wrong with the file.
      return Optional.empty();
    }
  }

  private Health queryHealth(Instance instance, long deadline) {
    Optional<ServingMember> state;
    try {
      state = FourLetterWords.local(instance, PROBE_TIMEOUT).read();
    } catch (IOException e) {
      String reason =
          LoadFailure.read(instance)
              .map(failure -> withHint(failure, instance))
              .orElseGet(() -> FourLetterWords.describe(e));
      return withStoredData(Health.down(reason), instance);
    }
    withoutQuorum = state.isEmpty();
    FileWork.run("the run directory can't be written", () -> LoadFailure.clear(instance));
    state.ifPresent(election::onServing);
    return state
        .map(server -> serving(server, instance))
        .orElseGet(() -> withStoredData(withoutLeader(instance, deadline), instance));
  }

  private Health withoutLeader(Instance instance, long deadline) {
    int id = ZookeeperEngine.id(instance);
    return storedMembers(MemberDirectory.of(instance))
            .filter(members -> election.keepsReady(id, members, timeUntil(deadline)))
            .isPresent()
        ? new Health(
            /* alive= */ true, /* ready= */ true, "looking", /* reason= */ "", Map.of(), Map.of())
        : Health.notReady(noLeaderReason(instance));
  }

  /** Only a voter is ready, because drains and restarts count ready members towards the quorum. */
  private static Health serving(ServingMember server, Instance instance) {
    var health =
        new Health(
            true,
            server.isVoter(),
            server.mode(),
            server.isVoter() ? "" : "it has the data, but is not a voter",
            Map.of(
                "members",
                Long.toHexString(server.members().version()),
                Health.RUNNING_VERSION,
                server.release()),
            Map.of("zxid", server.position()));
    return HeapAdvice.forLargestWrite(server.largestWrite(), ZookeeperConfig.heapMiB(instance))
        .map(advice -> health.withFact(Health.ADVICE + "heap", advice))
        .orElse(health);
  }

  /** Without a topology, members whose Units are gone are never removed from the configuration. */
  static String noLeaderReason(Instance instance) {
    if (isStandalone(instance)) {
      Membership members =
          FileWork.get(UNWRITABLE, () -> MemberDirectory.of(instance).membership());
      if (members.voters().size() > 1) {
        return ("it is looking for the other members of its ensemble: set"
                + " spec.topology.mode to ensemble and spec.units to %d. Run the action"
                + " recover only if their volumes are lost")
            .formatted(members.voters().getLast());
      }
    }
    return "it is looking for a leader, or syncing with it";
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new ZookeeperParameterChanges());
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(logins);
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(new ZookeeperMetrics());
  }

  @Override
  public void close() {
    files.close();
  }

  private static boolean isStandalone(Instance instance) {
    return !instance.mode().equals(ZookeeperEngine.ENSEMBLE);
  }
}
