package io.upm.testkit.capability;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.capability.PluginCapabilities;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.DataSafety;
import io.upm.testkit.DataSafetyError;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import io.upm.testkit.engine.UnitPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The units, the bucket and the records of one test. It calls actions as the host does. */
final class ContractBench implements AutoCloseable {
  static final String DESTINATION = TestBucket.ROOT + "contracts/";

  /** Records are written in batches of this size. */
  private static final int BATCH = 5;

  private final CapabilityContracts contracts;
  private final UnitPlan plan;
  private final Workload workload;
  private final List<TestUnit> units = new ArrayList<>();
  private final AtomicInteger lastNumber = new AtomicInteger();
  private @Nullable TestBucket bucket;

  ContractBench(CapabilityContracts contracts, UnitPlan plan, Workload workload) {
    this.contracts = contracts;
    this.plan = plan;
    this.workload = workload;
  }

  Workload workload() {
    return workload;
  }

  /** Creates the only unit of a new set, with empty volumes. */
  TestUnit emptyUnit(String set) throws Exception {
    var unit = new TestUnit(contracts.newPlugin(), plan.withSet(set));
    units.add(unit);
    if (bucket == null) {
      bucket =
          contracts
              .startS3Server()
              .<TestBucket>map(TestBucket.OnServer::new)
              .orElseGet(() -> new TestBucket.InFolder(new FolderStore(unit.box())));
    }
    unit.useStores(location -> bucket().open(unit.box(), location));
    contracts.equip(unit);
    unit.supervise();
    return unit;
  }

  /** Like {@link #emptyUnit}, for a restore's target, whose passwords the backup doesn't have. */
  TestUnit unitWithOtherPasswords(String set) throws Exception {
    TestUnit unit = emptyUnit(set);
    unit.usePassword("an0ther-s3cret-to-keep");
    return unit;
  }

  /** Starts a new set, and lets the workload prepare it. */
  TestUnit runningUnit(String set) throws Exception {
    return startAndPrepare(emptyUnit(set));
  }

  /** Like {@link #runningUnit}, for a set with {@code spec.backup}. */
  TestUnit archivingUnit(String set) throws Exception {
    return startAndPrepare(emptyArchivingUnit(set));
  }

  private TestUnit startAndPrepare(TestUnit unit) throws Exception {
    unit.start();
    workload.prepare(unit);
    return unit;
  }

  /** Like {@link #emptyUnit}, with the settings and the mounted Secret of {@code spec.backup}. */
  TestUnit emptyArchivingUnit(String set) throws Exception {
    TestUnit unit = emptyUnit(set);
    Path mount = Files.createDirectory(unit.box().root().resolve("store-secret"));
    for (Map.Entry<String, String> key : S3Server.KEYS.entrySet()) {
      Files.writeString(mount.resolve(key.getKey()), key.getValue());
    }
    var values = new HashMap<>(storeParameters(unit));
    values.put(BackupProfile.SECRET_MOUNT, mount.toString());
    values.put("defaultsVersion", "2");
    profile(unit)
        .archiveSettings()
        .forEach((parameter, setting) ->
            Optional.ofNullable(values.get(parameter))
                .ifPresent(value -> unit.addSettings(Map.of(setting, value))));
    unit.addSettings(StandbyCodec.encodeSetId(UUID.randomUUID().toString()));
    return unit;
  }

  /** Returns once the archive has all that the unit has committed. */
  void flushLogs(TestUnit unit) {
    BackupProfile profile = profile(unit);
    boolean hasFlush =
        !profile.archiveSettings().isEmpty()
            && unit.findAction(BackupProfile.FLUSH_ACTION).isPresent();
    call(unit, hasFlush ? BackupProfile.FLUSH_ACTION : profile.logAction(), Map.of());
  }

  /** Returns a time after all earlier writes and before all later ones, also in whole seconds. */
  static Instant passWholeSecond() {
    Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    TestWaits.until(
        () -> Instant.now().isAfter(time.plusSeconds(1)), () -> "The clock has stopped.");
    return time;
  }

  /** Opens the bucket as a user would, who isn't bound by the plugin's rules. */
  ObjectStore openBucket(TestUnit unit) {
    return bucket()
        .open(
            unit.box(),
            new StoreLocation(
                bucket().endpoint(unit.box()),
                "us-east-1",
                S3Server.BUCKET,
                /* caCertificate= */ "",
                requireNonNull(S3Server.KEYS.get("accessKey")),
                Password.of(requireNonNull(S3Server.KEYS.get("secretKey")))));
  }

  TestBucket bucket() {
    return requireNonNull(bucket, "The first unit creates the bucket.");
  }

  /** Writes records with numbers that no unit has got before, and returns those. */
  List<Integer> write(TestUnit unit) throws Exception {
    var written = new ArrayList<Integer>();
    while (written.size() < BATCH) {
      int number = lastNumber.incrementAndGet();
      workload.write(unit, number);
      written.add(number);
    }
    return written;
  }

