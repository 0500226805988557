package io.upm.testkit.scenario;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes one engine to the scenarios. An adapter uses the engine's real client, and needs no
 * Kubernetes client.
 *
 * <p>The methods that return an {@link Applicability} must do no I/O, because {@link
 * ScenarioMatrix} calls them without a cluster. A call to the engine must time out by itself. The
 * scenarios retry reads and writes that throw.
 */
public interface EngineAdapter {
  /** Returns the engine's name for the scenario matrix. */
  String displayName();

  /**
   * Returns YAML with one UnitSet and, if it needs one, its Secret with {@code stringData}. The
   * scenarios replace the names and the number of units.
   */
  String manifest() throws IOException;

  /** Connects as an application does, and creates the table, key or topic if it is missing. */
  IdWriter openWriter(ScenarioSet set) throws Exception;

  /** Returns all ids that one unit has. */
  Set<Long> read(ScenarioSet set, String unit) throws Exception;

  Applicability<Replication> replication();

  /** Returns the name of the action that takes a full backup. */
  Applicability<String> backupAction();

  Applicability<Declaration> declaration();

  Applicability<Administrator> administrator();

  /**
   * Returns parameters with values that break logins or the next start. Each is tried by itself.
   */
  Applicability<Map<String, String>> breakingParameters();

  /** Returns a check that fails unless the unit presents a certificate in a TLS handshake. */
  Applicability<UnitOperation> tlsHandshake();

  Applicability<List<Weakening>> durabilityWeakenings();

  Applicability<Load> heavyLoad();

  Applicability<FileDamage> fileDamage();

  Applicability<ParameterSamples> parameterSamples();

  /**
   * Fails unless a unit with the default parameters limits its logs and its memory, and refuses
   * what the manual says it refuses.
   */
  void assertSafeDefaults(ScenarioSet set, String unit) throws Exception;

  /** Returns the unit that accepts the writer's writes. */
  default String primary(ScenarioSet set) throws Exception {
    return replication().value().isPresent()
        ? set.topologyStatus().path("source").asText()
        : set.unit(0);
  }

  /**
   * Does what status asks for after all volumes but the survivor's were lost. It is called
   * repeatedly until the set is ready. By default it runs the first advised command that accepts
   * data loss, if there is one.
   */
  default void recoverFromSurvivor(ScenarioSet set, String survivor) throws Exception {
    set.followAdviceIfGiven("(?i)accept-?data-?loss");
  }

  /**
   * Does what status asks for after the smallest set has grown. By default it runs the advised
   * restart, if there is one, because defaults may depend on the number of units.
   */
  default void completeScaleOut(ScenarioSet set) {
    set.followAdviceIfGiven("^upm restart unitset/");
  }

  /**
   * Does what the manual asks for once a restored set has its data. It may be called repeatedly.
   */
  default void completeRestore(ScenarioSet set) {}

  /**
   * Returns what makes a set with {@code spec.backup} archive its logs now. It gets the primary.
   */
  default Applicability<UnitOperation> logArchiving() {
    return Applicability.notApplicable("The engine archives no logs.");
  }

  /** Returns data whose copies must equal the original. */
  default Applicability<AwkwardData> awkwardData() {
    return Applicability.notApplicable("The adapter has no awkward data.");
  }

  /** Returns a rolling upgrade between two versions whose images the cluster has. */
  default Applicability<Upgrade> upgrade() {
    return Applicability.notApplicable("The adapter names no upgrade.");
  }

  /** Returns the other clients that run during the walk of scenario 13c. */
  default Applicability<Bystanders> bystanders() {
    return Applicability.notApplicable("The adapter has no bystanders.");
  }

  /**
   * Returns the name of the action that takes a logical backup. The walk runs it on the primary.
   */
  default Applicability<String> dumpAction() {
    return Applicability.notApplicable("The engine has no logical backup.");
  }

  /** Returns whether the manifest's mode supports {@code spec.storagePolicy.allowReplacement}. */
  default boolean replacesVolumes() {
    return false;
  }

  /** Returns the size to which a set can shrink after the writer has written to three units. */
  default int minimumUnitsWithData() {
    return replication().value().map(Replication::minimumUnits).orElse(1);
  }

