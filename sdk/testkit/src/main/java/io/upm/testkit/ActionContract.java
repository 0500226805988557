package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.codec.RecordCodec;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.capability.Capability;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.testkit.crd.RecordSchema;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the plugin's actions, as far as that is possible without the engine. */
public interface ActionContract extends PluginUnderTest {
  @Test
  default void actionsHaveNamesAndParametersWithASchema() {
    List<AgentAction<?>> actions =
        new PluginCapabilities(plugin(), Samples.agentContext()).actions();

    assertThat(actions.stream().map(action -> action.descriptor().name()))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z][a-z0-9-]*"));
    for (AgentAction<?> action : actions) {
      ActionDescriptor<?> descriptor = action.descriptor();
      assertThat(action.description().lines())
          .as("description of %s, which must be one line to fit in tables", descriptor.name())
          .hasSizeLessThan(2);
      JsonNode schema = RecordSchema.of(descriptor.parameters());
      assertThat(schema.path("type").asText()).as(descriptor.name()).isEqualTo("object");
    }
  }

  @Test
  default void capabilitiesAreDeclaredOnceAndWithWhatTheyNeed() {
    EnginePlugin plugin = plugin();
    List<Kind> kinds =
        plugin.capabilities(Samples.agentContext()).stream().map(Capability::kind).toList();
    assertThat(kinds).doesNotHaveDuplicates();
    if (kinds.contains(Kind.RECOVERY)
        || kinds.contains(Kind.STANDBY)
        || kinds.contains(Kind.ONLINE_UPGRADE)) {
      assertThat(kinds)
          .as("a recovery, a standby or an online upgrade needs it")
          .contains(Kind.LOG_ARCHIVE);
    }
    if (kinds.contains(Kind.LOG_ARCHIVE)) {
      assertThat(kinds).as("a log archive needs it").contains(Kind.BACKUPS);
    }
    try (EngineLifecycle lifecycle = plugin.lifecycle(Samples.agentContext())) {
      if (lifecycle.activity().isPresent()) {
        assertThat(kinds).as("the console shows activity only with it").contains(Kind.ACTIVITY);
      }
    }
  }

  /** The hub generates a form from each action's parameters. */
  @Test
  default void actionParametersFitInAForm() {
    for (AgentAction<?> action :
        new PluginCapabilities(plugin(), Samples.agentContext()).actions()) {
      Class<? extends Record> parameters = action.descriptor().parameters();
      assertThat(new RecordCodec(parameters.getClassLoader()).form(parameters).unsupported())
          .as("parameters of %s that a form can't show", action.descriptor().name())
          .isEmpty();
    }
  }

  @Test
  default void whatMakesBackupsNamesTheActionThatRemovesThem() {
    List<AgentAction<?>> actions =
        new PluginCapabilities(plugin(), Samples.agentContext()).actions();

    for (AgentAction<?> action : actions) {
      action
          .backup()
          .ifPresent(backup ->
              assertThat(actions)
                  .as("%s, which removes backups of %s", backup, action.descriptor().name())
                  .anyMatch(other ->
                      other.descriptor().name().equals(backup.discard())
                          && RecordSchema.of(other.descriptor().parameters())
                              .path("properties")
                              .has(BackupDescriptor.SOURCE)));
    }
  }

  @Test
  default void whatGivesDatabasesAndUsersIsOnePerKindAndNamesTheActionThatRemovesThem() {
    List<AgentAction<?>> actions =
        new PluginCapabilities(plugin(), Samples.agentContext()).actions();
    List<AgentAction<?>> provisioners =
        actions.stream().filter(action -> action.provision().isPresent()).toList();

    assertThat(provisioners)
        .extracting(action -> action.provision().orElseThrow().subject())
        .doesNotHaveDuplicates();
    for (AgentAction<?> provisioner : provisioners) {
      ActionDescriptor<?> descriptor = provisioner.descriptor();
      ProvisionDescriptor provision = provisioner.provision().orElseThrow();
      Set<String> parameters = parameters(provisioner);
      assertThat(descriptor.destructive()).as("%s is destructive", descriptor.name()).isFalse();
      assertThat(parameters).as(descriptor.name()).contains(ProvisionDescriptor.NAME);
      if (provision.subject() == ProvisionDescriptor.Subject.USER) {
        assertThat(parameters)
            .as(descriptor.name())
            .contains(ProvisionDescriptor.PASSWORD_KEY, ProvisionDescriptor.DISCARD_FORMER)
            .containsAnyOf(ProvisionDescriptor.GRANTS, ProvisionDescriptor.OPTIONS);
      }
      assertThat(actions)
          .as("%s, which deletes what %s provisions", provision.drop(), descriptor.name())
          .anyMatch(other ->
              other.descriptor().name().equals(provision.drop())
                  && parameters(other).contains(ProvisionDescriptor.NAME)
                  && parameters(other).contains(ProvisionDescriptor.HOST)
                      == parameters.contains(ProvisionDescriptor.HOST));
    }
  }

  private static Set<String> parameters(AgentAction<?> action) {
    var names = new HashSet<String>();
    RecordSchema.of(action.descriptor().parameters())
        .path("properties")
        .fieldNames()
        .forEachRemaining(names::add);
    return names;
  }

  @Test
  default void whatChecksDataNeedsARunningEngineAndNamesActionsThatMakeBackups() {
    List<AgentAction<?>> actions =
        new PluginCapabilities(plugin(), Samples.agentContext()).actions();
    Set<String> backupActions = new HashSet<>();
    actions.stream()
        .filter(action ->
            action.backup().isPresent()
                || action.descriptor().name().equals(SnapshotCapability.TAKE_ACTION))
        .forEach(action -> backupActions.add(action.descriptor().name()));
    for (AgentAction<?> action : actions) {
      ActionDescriptor<?> descriptor = action.descriptor();
      action
          .check()
          .ifPresent(check -> {
            assertThat(descriptor.engine())
                .as(descriptor.name())
                .isEqualTo(ActionDescriptor.Engine.RUNNING);
            assertThat(descriptor.destructive()).as(descriptor.name()).isFalse();
            assertThat(RecordSchema.of(descriptor.parameters()).path("required"))
                .as("required parameters of %s", descriptor.name())
                .isEmpty();
            assertThat(check.backups()).as(descriptor.name()).isSubsetOf(backupActions);
          });
    }
  }

  @Test
  default void whatRestoresNeedsAStoppedEngine() {
    assertThat(new PluginCapabilities(plugin(), Samples.agentContext()).actions())
        .filteredOn(AgentAction::restores)
        .allSatisfy(action ->
            assertThat(action.descriptor().engine())
                .as(action.descriptor().name())
                .isEqualTo(ActionDescriptor.Engine.STOPPED));
  }
}
