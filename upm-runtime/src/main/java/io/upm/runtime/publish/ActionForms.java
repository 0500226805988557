package io.upm.runtime.publish;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.EngineSpec;
import io.upm.host.codec.RecordCodec;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Describes a plugin's actions, and the databases and users that they provision, as forms. */
final class ActionForms {
  private final List<AgentAction<?>> actions;
  private final RecordCodec codec;

  /** The actions that the host runs to delete something, or as a step of a restore. */
  private final Set<String> runByHost =
      new HashSet<>(Set.of(BackupProfile.FLUSH_ACTION, ProvisionDescriptor.END_SESSIONS_ACTION));

  ActionForms(List<AgentAction<?>> actions, RecordCodec codec) {
    this.actions = actions;
    this.codec = codec;
    for (AgentAction<?> action : actions) {
      action.backup().ifPresent(backup -> runByHost.add(backup.discard()));
      action.provision().ifPresent(provision -> runByHost.add(provision.drop()));
    }
  }

  List<EngineSpec.Action> actions() {
    return actions.stream().map(this::describe).toList();
  }

  private EngineSpec.Action describe(AgentAction<?> action) {
    ActionDescriptor<?> descriptor = action.descriptor();
    return new EngineSpec.Action(
        descriptor.name(),
        action.description(),
        purpose(action),
        descriptor.destructive(),
        descriptor.engine().name().toLowerCase(Locale.ROOT),
        descriptor.cancellable(),
        schema(action));
  }

  private String purpose(AgentAction<?> action) {
    if (action.backup().isPresent()) {
      return EngineSpec.Action.BACKUP;
    }
    if (action.restores()) {
      return EngineSpec.Action.RESTORE;
    }
    boolean internal =
        action.internal()
            || action.provision().isPresent()
            || action.check().isPresent()
            || runByHost.contains(action.descriptor().name());
    return internal ? EngineSpec.Action.INTERNAL : EngineSpec.Action.GENERAL;
  }

  /**
   * Returns the fields of a declared database or user; empty if no action provisions it.
   *
   * @param accountOptions the options whose values are other accounts or roles
   */
  Optional<EngineSpec.Provisioning> provisioning(
      Subject subject, boolean owner, Set<String> accountOptions) {
    return actions.stream()
        .filter(action -> action.provision().filter(one -> one.subject() == subject).isPresent())
        .findFirst()
        .map(action -> provisioning(schema(action).path("properties"), owner, accountOptions));
  }

  private static EngineSpec.Provisioning provisioning(
      JsonNode fields, boolean owner, Set<String> accountOptions) {
    JsonNode privileges =
        fields
            .path(ProvisionDescriptor.GRANTS)
            .at("/items/properties/%s/items/enum".formatted(ProvisionDescriptor.PRIVILEGES));
    return new EngineSpec.Provisioning(
        fields.get(ProvisionDescriptor.OPTIONS) instanceof ObjectNode options
            ? withAccountsMarked(withFlagsAsText(options), accountOptions)
            : null,
        owner,
        fields.has(ProvisionDescriptor.HOST),
        fields.has(ProvisionDescriptor.GRANTS),
        privileges.valueStream().map(JsonNode::asText).toList());
  }

  private static ObjectNode withAccountsMarked(ObjectNode options, Set<String> accountOptions) {
    for (String name : accountOptions) {
      if (options.path("properties").path(name) instanceof ObjectNode option) {
        option.put(EngineSpec.Provisioning.ACCOUNTS_KEYWORD, true);
      }
    }
    return options;
  }

  /** The values of {@code spec.options} are strings, so a flag is a choice of two words. */
  private static ObjectNode withFlagsAsText(ObjectNode options) {
    for (JsonNode option : options.path("properties")) {
      if (option instanceof ObjectNode flag && flag.path("type").asText().equals("boolean")) {
        flag.put("type", "string").putArray("enum").add("true").add("false");
        if (flag.has("default")) {
          flag.put("default", flag.path("default").asText());
        }
      }
    }
    return options;
  }

  private ObjectNode schema(AgentAction<?> action) {
    return codec.form(action.descriptor().parameters()).json();
  }
}