  /**
   * Has each of the engine's data types with extreme values, each kind of object, privileges, and a
   * history of changes.
   */
  interface AwkwardData {
    void create(ScenarioSet set) throws Exception;

    /**
     * Returns the content, the definitions and the privileges, as the engine's own client reads
     * them.
     */
    List<String> fingerprint(ScenarioSet set) throws Exception;
  }

  /**
   * Lists an engine's bystanders.
   *
   * @param parameters what they need in {@code spec.parameters}
   * @param starters are called in this order
   */
  record Bystanders(Map<String, String> parameters, List<Bystander.Starter> starters) {}

  /** A connection that writes ids. */
  interface IdWriter extends AutoCloseable {
    /** Returns when the engine has acknowledged the id as durable, and throws otherwise. */
    void write(long id) throws Exception;

    @Override
    default void close() throws IOException {}
  }

  /** A statement or a check on one unit. */
  @FunctionalInterface
  interface UnitOperation {
    void run(ScenarioSet set, String unit) throws Exception;
  }

  /** Says who chooses the primary. */
  enum Leadership {
    /** The topology supports {@code upm switchover} and {@code upm fence}. */
    CHOSEN_BY_UPM,
    ELECTED_BY_ENGINE
  }

  /**
   * Describes the manifest's topology.
   *
   * @param kind the kind of the topology object
   * @param minimumUnits the smallest set that the mode allows
   */
  record Replication(String kind, int minimumUnits, Leadership leadership) {}

  /**
   * Describes a declared database or user. Its name in the engine is {@link #NAME}, and the key of
   * that name in the Secret of that name has {@link #PASSWORD}.
   *
   * @param kind {@code Database} or {@code DatabaseUser}
   * @param spec the engine's own fields of the spec
   * @param addContent stores something that a drop would destroy, and fails if the database or user
   *     is missing
   * @param assertContent fails unless that content is there
   * @param drop drops it with the engine's client
   */
  record Declaration(
      String kind,
      Map<String, Object> spec,
      UnitOperation addContent,
      UnitOperation assertContent,
      UnitOperation drop) {
    public static final String NAME = "shop";
    public static final String PASSWORD = "For-the-shop-1";
  }

  /**
   * Describes the administrator's account.
   *
   * @param secretKey the key of its password in the set's Secret
   * @param changePassword sets its password to {@link #CHANGED_PASSWORD} with the engine's client
   * @param logIn fails unless the Secret's password is accepted
   */
  record Administrator(String secretKey, UnitOperation changePassword, UnitOperation logIn) {
    public static final String CHANGED_PASSWORD = "Changed-by-hand-1";
  }

  /**
   * Describes a change with which acknowledged writes can be lost.
   *
   * @param setting the name that status must mention
   */
  record Weakening(String setting, UnitOperation apply, UnitOperation revert) {
    /** Makes the change in {@code spec.parameters}. */
    public static Weakening byParameter(String name, String value) {
      return new Weakening(
          name, (set, _) -> set.setParameter(name, value), (set, _) -> set.revertParameter(name));
    }
  }

  /** Starts work that could delay a change of the primary, such as a large transaction. */
  @FunctionalInterface
  interface Load {
    /**
     * Returns when the load is in place. It lasts until the result is closed or the engine ends it.
     */
    AutoCloseable start(ScenarioSet set) throws Exception;
  }

  /**
   * Describes a rolling upgrade, and two mistakes in it.
   *
   * @param missing a version that the plugin would upgrade to, and that has no image
   * @param rejectedParameter the name of a parameter whose value {@code to} doesn't accept
   */
  record Upgrade(
      String from, String to, String missing, String rejectedParameter, String rejectedValue) {}

  /**
   * Describes damage that keeps the engine from starting.
   *
   * @param fileName a pattern for {@code find -name}. Those files on the data volume are
   *     overwritten.
   * @param engineError words of the engine's own error, which status must quote
   */
  record FileDamage(String fileName, String engineError) {}

  /**
   * Lists parameters as the engine's manual spells them.
   *
   * @param accepted names and values that must be accepted. At least one must need a restart.
   * @param assertInForce fails unless the running engine has those values
   * @param owned names that UPM sets itself
   */
  record ParameterSamples(
      Map<String, String> accepted, UnitOperation assertInForce, List<String> owned) {}
}
