package io.upm.runtime.testing;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineSpec;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.engine.ActionSummary;
import io.upm.runtime.engine.BackupRemoval;
import io.upm.runtime.engine.DataCheck;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.Provision;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.Parameter.Range;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Ownership;
import io.upm.spi.engine.PeerServers;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.engine.Volume;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Serves ACME 1.x and 2.x. Tests can change its plugin, image and minimum memory. */
public final class AcmeEngine implements Engine, EngineRegistry {
  /** Whether it has the text parameter {@code motd}. */
  public boolean hasMotd;

  public volatile boolean rotatesPasswords = true;
  public volatile String requiredSpi = ">=0.1.0 & <0.2.0";

  private static final List<String> ACTIONS = List.of("copy", "inspect", "polish", "shred");
  private static final List<String> PROVISIONS = List.of("dismiss", "invite", "shelve", "unshelve");

  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean installed = true;
  private volatile String pluginVersion = "1.0.0";
  private volatile String imagePrefix = "acme:";
  private volatile Optional<String> formerPrefix = Optional.empty();
  private volatile long renderFloorMiB = 512;
  private volatile boolean keepsData = true;
  private volatile boolean usersEverywhere;
  private volatile Optional<BackupProfile> backupProfile = Optional.empty();
  private volatile Optional<BackupProfile> profileOfNewSets = Optional.empty();
  private volatile boolean findsClients;
  private volatile Optional<ProxyDescriptor> proxy = Optional.empty();
  private volatile boolean votes;
  private volatile boolean reclones;
  private volatile boolean checksUpgrades;
  private volatile boolean hasStandbys;
  private volatile boolean cache;
  private volatile boolean grouped;
  private volatile boolean hasTwin;
  private volatile Optional<LocalDate> endOfLife = Optional.empty();
  private volatile Optional<SetDefaults> defaults = Optional.empty();
  private volatile List<RevisedDefault> revisedDefaults = List.of();
  private volatile String clientPort = "acme";
  private volatile Optional<Port> internalPort = Optional.empty();

  /** Adds a client port that its connection profile keeps inside Kubernetes. */
  public AcmeEngine withInternalPort(Port port) {
    internalPort = Optional.of(port);
    return this;
  }

  /** Puts sets into the group that GROUP names, and gives the series 2.x an edition of its own. */
  public AcmeEngine withGroupsAndEditions() {
    grouped = true;
    return this;
  }

  @Override
  public Optional<SetGroup> group(String set, String mode, Map<String, String> env) {
    return Optional.of(new SetGroup(env.getOrDefault("GROUP", set), SetGroup.Role.MEMBER, 0))
        .filter(_ -> grouped);
  }

  @Override
  public Optional<PeerServers> peerServers(Map<String, String> env) {
    return Optional.ofNullable(env.get("PEERS")).map(name -> new PeerServers("acme", name));
  }

  @Override
  public Optional<String> edition(EngineVersion version) {
    return Optional.of("fork")
        .filter(_ -> grouped && version.atLeast("2"))
        .or(() -> Optional.of("twin").filter(version.qualifier()::equals));
  }

  /** Adds the edition "twin", whose numbers overlap 2.x, and which reads only the data of 1.x. */
  public AcmeEngine withTwinEdition() {
    hasTwin = true;
    return this;
  }

  @Override
  public List<Edition> editions() {
    return hasTwin ? List.of(new Edition("twin", "Twin", "3.1.0")) : List.of();
  }

  @Override
  public boolean rotatesPasswords() {
    return rotatesPasswords;
  }

  /** Gives it the action that checks an upgrade. */
  public void checksUpgrades() {
    checksUpgrades = true;
  }

  /** Lets it re-clone the replicas that a reverted upgrade has converted. */
  public void reclonesConvertedUnits() {
    reclones = true;
  }

  @Override
  public boolean reclonesConvertedUnits(String mode, int units) {
    return reclones;
  }