  /** Returns the number of a new record; empty if the server hasn't acknowledged it. */
  Optional<Integer> tryWrite(TestUnit unit) {
    int number = lastNumber.incrementAndGet();
    try {
      workload.write(unit, number);
      return Optional.of(number);
    } catch (Exception refused) {
      return Optional.empty();
    }
  }

  void assertRefusesWrites(String server, TestUnit unit) {
    if (tryWrite(unit).isPresent()) {
      throw new DataSafetyError(server + " acknowledges writes, so there are two writers.");
    }
  }

  /** Fails unless the unit has each of these records once, and no other. */
  void assertRecords(String server, TestUnit unit, Collection<Integer> expected) throws Exception {
    assertRecords(server, expected, workload.read(unit));
  }

  static void assertRecords(
      String server, Collection<Integer> expected, Collection<Integer> found) {
    DataSafety.assertNoWriteLost(server, expected, found);
    assertThat(found)
        .withFailMessage(
            "%s has records that it must not have. It has %s instead of %s.",
            server, found, expected)
        .hasSameSizeAs(expected);
  }

  static List<Integer> both(List<Integer> first, List<Integer> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** Returns the profile of a new set. */
  static BackupProfile profile(PluginCapabilities capabilities, String mode) {
    return capabilities
        .plugin()
        .backupProfileOfNewSets(mode)
        .or(() -> capabilities.backupProfile(mode))
        .orElseThrow();
  }

  private static BackupProfile profile(TestUnit unit) {
    return profile(unit.capabilities(), unit.instance().mode());
  }

  /** Takes the backup of {@code spec.backup}, and returns its location. */
  String backUp(TestUnit unit) {
    return locationOf(backUp(unit, profile(unit).action()));
  }

  /** Takes a backup, and returns the values of its result. */
  Map<String, String> backUp(TestUnit unit, String method) {
    Map<String, String> values = call(unit, method, Map.of()).values();
    assertThat(values.get(BackupDescriptor.LOCATION))
        .as("the result value %s of %s", BackupDescriptor.LOCATION, method)
        .startsWith(DESTINATION);
    return values;
  }

  static String locationOf(Map<String, String> backup) {
    return requireNonNull(backup.get(BackupDescriptor.LOCATION));
  }

  /** Returns the action that {@code spec.restoreFrom} runs by default. */
  static String restoreAction(TestUnit unit) {
    List<String> names =
        unit.capabilities().actions().stream()
            .filter(AgentAction::restores)
            .map(action -> action.descriptor().name())
            .toList();
    return names.size() == 1 ? names.getFirst() : "restore";
  }

  /** Restores a backup, with further parameters, and starts the engine. */
  void restore(TestUnit unit, String location, Map<String, String> more) {
    var parameters = new HashMap<>(more);
    parameters.put(BackupDescriptor.SOURCE, location);
    call(unit, restoreAction(unit), parameters);
    unit.start();
  }

  ActionResult call(TestUnit unit, String action, Map<String, ?> parameters) {
    return call(unit, action, parameters, UnaryOperator.identity());
  }

  /**
   * Calls an action, and adds those parameters of the BackupStore that it has.
   *
   * @param stores is put before each object store that the action opens
   */
  ActionResult call(
      TestUnit unit, String action, Map<String, ?> parameters, UnaryOperator<ObjectStore> stores) {
    var all = new HashMap<String, Object>(storeParameters(unit));
    all.keySet().retainAll(unit.parametersOf(action));
    all.putAll(parameters);
    return unit.call(action, all, new StoreContext(unit, stores));
  }

  Map<String, String> storeParameters(TestUnit unit) {
    return Map.of("destination", DESTINATION, "endpoint", bucket().endpoint(unit.box()));
  }

  /** Closes the first unit last, because its container may hold the bucket. */
  @Override
  public void close() {
    units.reversed().forEach(TestUnit::close);
    if (bucket != null) {
      bucket.close();
    }
  }

  /** Its Secret has the keys of the bucket, and the password of an import's source. */
  private final class StoreContext implements ActionContext {
    private final TestUnit unit;
    private final UnaryOperator<ObjectStore> stores;

    StoreContext(TestUnit unit, UnaryOperator<ObjectStore> stores) {
      this.unit = unit;
      this.stores = stores;
    }

    @Override
    public Instance instance() {
      return unit.instance();
    }

    @Override
    public Accounts accounts() {
      return unit.accounts();
    }

    @Override
    public ProcessRunner processes() {
      return unit.box();
    }

    @Override
    public Optional<Password> secret(String key) {
      return Optional.ofNullable(
              key.equals("password") ? TestUnit.PASSWORD : S3Server.KEYS.get(key))
          .map(Password::of);
    }

    @Override
    public ObjectStore store(StoreLocation location) {
      return stores.apply(bucket().open(unit.box(), location));
    }

    /** The action runs as the test's user, and may have created a folder for the server. */
    @Override
    public void progress(Progress progress) {
      unit.box().own();
    }

    @Override
    public boolean cancelled() {
      return false;
    }
  }
}
