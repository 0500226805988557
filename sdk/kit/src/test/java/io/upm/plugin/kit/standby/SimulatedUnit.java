package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.ownership.OwnershipRounds;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.topology.StandbyProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only unit of a set, whose engine's log is a number. The test moves its clock and runs its
 * rounds.
 */
final class SimulatedUnit implements StandbyEngine, AgentContext {
  private static final Map<String, String> VARIABLES =
      Stream.of("destination", "endpoint", "region", "compression", "encryption", "secretMount")
          .collect(Collectors.toMap(name -> name, name -> name));

  final Map<String, String> settings = new HashMap<>(Map.of("destination", "s3://bucket/"));
  final Map<String, String> poll = new HashMap<>(Map.of(StandbyProtocol.POLL, "true"));
  Map<String, String> status = Map.of();
  Instant now = Instant.parse("2027-01-01T00:00:00Z");
  String engine = "acme";
  String version = "1.0";
  boolean writable;
  boolean reachesBucket = true;
  boolean serverIsUp = true;
  boolean hasKey = true;
  boolean enforcesSecret;
  final Map<String, String> secret = new HashMap<>();
  final Map<String, String> serverPasswords = new HashMap<>();
  Phase phase = Phase.WAITING;
  Duration pause = Duration.ZERO;
  Map<String, String> description = Map.of();
  Optional<Upstream> followed = Optional.empty();
  Optional<ConfiguredParameters> parameters = Optional.empty();
  Health health = Health.down("");
  long archived;
  long applied;
  String name = "db-0";

  /** It decides the backup folder, as a BackupStore's prefix does. */
  String namespace;

  String refusal = "";
  int archiveReads;
  Instant nextRound = Instant.EPOCH;

  private final Path volume;
  private final ObjectStore bucket;
  private StandbyStateFile file = new StandbyStateFile();
  private StandbyRounds rounds = new StandbyRounds(file);

  SimulatedUnit(Path volume, ObjectStore bucket) {
    this.volume = volume;
    this.namespace = volume.getFileName().toString();
    this.bucket = bucket;
  }

  StandbyUnit unit() {
    return new StandbyUnit(
        new Instance(
            new Instance.Identity(namespace, "db", name, 0, "db-0"),
            EngineVersion.parse(version),
            "",
            Limits.NONE,
            new Layout(volume, volume, volume, Map.of()),
            settings,
            Map.of(),
            List.of()),
        this,
        this);
  }

  String folder() {
    return unit().folder().toString();
  }

  StandbyState state() {
    return file.read(unit().instance()).orElseThrow();
  }

  void seedFrom(SimulatedUnit source) {
    settings.put(StandbyProtocol.SOURCE_SETTING, source.folder());
    file.write(unit().instance(), StandbyState.following(0, unit().desired().orElseThrow()));
  }

  /** Replaces the data, and keeps the epoch, as the {@link StandbySeeder} does. */
  void reseed() {
    file.write(
        unit().instance(), StandbyState.following(state().epoch(), unit().desired().orElseThrow()));
    rounds.forgetProgress(unit().instance());
  }

  /** Puts a key that consists of one repeated byte into the store's Secret. */
  void addKey(String name, int fill) throws IOException {
    var key = new byte[32];
    Arrays.fill(key, (byte) fill);
    Path mount = Files.createDirectories(volume.resolve("secret"));
    Files.writeString(mount.resolve(name), Base64.getEncoder().encodeToString(key));
    settings.putAll(Map.of("encryption", "AES256", "secretMount", mount.toString()));
  }

  OwnershipRounds ownership() {
    return rounds.ownership();
  }

  Optional<String> relayedWindow() {
    return ArchiveReportCodec.textIn(rounds.window().addTo(Health.down(""), unit()));
  }

  boolean doubtsRole() {
    return rounds.doubtsRole();
  }

  void restartAgent() {
    file = new StandbyStateFile();
    rounds = new StandbyRounds(file);
  }

  void runRound() {
    try {
      var round = rounds.run(unit(), health, StandbyCodec.decodePoll(poll).orElseThrow());
      status = StandbyCodec.encodeReply(round.status());
      refusal = round.status().refusal().orElse("");
      pause = round.pause();
    } catch (PluginException e) {
      status = Map.of(StandbyProtocol.PROBLEM, ArchivingUnit.messageOf(e));
    }
  }

  @Override
  public String engine() {
    return engine;
  }

  @Override
  public List<Account> sharedAccounts() {
    return secret.keySet().stream()
        .map(user -> new Account(user, "USER", user, /* required= */ true, "An account."))
        .toList();
  }

  @Override
  public Optional<ServerPasswords> storedPasswords() {
    return Optional.of((_, _, users) ->
        users.stream()
            .map(ServerPasswords.UserAtHost::name)
            .filter(serverPasswords::containsKey)
            .collect(
                Collectors.toMap(
                    user -> user,
                    user -> password -> password.reveal().equals(serverPasswords.get(user)))));
  }

  @Override
  public boolean enforcesSecret() {
    return enforcesSecret;
  }

  @Override
  public LogArchiveSettings archive(Instance instance) {
    return new LogArchiveSettings(VARIABLES, instance);
  }

  @Override
  public boolean isWritable(Health health) {
    return writable;
  }

  @Override
  public Optional<Seed> findSeed(Upstream source, ObjectStore store) {
    return Optional.empty();
  }

  @Override
  public boolean canFollow(Instance instance, EngineVersion source) {
    return instance.version().equals(source);
  }

  @Override
  public Map<String, String> describePrimary(Instance instance, Health health) {
    return description;
  }

  @Override
  public Optional<ConfiguredParameters> parameters(Instance instance) {
    return parameters;
  }

  @Override
  public void flush(Instance instance) {}

  @Override
  public void fence(Instance instance) {
    writable = false;
  }

  @Override
  public StandbyProgress follow(Upstream source) {
    if (!serverIsUp) {
      throw PluginException.retryable("The server is starting.", null);
    }
    if (!hasKey && source.store().isPresent()) {
      throw PluginException.user("The log has another key.");
    }
    followed = Optional.of(source);
    archiveReads += source.store().isPresent() ? 1 : 0;
    applied = source.store().isPresent() ? Math.max(applied, archived) : applied;
    return new StandbyProgress(
        phase,
        Long.toString(applied),
        applied,
        source.report().map(SourceReport::time).orElse(Instant.EPOCH),
        source.finalPosition().filter(end -> applied >= Long.parseLong(end)).isPresent(),
        "");
  }

  @Override
  public Map<String, String> release(Upstream source) {
    return Map.of();
  }

  @Override
  public void reset() {}

  @Override
  public ProcessRunner processes() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Accounts accounts() {
    return user -> Optional.ofNullable(secret.get(user)).map(Password::of);
  }

  @Override
  public Clock clock() {
    return Clock.fixed(now, ZoneOffset.UTC);
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    if (!reachesBucket) {
      throw PluginException.retryable("The bucket is unreachable.", null);
    }
    return bucket;
  }
}
