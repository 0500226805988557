package io.upm.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The descriptors that the runtime publishes for one version of a plugin. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record EngineSpec(
    @JsonPropertyDescription("The value of a UnitSet's spec.type.") String type,
    @JsonPropertyDescription("Name of the engine as people write it.") String displayName,
    @JsonPropertyDescription("The plugin that provides the engine.") PluginInfo plugin,
    @JsonPropertyDescription("Supported release series.") List<Series> series,
    @JsonPropertyDescription(
            "What a new UnitSet gets for omitted fields. Without defaults, the version is required.")
        @Nullable Defaults defaults,
    @JsonPropertyDescription("Minimum memory of a unit, as a quantity.")
        @Nullable String minimumMemory,
    @JsonPropertyDescription("Values of spec.topology.mode.") List<Mode> modes,
    @JsonPropertyDescription("The engine that this one is a proxy for.") @Nullable String proxyFor,
    @JsonPropertyDescription("Actions that a GrpcCall can run.") List<Action> actions,
    @JsonPropertyDescription("Topology kinds of the plugin.") List<Topology> topologies,
    @JsonPropertyDescription("Known entries of spec.parameters.") List<Parameter> parameters,
    @JsonPropertyDescription(
            "Fields of a Database. Absent if the engine has no declared databases.")
        @Nullable Provisioning databases,
    @JsonPropertyDescription(
            "Fields of a DatabaseUser. Absent if the engine has no declared users.")
        @Nullable Provisioning users,
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("Editions other than the default one.")
        List<EngineEdition> editions,
    @JsonPropertyDescription("Upgrade paths, system accounts, and the rules for a new set.")
        @Nullable EngineTraits traits) {

  public EngineSpec {
    series = Lists.copy(series);
    modes = Lists.copy(modes);
    actions = Lists.copy(actions);
    topologies = Lists.copy(topologies);
    parameters = Lists.copy(parameters);
    editions = Lists.copy(editions);
  }

  public EngineSpec with(List<EngineEdition> otherEditions, @Nullable EngineTraits otherTraits) {
    return new EngineSpec(
        type,
        displayName,
        plugin,
        series,
        defaults,
        minimumMemory,
        modes,
        proxyFor,
        actions,
        topologies,
        parameters,
        databases,
        users,
        otherEditions,
        otherTraits);
  }

  public boolean hasAction(String name) {
    return actions.stream().anyMatch(action -> action.name().equals(name));
  }

  /** The plugin that provides an engine. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PluginInfo(
      @JsonPropertyDescription("Id of the plugin.") String id,
      @JsonPropertyDescription("Version of the plugin.") String version,
      @JsonPropertyDescription("Whether UnitSets without a pinned version use it.") boolean active,
      @JsonPropertyDescription("Whether it is part of the runtime's image.") boolean bundled) {}

  /** A release series. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Series(
      @JsonPropertyDescription("Name of the series, such as 8.4.") String name,
      @JsonPropertyDescription("First version of the series.") String since,
      @JsonPropertyDescription("First version after the series.") String until) {}

  /** What a new UnitSet gets for omitted fields. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Defaults(
      @JsonPropertyDescription("Version of the engine.") String version,
      @JsonPropertyDescription("Mode of a UnitSet with one unit.") @Nullable String singleUnitMode,
      @JsonPropertyDescription("Mode of a UnitSet with several units.")
          @Nullable String replicatedMode,
      @JsonPropertyDescription("Memory of a unit, as a quantity.") String memory,
      @JsonPropertyDescription("CPU request of a unit, as a quantity.") String cpu,
      @JsonPropertyDescription("Whether TLS is enabled.") boolean tls) {}

  /** A value of {@code spec.topology.mode}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Mode(
      @JsonPropertyDescription("Name of the mode.") String name,
      @JsonPropertyDescription("Minimum number of units.") int minimumUnits,
      @JsonPropertyDescription("Kind of the topology object that manages the units.")
          @Nullable String topologyKind,
      @JsonPropertyDescription("What the mode is for.") String description,
      @JsonPropertyDescription(
              "Action of scheduled backups. Absent if spec.backup has no default for this mode.")
          @Nullable String backupAction,
      @JsonPropertyDescription("Action that backs up logs.") @Nullable String logAction,
      @JsonPropertyDescription("Whether the agents archive logs continuously.")
          boolean archivesLogs) {}

  /** An action that a GrpcCall can run. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Action(
      @JsonPropertyDescription("Name of the action.") String name,
      @JsonPropertyDescription("What the action does.") String description,
      @JsonPropertyDescription(
              "general, backup, restore, or internal for a step that only UPM runs.")
          String purpose,
      @JsonPropertyDescription("Whether the action may lose data.") boolean destructive,
      @JsonPropertyDescription("State that the engine must be in: running, stopped or any.")
          String engineState,
      @JsonPropertyDescription("Whether a running call can be cancelled.") boolean cancellable,
      @PreserveUnknownFields @JsonPropertyDescription("JSON schema of the action's parameters.")
          JsonNode schema) {
    public static final String GENERAL = "general";
    public static final String BACKUP = "backup";
    public static final String RESTORE = "restore";
    public static final String INTERNAL = "internal";
  }

  /** A topology kind, and the operations that its spec supports. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Topology(
      @JsonPropertyDescription("Kind of the topology objects.") String kind,
      @JsonPropertyDescription("Their group and version.") String apiVersion,
      @JsonPropertyDescription("Their resource name.") String plural,
      @JsonPropertyDescription("Roles that a unit can have.") List<String> roles,
      @JsonPropertyDescription("Whether the spec can request a switchover.") boolean switchover,
      @JsonPropertyDescription("Whether the spec can request a forced promotion.")
          boolean promotion,
      @JsonPropertyDescription("Whether the spec can fence a unit.") boolean fencing) {

    public Topology {
      roles = Lists.copy(roles);
    }
  }

  /** An entry of {@code spec.parameters}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Parameter(
      @JsonPropertyDescription("Name of the parameter. A * stands for any text.") String name,
      @JsonPropertyDescription("integer, size, decimal, boolean, enumeration, set or string.")
          String type,
      @JsonPropertyDescription("Unit of a number without a suffix.") @Nullable String unit,
      @JsonPropertyDescription("Minimum value.") @Nullable String minimum,
      @JsonPropertyDescription("Maximum value.") @Nullable String maximum,
      @JsonPropertyDescription("Values of an enumeration or a set.") List<String> values,
      @JsonPropertyDescription("The allowed values as text.") String allowed,
      @JsonPropertyDescription("The default value, or how it is derived.") String defaultValue,
      @JsonPropertyDescription("How a change takes effect: dynamic, restart or immutable.")
          String impact,
      @JsonPropertyDescription("First engine version that has the parameter.")
          @Nullable String since,
      @JsonPropertyDescription("First engine version that no longer has it.")
          @Nullable String until,
      @JsonPropertyDescription("Release series that have the parameter.") List<String> series,
      @JsonPropertyDescription("What the parameter does.") String description) {

    public Parameter {
      values = Lists.copy(values);
      series = Lists.copy(series);
    }
  }

  /** The fields that a Database or DatabaseUser of an engine may have. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Provisioning(
      @PreserveUnknownFields
          @JsonPropertyDescription("JSON schema of spec.options. Absent if there are no options.")
          @Nullable JsonNode options,
      @JsonPropertyDescription("Whether spec.owner is supported.") boolean owner,
      @JsonPropertyDescription("Whether spec.host is supported.") boolean host,
      @JsonPropertyDescription("Whether spec.grants is supported.") boolean grants,
      @JsonPropertyDescription("Privileges of a grant. Empty if the engine does not list them.")
          List<String> privileges) {

    public Provisioning {
      privileges = Lists.copy(privileges);
    }

    /**
     * The keyword that marks an option whose value is a comma-separated list of accounts or roles.
     */
    public static final String ACCOUNTS_KEYWORD = "x-accounts";

    /** Whether the value of an option names accounts or roles. */
    public boolean namesAccounts(String option) {
      return options != null
          && options.path("properties").path(option).path(ACCOUNTS_KEYWORD).asBoolean();
    }
  }
}
