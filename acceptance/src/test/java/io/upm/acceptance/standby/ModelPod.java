package io.upm.acceptance.standby;

import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.kit.ownership.TakeOverFolder;
import io.upm.plugin.kit.standby.SteppedAgent;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * One run of a unit's Pod. It calls the product's agent as a plugin's lifecycle does: it
 * initializes an empty volume, probes, and runs the rounds and the actions.
 */
final class ModelPod implements AgentContext {
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(3);
  private static final Duration ARCHIVE_INTERVAL = Duration.ofSeconds(10);
  private static final Duration INITIALIZE_INTERVAL = Duration.ofSeconds(10);

  private final ModelUnit unit;
  private final VirtualTime time;
  private final SplittableRandom random;
  private final ObjectStore bucket;
  private final ModelEngine engine;
  private final SteppedAgent standby;
  private final FolderGuard guard = new FolderGuard();
  private Instance instance;
  private Optional<Health> health = Optional.empty();
  private Optional<ModelCall> reseed = Optional.empty();
  private Instant lastProbe = Instant.EPOCH;
  private Instant lastArchive = Instant.EPOCH;
  private Instant nextRound = Instant.EPOCH;
  private String lastNote = "";
  private boolean isInRound;
  private boolean isArchiving;
  private boolean isSeeding;
  private boolean isKilled;
  private boolean takesOverFolder;

  ModelPod(ModelUnit unit) {
    ModelWorld world = unit.set.world;
    this.unit = unit;
    this.time = world.time;
    this.random = world.randomFor(unit.toString());
    this.instance = unit.set.instanceOf(unit);
    this.bucket =
        world.bucket.connect(
            this::crossNetwork, (key, manifest) -> world.checks.onUpload(unit, key, manifest));
    this.engine = new ModelEngine(unit, this);
    this.standby = new SteppedAgent(this, engine);
  }

  void tick() {
    if (!time.isWithin(PROBE_INTERVAL, lastProbe)) {
      probe();
    }
    if (!isInRound && (standby.takeWakeUps() || !nextRound.isAfter(time.now()))) {
      isInRound = true;
      time.startTask(() -> {
        Duration pause = runRoundOrSeed();
        nextRound = time.now().plus(pause);
        isInRound = false;
      });
    }
    if (unit.isWritable && !isArchiving && !time.isWithin(ARCHIVE_INTERVAL, lastArchive)) {
      isArchiving = true;
      time.startTask(() -> {
        attempt("archive", () -> engine.archiveAndBackUp(instance, guard));
        lastArchive = time.now();
        isArchiving = false;
      });
    }
  }

  private void probe() {
    lastProbe = time.now();
    instance = unit.set.instanceOf(unit);
    if (unit.data.isPresent() && !isSeeding) {
      health = Optional.of(standby.agent().onProbe(instance, engine.health()));
      StandbyReply facts = StandbyCodec.decodeFacts(health.get().facts());
      noteOnce("is " + facts + " " + facts.notice().orElse(""));
    }
  }

  private Duration runRoundOrSeed() {
    if (unit.data.isEmpty()) {
      seed(() -> attempt("initialize", this::initialize));
      return unit.data.isEmpty() ? INITIALIZE_INTERVAL : Duration.ZERO;
    }
    reseed.ifPresent(call -> seed(() -> call.run(this::reseed)));
    reseed = Optional.empty();
    if (takesOverFolder) {
      takesOverFolder = false;
      var _ =
          new TakeOverFolder(standby::agent)
              .run(new TakeOverFolder.Parameters(), engine.archive(instance).mountedSecret(this));
    }
    return health.isPresent() ? standby.runRound() : Duration.ZERO;
  }

  private void seed(Runnable work) {
    isSeeding = true;
    health = Optional.empty();
    unit.isWritable = false;
    work.run();
    isSeeding = false;
  }

  private void initialize() {
    if (!standby.agent().initialize(instance)) {
      unit.data = Optional.of(unit.set.world.commit(null, unit.set));
      time.note("%s creates an empty database", unit);
    }
  }

  private Map<String, String> reseed() {
    return standby.reseed(engine.archive(instance).mountedSecret(this)).values();
  }

  ModelCall call(String action) {
    var call = new ModelCall(time, unit + " " + action, () -> isKilled);
    switch (action) {
      case StandbyProtocol.RESEED_ACTION -> {
        reseed = reseed.or(() -> Optional.of(call));
        nextRound = Instant.EPOCH;
        return reseed.orElseThrow();
      }
      case StandbyProtocol.DEMOTE_ACTION ->
          time.startTask(() -> call.run(() -> engine.demote(instance)));
      default -> throw new IllegalArgumentException(action);
    }
    return call;
  }

  StandbyReply poll(RuntimePoll poll) {
    return StandbyCodec.decodeReply(
        standby.agent().control(instance, StandbyCodec.encodePoll(poll)).orElseThrow());
  }

  Optional<Health> health() {
    return health;
  }

  void takeOverFolder() {
    takesOverFolder = true;
  }

  void kill() {
    isKilled = true;
  }

  private void attempt(String verb, Runnable work) {
    try {
      work.run();
    } catch (PluginException e) {
      unit.set.world.noteChange(unit + " can't " + verb + ":", String.valueOf(e.getMessage()));
    }
  }

  private void noteOnce(String note) {
    if (!note.equals(lastNote)) {
      lastNote = note;
      time.note("%s %s", unit, note);
    }
  }

  /** A request or its answer may be late or lost, and the Pod may crash meanwhile. */
  private void crossNetwork() {
    ModelCluster cluster = unit.set.cluster;
    if (cluster.isSlow() || cluster.isCutOff()) {
      time.sleep(Duration.ofMillis(random.nextInt(cluster.isCutOff() ? 10_000 : 2_000)));
    } else if (isSeeding) {
      time.sleep(Duration.ofMillis(250));
    }
    if (isKilled) {
      time.count("crash during a request");
      throw new VirtualTime.KilledException();
    }
    if (cluster.isCutOff() || (cluster.isSlow() && random.nextInt(20) == 0)) {
      throw PluginException.retryable("The bucket doesn't answer.", null);
    }
  }

  @Override
  public Clock clock() {
    if (isSeeding) {
      // The seeder parks after it has read the clock. Its requests take virtual time instead.
      LockSupport.unpark(Thread.currentThread());
    }
    return Clock.fixed(unit.set.cluster.now(), ZoneOffset.UTC);
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return bucket;
  }

  @Override
  public Accounts accounts() {
    return _ -> Optional.empty();
  }

  @Override
  public ProcessRunner processes() {
    throw new UnsupportedOperationException();
  }
}
