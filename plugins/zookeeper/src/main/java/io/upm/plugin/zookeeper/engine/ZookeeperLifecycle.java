package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.FourLetters;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.config.ZookeeperParameterChanges;
import io.upm.plugin.zookeeper.engine.VolumeNote.Standing;
import io.upm.plugin.zookeeper.metric.ZookeeperMetrics;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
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
  /** The timeout for each of the probe's two connections and two replies. */
  private static final Duration PROBE = Duration.ofMillis(700);

  private static final String UNWRITABLE = "the data volume can't be used";

  private final SaslLogins logins;
  private final CertificateRenewal renewal;
  private final InstantSource clock;
  private final BackgroundCheck files = new BackgroundCheck();
  private volatile boolean leftOut;

  public ZookeeperLifecycle(AgentContext context) {
    this.clock = context.clock();
    this.logins = new SaslLogins(context.accounts(), () -> leftOut);
    this.renewal = new CertificateRenewal(context.clock(), Duration.ofMinutes(1), PemStore::write);
  }

  @Override
  public boolean isInitialized(Instance instance) {
    MemberFolder folder = MemberFolder.of(instance);
    folder.exchange().finish();
    return folder.note().isPresent();
  }

  @Override
  public void initialize(Instance instance) {
    MemberFolder folder = MemberFolder.of(instance);
    if (!isInitialized(instance)) {
      // Files that a user has put there are treated as restored data.
      Standing standing = Files.exists(folder.history()) ? Standing.RESTORED : Standing.EMPTY;
      FileWork.run(UNWRITABLE, () -> folder.write(VolumeNote.fresh(standing)));
    }
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    // This is also called before the volume is initialized, and the topology needs the volume's
    // state.
    return obstacle(instance)
        .filter(_ -> isAlone(instance) || MemberFolder.of(instance).note().isPresent())
        .or(() ->
            LoadFailure.read(instance)
                .filter(failure -> failure.isRecent(clock.instant()))
                .map(failure -> withRemedy(failure, instance)))
        .map(why -> withNote(withStoredData(Health.down(why), instance), instance));
  }

  /** In an ensemble, the right fix depends on the other members, so the topology gives the hint. */
  private static String withRemedy(LoadFailure failure, Instance instance) {
    return isAlone(instance)
        ? failure.message()
            + ". If its files are damaged, restore a backup or run the action recover"
        : failure.message();
  }

  private static Optional<String> obstacle(Instance instance) {
    MemberFolder folder = MemberFolder.of(instance);
    // A member starts even without a topology, because the others may need its vote. A copied
    // volume must not, because it would vote as the original.
    if (folder.note().filter(note -> note.standing() == Standing.MEMBER).isPresent()) {
      return folder
          .ownerOtherThan(instance.identity().host())
          .map(
              ("its volume belongs to %s: run the action recover to start from this data,"
                      + " or give it an empty volume")
                  ::formatted);
    }
    if (!isAlone(instance)) {
      return Optional.of("waiting to bootstrap or join the ensemble");
    }
    return instance.identity().ordinal() > 0 && instance.peers().size() > 1
        ? Optional.of("multiple units must form one ensemble: set spec.topology.mode to ensemble")
        : Optional.empty();
  }

  @Override
  public ProcessSpec start(Instance instance) {
    // Check again, because the agent starts the engine if the call to awaits() fails.
    obstacle(instance)
        .ifPresent(why -> {
          throw PluginException.retryable(why, null);
        });
    return FileWork.get(UNWRITABLE, () -> prepare(instance));
  }

  private ProcessSpec prepare(Instance instance) throws IOException {
    MemberFolder folder = MemberFolder.of(instance);
    int id = ZookeeperEngine.id(instance);
    String host = instance.identity().host();
    int port = ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT);
    VolumeNote note = folder.note().orElseGet(() -> VolumeNote.fresh(Standing.EMPTY));
    String ensemble = note.standing() == Standing.MEMBER ? note.ensemble() : note.token();
    if (!rendered(instance).contains("\nautopurge.purgeInterval=0\n")) {
      folder.purgeIfNearlyFull();
    }
    if (note.standing() != Standing.MEMBER) {
      folder.found(note, Membership.of(id, host, port), clock.instant());
    }
    folder.claim(host);
    Membership known = folder.membership();
    Membership members = known.lists(id) ? known : known.withObserver(id, host, port);

    Path copy = configure(instance, ensemble, members);
    LoadFailure.trim(instance);
    return ZookeeperConfig.java(
        instance,
        "-Djava.security.auth.login.config=" + logins.forStart(instance, ensemble),
        // Without autocreate, a server without data doesn't vote in an election, even if it is
        // configured as a voter.
        "-Dzookeeper.db.autocreate=" + (known.version() == 0 && known.votes(id)),
        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        copy.toString());
  }

  /**
   * Writes the server's own copy of {@code zoo.cfg}. The server rewrites it, and stores its dynamic
   * configuration in the same directory.
   */
  private static Path configure(Instance instance, String ensemble, Membership members)
      throws IOException {
    Path data = MemberFolder.of(instance).path();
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
    String main = rendered(instance);
    String own = "dataDir=%s\ndynamicConfigFile=%s\n".formatted(link, dynamic);
    return Files.writeString(
        data.resolve(ZookeeperConfig.MAIN), main + own + TlsSettings.settings(instance, main));
  }

  private static String rendered(Instance instance) throws IOException {
    Path file = instance.layout().config().resolve(ZookeeperConfig.MAIN);
    return Files.exists(file) ? Files.readString(file) : "";
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    Health asked = ask(instance);
    Optional<String> refused = asked.alive() ? renewal.refresh(instance) : Optional.empty();
    return withNote(
        refused
            .map(why -> LastGoodCertificate.advise(instance, asked.withFact("certificate", why)))
            .orElse(asked),
        instance);
  }

  private static Health withNote(Health health, Instance instance) {
    Optional<VolumeNote> note = MemberFolder.of(instance).note();
    return note.isEmpty() ? health : health.withFact(VolumeNote.FACT, note.get().text());
  }

  /** Adds what only the volume can show while the server is not serving. */
  private Health withStoredData(Health health, Instance instance) {
    MemberFolder folder = MemberFolder.of(instance);
    Optional<HistoryCheck> check = files.resultFor(folder.history());
    Optional<Membership> members = storedMembers(folder);
    var stored =
        new StoredData(
            check.filter(data -> data.snapshot().isPresent()).map(HistoryCheck::lastZxid),
            check.flatMap(HistoryCheck::damage),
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
    return MemberFolder.of(instance)
        .ownerOtherThan(instance.identity().host())
        .map("its volume belongs to %s"::formatted)
        .or(() -> LoadFailure.read(instance).map(LoadFailure::message));
  }

  private static Optional<Membership> storedMembers(MemberFolder folder) {
    try {
      return Optional.of(folder.membership());
    } catch (IOException | IllegalArgumentException e) {
      // It has never been a member, or its next start reports what is wrong with the file.
      return Optional.empty();
    }
  }

  private Health ask(Instance instance) {
    Optional<ServingMember> state;
    try {
      state = FourLetters.beside(instance, PROBE).read();
    } catch (IOException e) {
      String why =
          LoadFailure.read(instance)
              .map(failure -> withRemedy(failure, instance))
              .orElseGet(() -> FourLetters.why(e));
      return withStoredData(Health.down(why), instance);
    }
    leftOut = state.isEmpty();
    FileWork.run("the run directory can't be written", () -> LoadFailure.clear(instance));
    return state
        .map(server -> serving(server, instance))
        .orElseGet(() -> withStoredData(Health.notReady(withoutLeader(instance)), instance));
  }

  /** Only a voter is ready, because drains and restarts count ready members towards the quorum. */
  private static Health serving(ServingMember server, Instance instance) {
    var health =
        new Health(
            true,
            server.votes(),
            server.mode(),
            server.votes() ? "" : "it has the data, but is not a voter",
            Map.of("members", Long.toHexString(server.members().version())),
            Map.of("zxid", server.position()));
    return HeapAdvice.forLargestWrite(server.largestWrite(), ZookeeperConfig.heapMiB(instance))
        .map(advice -> health.withFact(Health.ADVICE + "heap", advice))
        .orElse(health);
  }

  /** Without a topology, members whose Units are gone are never removed from the configuration. */
  static String withoutLeader(Instance instance) {
    if (isAlone(instance)) {
      Membership members = FileWork.get(UNWRITABLE, () -> MemberFolder.of(instance).membership());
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

  private static boolean isAlone(Instance instance) {
    return !instance.mode().equals(ZookeeperEngine.ENSEMBLE);
  }
}