  /** Sets the end of life of the series 1.x. */
  public AcmeEngine endsOn(LocalDate lastDay) {
    endOfLife = Optional.of(lastDay);
    return this;
  }

  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return endOfLife.filter(_ -> version.before("2.0"));
  }

  /** Offers defaults with this version, describes connections, and has owners. */
  public AcmeEngine offers(String version) {
    defaults =
        Optional.of(
            new SetDefaults(
                version, "growing", "pair", new Limits(768L << 20, 200), /* tls= */ true));
    return this;
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return defaults;
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    Port port = descriptor().clientPort();
    if (internalPort.isPresent()) {
      return Optional.of(
          new ConnectionProfile(
              "acme",
              request.port(port),
              Map.of(),
              /* requiresLogin= */ true,
              /* requiresTls= */ true,
              Set.of(internalPort.get().name())));
    }
    return defaults.map(_ ->
        new ConnectionProfile(
            "acme",
            request.port(port),
            Map.of(
                ConnectionProfile.DATABASE,
                request.database(),
                ConnectionProfile.URI,
                "acme://" + request.address(port) + "/" + request.database()),
            /* requiresLogin= */ true,
            request.isEnabled("verbose")));
  }

  @Override
  public Set<String> userOptionsWithAccounts() {
    return Set.of("roles");
  }

  @Override
  public Optional<Ownership> ownership(String database, String user) {
    return defaults.map(
        _ -> new Ownership(Map.of("keeper", user), Map.of(database, List.of("ALL")), Map.of()));
  }

  public AcmeEngine clientPort(String name) {
    clientPort = name;
    return this;
  }

  @Override
  public String requiredSpi() {
    return requiredSpi;
  }

  public AcmeEngine pluginVersion(String value) {
    pluginVersion = value;
    return this;
  }

  public AcmeEngine imagePrefix(String value) {
    imagePrefix = value;
    return this;
  }

  /** Switches to fully qualified image names. The previous name becomes the legacy image. */
  public AcmeEngine namesImagesInFull() {
    formerPrefix = Optional.of(imagePrefix);
    imagePrefix = "docker.io/library/" + imagePrefix;
    return this;
  }

  public AcmeEngine renderFloorMiB(long value) {
    renderFloorMiB = value;
    return this;
  }

  public AcmeEngine keepsData(boolean value) {
    keepsData = value;
    return this;
  }

  /** Sets whether each unit has its own users. */
  public AcmeEngine usersEverywhere(boolean value) {
    usersEverywhere = value;
    return this;
  }

  /** Sets whether the members vote, in all modes. */
  public AcmeEngine votes(boolean value) {
    votes = value;
    return this;
  }

  public void offerStandbys() {
    hasStandbys = true;
  }

  @Override
  public boolean supportsStandby(String mode) {
    return hasStandbys;
  }

  public AcmeEngine installed(boolean value) {
    installed = value;
    listeners.forEach(listener -> listener.accept("acme"));
    return this;
  }

  @Override
  public PluginKey plugin() {
    return new PluginKey("acme", pluginVersion, "ab".repeat(32));
  }

  @Override
  public Path archive() {
    return Path.of("/nowhere/acme.zip");
  }

  @Override
  public EngineDescriptor descriptor() {
    EngineDescriptor.Builder builder =
        EngineDescriptor.of("acme", "ACME")
            .series(EngineSeries.of("1.x", "1.0", "2.0", "acme:{version}"))
            .series(EngineSeries.of("2.x", "2.0", "3.0", "acme:{version}"))
            .port(new Port(clientPort, 7000, true))
            .port(new Port("peer", 7001, false))
            .volume(new Volume("data", Volume.Purpose.DATA, true))
            .volume(new Volume("log", Volume.Purpose.LOG, false))
            .account(new Account("admin", "ADM_USER", "root", true, "administrates"))
            .account(new Account("replication", "REPL_USER", "replication", true, "replicates"))
            .account(new Account("monitor", "MON_USER", "monitor", false, "monitors"))
            .mode(new Mode("single", 1, "", "one unit on its own"))
            .mode(new Mode("pair", 2, "AcmePair", "a source and replicas"))
            .mode(new Mode("quorum", 3, "AcmeQuorum", "a majority"))
            .userId(1999)
            .minimum(new Limits(256L << 20, 100));
    internalPort.ifPresent(builder::port);
    if (hasTwin) {
      builder.series(EngineSeries.of("twin", "2.0+twin", "4.0", "twin:{version}"));
    }
    defaults.ifPresent(
        _ -> builder.mode(new Mode("growing", 1, "AcmePair", "a primary that needs no replica")));
    EngineDescriptor all = builder.build();
    return cache
        ? new EngineDescriptor(
            all.engine(),
            all.displayName(),
            all.series(),
            all.ports(),
            all.volumes(),
            List.of(),
            List.of(),
            all.userId(),
            all.minimum())
        : all;
  }

  /** Has no accounts or modes, and keeps data only if the parameter "buffer" is set. */
  public AcmeEngine asCache() {
    cache = true;
    return keepsData(false);
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    var parameters =
        new ArrayList<>(
            List.of(
                Parameter.named("max_links", ParameterType.INTEGER)
                    .range(Range.between(1, 1000))
                    .impact(Impact.DYNAMIC)
                    .describe("most links"),
                Parameter.named("buffer", ParameterType.SIZE)
                    .range(Range.between(1 << 20, 1L << 40))
                    .describe("buffer"),
                Parameter.named("page", ParameterType.SIZE)
                    .defaultValue("16K")
                    .impact(Impact.IMMUTABLE)
                    .describe("size of a page"),
                Parameter.named("idle", ParameterType.INTEGER)
                    .unit("seconds")
                    .describe("how long a link may idle"),
                Parameter.named("verbose", ParameterType.BOOLEAN).describe("says more"),
                Parameter.named("checks", ParameterType.ENUMERATION)
                    .range(Range.oneOf("OFF", "ON", "STRICT"))
                    .describe("how much is checked")));
    if (hasMotd) {
      parameters.add(
          Parameter.named("motd", ParameterType.STRING).describe("a greeting of any length"));
    }
    return ParameterCatalog.of(parameters);
  }

  /** In quorum mode, units hold the same data in pairs: 0 and 1, 2 and 3, and so on. */
  @Override
  public Set<Integer> copies(String mode, int ordinal, int units) {
    return mode.equals("quorum") && (ordinal ^ 1) < units ? Set.of(ordinal ^ 1) : Set.of();
  }

  @Override
  public boolean sharesUser(Set<String> purposes) {
    return purposes.equals(Set.of("admin", "monitor"));
  }

  @Override
  public boolean membersVote(String mode) {
    return votes;
  }

  @Override
  public boolean refillsEmptyUnits(String mode) {
    return mode.equals("pair");
  }

  @Override
  public Set<String> accessParameters() {
    return Set.of("checks");
  }

  @Override
  public Set<String> additionalClientPorts(String mode) {
    return mode.equals("quorum") ? Set.of("peer") : Set.of();
  }

  @Override
  public boolean announcesOnePort(String mode) {
    return mode.equals("quorum");
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return name.equals("home") ? Optional.of("leave it out") : Optional.empty();
  }

  @Override
  public List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return "0100".equals(values.get("idle"))
        ? List.of(new Problem("spec.parameters.idle", "0100", "it is 64; write 100"))
        : List.of();
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    if (from.atLeast("2.0") && !from.qualifier().equals(to.qualifier())) {
      return Optional.of("the current edition");
    }
    if (from.atLeast("2.0") && to.before("2.0")) {
      return Optional.of("2.0 or later");
    }
    return from.before("1.2") && to.atLeast("2.0") ? Optional.of("1.2 first") : Optional.empty();
  }

  @Override
  public List<String> configWarnings(ConfigInput input, long dataVolumeBytes) {
    return dataVolumeBytes == 7 << 20
        ? List.of("7Mi are too few for %d units".formatted(input.instance().peers().size()))
        : List.of();
  }

  @Override
  public List<Problem> checkConfig(ConfigInput input) {
    long memory = input.instance().limits().memoryMiB();
    return memory == 0 || memory >= renderFloorMiB
        ? List.of()
        : List.of(
            new Problem(
                "spec.resources.limits.memory",
                memory + "Mi",
                "at least " + renderFloorMiB + "Mi for this configuration"));
  }

  @Override
  public boolean keepsData(ConfigInput input) {
    return keepsData || (cache && input.parameters().containsKey("buffer"));
  }

  @Override
  public List<Problem> checkAction(String action, JsonNode parameters) {
    if (parameters.path("options").has("glow")) {
      return List.of(new Problem("spec.parameters.options", "glow", "write gloss"));
    }
    return ACTIONS.contains(action)
            || PROVISIONS.contains(action)
            || (findsClients && action.equals(RevisedDefault.AFFECTED_CLIENTS_ACTION))
        ? List.of()
        : List.of(new Problem("spec.action", action, "one of " + String.join(", ", ACTIONS)));
  }

  @Override
  public List<ActionSummary> actions() {
    if (checksUpgrades) {
      return List.of(
          new ActionSummary(UpgradeActions.CHECK, "", List.of("version"), "running", false));
    }
    return List.of(
        new ActionSummary("copy", "Copies a shelf.", List.of("shelf", "[page]"), "running", false),
        new ActionSummary("tear", "", List.of("page"), "any", true));
  }

  public AcmeEngine backupProfileOfNewSets(BackupProfile value) {
    profileOfNewSets = Optional.of(value);
    return this;
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return revisedDefaults;
  }

  @Override
  public Optional<BackupProfile> backupProfileOfNewSets(String mode) {
    return profileOfNewSets;
  }

  /** Offers backups for {@code spec.backup}. */
  public AcmeEngine backupProfile(BackupProfile value) {
    backupProfile = Optional.of(value);
    return this;
  }

  @Override
  public Optional<BackupProfile> backupProfile(String mode) {
    return backupProfile;
  }

  @Override
  public Set<String> actionParameters(String action) {
    return action.equals("copy")
        ? Set.of("destination", "endpoint", "encryption")
        : Set.of("destination");
  }

  @Override
  public Map<String, BackupRemoval> backups() {
    return Map.of("copy", new BackupRemoval("shred", Set.of("source", "shelf")));
  }

  @Override
  public Map<String, DataCheck> checks() {
    return Map.of("copy", new DataCheck("inspect", Set.of("page")));
  }

  @Override
  public Map<Subject, Provision> provisions() {
    var invite = new Provision("invite", "dismiss", "%");
    return Map.of(
        Subject.DATABASE,
        new Provision("shelve", "unshelve", ""),
        Subject.USER,
        new Provision("invite", "dismiss", "%", usersEverywhere, invite.parameters()));
  }

  @Override
  public List<EngineSpec.Topology> topologyKinds() {
    return List.of(
        kind("AcmePair", /* switchover= */ true), kind("AcmeQuorum", /* switchover= */ false));
  }

  private static EngineSpec.Topology kind(String name, boolean switchover) {
    return new EngineSpec.Topology(
        name, "", "", List.of(), switchover, /* promotion= */ false, /* fencing= */ false);
  }

  @Override
  public Map<String, Set<String>> restorers() {
    return Map.of("polish", Set.of("source", "shelf", "until"));
  }

  @Override
  public String image(EngineVersion version) {
    return imagePrefix + version;
  }

  @Override
  public String legacyImage(EngineVersion version) {
    return formerPrefix.orElse(imagePrefix) + version;
  }

  @Override
  public Optional<Engine> find(String type) {
    return installed && type.equals("acme") ? Optional.of(this) : Optional.empty();
  }

  @Override
  public List<Engine> all() {
    return installed ? List.of(this) : List.of();
  }

  @Override
  public void onChange(Consumer<String> listener) {
    listeners.add(listener);
  }

  /** Makes the mode "growing" that of a proxy. */
  public void actAsProxy() {
    proxy = Optional.of(new ProxyDescriptor("other", "1.2.3", "growing", /* persistent= */ true));
  }

  @Override
  public Optional<ProxyDescriptor> proxy() {
    return proxy;
  }

  public void reportsAffectedClients() {
    findsClients = true;
  }

  public void revise(RevisedDefault... all) {
    revisedDefaults = List.of(all);
  }
}
