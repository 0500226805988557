package io.upm.runtime.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.host.codec.RecordCodec;
import io.upm.runtime.engine.DefaultVersions;
import io.upm.runtime.engine.TopologyKinds;
import io.upm.runtime.toy.ToyPlugin;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.CheckDescriptor;
import io.upm.spi.action.FormField;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.topology.TopologyDescriptor;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EngineSpecsTest {
  private final RecordCodec codec = new RecordCodec(getClass().getClassLoader());
  private final EngineSpec spec =
      EngineSpecs.of(new Described(), codec, plugin("toy", "1.0.0"), DefaultVersions.NONE);

  @Test
  void publishesWhichNamesTheEngineAccepts() {
    EngineTraits traits = EngineSpecs.traits(new Described());

    assertThat(traits.userName())
        .isEqualTo(new EngineTraits.NameRule("(?s).{1,8}", "up to 8 characters"));
    assertThat(traits.databaseName()).isNull();
  }

  @Test
  void publishesThatAPluginWithoutLiveAccountsHasFixedPasswords() {
    assertThat(EngineSpecs.traits(new Described()).fixedPasswords()).isTrue();
  }

  @Test
  void givesEachActionItsPurpose() {
    assertThat(spec.actions())
        .extracting(action -> action.name() + " " + action.purpose())
        .containsExactly(
            "copy backup",
            "discard internal",
            "load restore",
            "check internal",
            "apply internal",
            "drop internal",
            "step internal",
            "compact general");
  }

  @Test
  void describesUsersFromTheParametersOfTheirAction() {
    EngineSpec.Provisioning users = Objects.requireNonNull(spec.users());

    assertThat(spec.databases()).isNull();
    assertThat(List.of(users.owner(), users.host(), users.grants()))
        .containsExactly(false, false, true);
    assertThat(users.privileges()).containsExactly("READ", "WRITE");
    assertThat(Objects.requireNonNull(users.options()).at("/properties/locked/enum"))
        .extracting(JsonNode::textValue)
        .containsExactly("true", "false");
  }

  @Test
  void marksTheOptionsThatNameAccounts() {
    JsonNode options = Objects.requireNonNull(Objects.requireNonNull(spec.users()).options());

    assertThat(options.at("/properties/roles/x-accounts").asBoolean()).isTrue();
    assertThat(options.at("/properties/locked").has("x-accounts")).isFalse();
  }

  @Test
  void publishesAFieldOutsideOfTheSubsetAsText() {
    assertThat(spec.actions().getLast().schema().at("/properties/timeout/type").asText())
        .isEqualTo("string");
  }

  @Test
  void copiesDefaultsModesAndParameters() {
    assertThat(spec.defaults())
        .isEqualTo(new EngineSpec.Defaults("2.1", null, "pair", "2Gi", "250m", true));
    assertThat(spec.modes())
        .extracting(
            EngineSpec.Mode::backupAction,
            EngineSpec.Mode::logAction,
            EngineSpec.Mode::archivesLogs)
        .containsExactly(tuple("copy", null, true));
    assertThat(spec.parameters())
        .extracting(
            EngineSpec.Parameter::name,
            EngineSpec.Parameter::type,
            EngineSpec.Parameter::maximum,
            EngineSpec.Parameter::impact,
            EngineSpec.Parameter::since,
            EngineSpec.Parameter::series)
        .containsExactly(tuple("pool", "size", "1024", "dynamic", "2.0", List.of("2.x")));
  }

  @Test
  void keepsEmptyListsAndFalseInItsJson() {
    JsonNode json = new JsonMapper().valueToTree(spec);

    assertThat(json.path("topologies").isArray()).isTrue();
    assertThat(json.at("/plugin/bundled").isBoolean()).isTrue();
    assertThat(json.has("proxyFor")).isFalse();
  }

  record Node(String name) {}

  record Replica(String name, boolean isolated) {}

  record Promotion(String to, long epoch) {}

  record Swapping(Node source, List<Replica> replicas) {}

  record Naming(String primary, List<Node> members, Optional<Promotion> promotion) {}

  record Electing(List<Node> members) {}

  @Test
  void derivesATopologysOperationsFromItsFields() {
    assertThat(Stream.of(Swapping.class, Naming.class, Electing.class).map(this::topology))
        .extracting(
            EngineSpec.Topology::switchover,
            EngineSpec.Topology::promotion,
            EngineSpec.Topology::fencing)
        .containsExactly(
            tuple(true, false, true), tuple(true, true, false), tuple(false, false, false));
  }

  private EngineSpec.Topology topology(Class<? extends Record> type) {
    return TopologyKinds.describe(
        new TopologyDescriptor<>("Toy", "toys", "t", type, "toy", List.of(), List.of()), codec);
  }

  @Test
  void givesDifferentVersionsDifferentValidNames() {
    assertThat(EngineObjects.name(plugin("toy", "1.0.0"))).isEqualTo("toy-1.0.0");
    assertThat(
            Stream.of("1.0.0-RC1", "1.0.0-rc1", "1.0.0+rc1")
                .map(version -> EngineObjects.name(plugin("toy", version))))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z0-9]+([.-][a-z0-9]+)*"));
  }

  private static EngineSpec.PluginInfo plugin(String id, String version) {
    return new EngineSpec.PluginInfo(id, version, true, false);
  }

  record Grant(String database, @FormField(choices = {"READ", "WRITE"}) List<String> privileges) {}

  record Options(@Pattern(regexp = "true|false") String locked, String roles) {}

  record Fields(
      @Pattern(regexp = "(?s).{1,8}", message = "up to 8 characters") String name,
      List<Grant> grants,
      Options options,
      Duration timeout) {}

  /** An action whose name determines its kind. */
  private record Named(String name) implements AgentAction<Fields> {
    @Override
    public ActionDescriptor<Fields> descriptor() {
      return new ActionDescriptor<>(name, Fields.class, false, ActionDescriptor.Engine.ANY, false);
    }

    @Override
    public Optional<BackupDescriptor> backup() {
      return Optional.of(new BackupDescriptor("discard")).filter(_ -> name.equals("copy"));
    }

    @Override
    public Optional<ProvisionDescriptor> provision() {
      return Optional.of(new ProvisionDescriptor(ProvisionDescriptor.Subject.USER, "drop"))
          .filter(_ -> name.equals("apply"));
    }

    @Override
    public Optional<CheckDescriptor> check() {
      return Optional.of(new CheckDescriptor(Set.of("copy"))).filter(_ -> name.equals("check"));
    }

    @Override
    public boolean restores() {
      return name.equals("load");
    }

    @Override
    public boolean internal() {
      return name.equals("step");
    }

    @Override
    public ActionResult run(Fields parameters, ActionContext context) {
      throw new UnsupportedOperationException("never run");
    }
  }

  private static final class Described implements EnginePlugin {
    @Override
    public Set<String> userOptionsWithAccounts() {
      return Set.of("roles");
    }

    private final ToyPlugin toy = new ToyPlugin();

    @Override
    public EngineDescriptor descriptor() {
      return toy.descriptor();
    }

    @Override
    public ParameterCatalog parameters(EngineVersion version) {
      Parameter pool =
          Parameter.named("pool", ParameterType.SIZE)
              .range(Parameter.Range.between(1, 1024))
              .impact(Impact.DYNAMIC)
              .served(Parameter.Served.since("2.0"))
              .describe("A pool.");
      return ParameterCatalog.of(pool.served().by(version) ? List.of(pool) : List.of());
    }

    @Override
    public Optional<SetDefaults> unitSetDefaults() {
      return Optional.of(new SetDefaults("2.1", "", "pair", new Limits(2L << 30, 250), true));
    }

    @Override
    public Optional<BackupProfile> backupProfile(String mode) {
      return Optional.of(new BackupProfile("copy", "", Map.of("destination", "LOGS")));
    }

    @Override
    public List<AgentAction<?>> actions(AgentContext context) {
      return Stream.of("copy", "discard", "load", "check", "apply", "drop", "step", "compact")
          .<AgentAction<?>>map(Named::new)
          .toList();
    }

    @Override
    public ConfigRenderer config() {
      return toy.config();
    }

    @Override
    public EngineLifecycle lifecycle(AgentContext context) {
      return toy.lifecycle(context);
    }
  }
}
