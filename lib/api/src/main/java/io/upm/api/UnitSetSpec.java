package io.upm.api;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The desired state of a UnitSet. Lists and maps are never null. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.type == oldSelf.type",
    message = "spec.type can't be changed: create another UnitSet and move the data",
    messageExpression =
        "\"spec.type can't be changed from \" + oldSelf.type + \" to \" + self.type + \": create"
            + " another UnitSet and move the data\"",
    fieldPath = ".type")
@ValidationRule(
    value = "!has(self.certificateSecret) || !has(self.certificateProfile)",
    message =
        "set either certificateSecret or certificateProfile: both are mounted at" + " /CERT_MOUNT",
    fieldPath = ".certificateProfile")
@ValidationRule(
    value = "!has(self.restoreFrom) || has(oldSelf.restoreFrom)",
    message =
        "spec.restoreFrom can only be set when the UnitSet is created: existing"
            + " data is never overwritten",
    fieldPath = ".restoreFrom")
public record UnitSetSpec(
    @Required
        @Size(min = 1, max = 31)
        @JsonPropertyDescription(
            "Database engine, as its plugin names it. It is also the name of the"
                + " engine's container, and can't be changed.")
        String type,
    @Size(min = 1, max = 63)
        @JsonDeserialize(using = VersionText.class)
        @JsonPropertyDescription(
            "Engine version, as a string in quotes, such as \"8.0.41\". A change is"
                + " rolled out unit by unit. Without it, a new set gets its plugin's default and keeps that.")
        String version,
    @Size(max = 40)
        @JsonPropertyDescription(
            "Edition of the engine. Empty and \"community\" select the version's"
                + " standard image. An edition that the plugin declares has its own versions and images."
                + " Any other value is appended to the image tag, as in"
                + " 8.0.41-enterprise.")
        @Nullable String edition,
    @Required
        @Min(1)
        @Max(999)
        @ValidationRule(
            value = "self >= 1",
            message =
                "a UnitSet needs at least one unit; to stop the database and keep its data, run:"
                    + " upm stop NAME")
        @SpecReplicas
        @JsonPropertyDescription(
            "Number of units. Units are named <unitset>-0, <unitset>-1 and so on; those with the"
                + " highest numbers are removed first.")
        int units,
    @JsonPropertyDescription(
            "ConfigMap in the same namespace with settings shared by several sets. Its"
                + " key <type>_ports is a JSON list of {name, containerPort} that overrides"
                + " the engine's port numbers. If the ConfigMap doesn't exist, the engine's"
                + " default ports are used.")
        @Nullable String sharedConfigName,
    @JsonPropertyDescription(
            "CPU and memory of the engine's container. Its configuration is sized from the limits."
                + " A change is rolled out unit by unit.")
        @Nullable ResourceSpec resources,
    @JsonPropertyDescription(
            "Environment variables of the engine's container, also read by the plugin, such as"
                + " ADM_USER. A change is rolled out unit by unit.")
        List<EnvVar> env,
    @JsonAlias("storage")
        @Size(max = 16)
        @JsonPropertyDescription(
            "Persistent volumes. Each unit gets one PVC per entry, named <unit>-<name>.")
        List<StorageSpec> storages,
    @Size(max = 16) @JsonPropertyDescription("Volumes that are empty in each new Pod.")
        List<EmptyDirSpec> emptyDir,
    @JsonPropertyDescription(
            "Secret with the passwords of the database accounts. Without it, UPM generates them in the Secret <unitset>-secret.")
        @Nullable SecretSpec secret,
    @JsonPropertyDescription("Secret with the certificate that the engine presents to its clients.")
        @Nullable CertificateSecretSpec certificateSecret,
    @JsonPropertyDescription(
            "Service <unitset>-svc, which selects all ready units. Removing this field"
                + " removes the Service.")
        @Nullable ServiceSpec externalService,
    @JsonPropertyDescription(
            "One Service <unit>-svc for each unit, whether it is ready or not. Removing"
                + " this field removes them.")
        @Nullable ServiceSpec unitService,
    @JsonPropertyDescription("How changes are rolled out to running units.")
        @Nullable UpdateStrategySpec updateStrategy,
    @JsonPropertyDescription("Labels that a node must have; a node has to satisfy all entries.")
        List<NodeAffinityPresetSpec> nodeAffinityPreset,
    @JsonPropertyDescription(
            "Whether units of this set should (soft) or must (hard) run on different nodes.")
        @Nullable AntiAffinity podAntiAffinityPreset,
    @Size(max = 16)
        @JsonPropertyDescription("Additional volumes, mounted into the engine's container.")
        List<ExtraVolumeSpec> extraVolume,
    @JsonPropertyDescription(
            "A certificate for each unit, issued by cert-manager and mounted at"
                + " /CERT_MOUNT. It can't be combined with certificateSecret.")
        @Nullable CertificateProfileSpec certificateProfile,
    @JsonPropertyDescription("How Prometheus discovers the metrics of the units.")
        @Nullable PodMonitorSpec podMonitor,
    @Size(max = 2)
        @JsonPropertyDescription(
            "Whether a change of CPU or memory restarts the engine's container."
                + " Kubernetes' default applies if this is omitted.")
        List<ResizePolicySpec> resizePolicy,
    @JsonPropertyDescription("The engine's plugin. Defaults to the newest version.")
        @Nullable PluginSpec plugin,
    @Size(max = 8) @JsonPropertyDescription("How the units are spread over zones, racks or nodes.")
        List<TopologySpreadSpec> topologySpreadConstraints,
    @Size(max = 253)
        @JsonPropertyDescription(
            "Priority class of the Pods. Defaults to the cluster's default class.")
        @Nullable String priorityClassName,
    @Size(max = 16) @JsonPropertyDescription("Secrets with credentials for the image registries.")
        List<ImagePullSecretSpec> imagePullSecrets,
    @Size(max = 253)
        @JsonPropertyDescription(
            "Service account of the Pods, for example one with a role for the backups'"
                + " object store. Defaults to the namespace's default account. A change is"
                + " rolled out unit by unit.")
        @Nullable String serviceAccountName,
    @Min(0)
        @Max(86400)
        @JsonPropertyDescription(
            "Seconds that an updated unit must be ready before the next one is updated."
                + " Defaults to 0.")
        @Nullable Integer minReadySeconds,
    @JsonPropertyDescription(
            "Engine parameters by name, such as max_connections: 500. Dynamic"
                + " parameters are applied to the running engine. The others take effect at"
                + " the next restart.")
        Map<String, JsonNode> parameters,
    @JsonPropertyDescription("Replication or cluster that the units form.")
        @Nullable SetTopologySpec topology,
    @JsonPropertyDescription(
            "Puts a proxy in front of the database, as the UnitSet <unitset>-proxy. Write {} for the defaults. Removing this field removes the proxy.")
        @Nullable ProxySpec proxy,
    @JsonPropertyDescription(
            "Backup that each unit restores to its empty data volume. A unit that has"
                + " data is never overwritten.")
        @Nullable RestoreFromSpec restoreFrom,
    @JsonPropertyDescription("What happens to the PVCs when units are deleted.")
        @Nullable ClaimRetentionSpec persistentVolumeClaimRetentionPolicy,
    @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "Size of each unit's data volume, such as 10Gi. It is short for an entry in storages.")
        @Nullable String storageSize,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Storage class of the volume that storageSize stands for. Defaults to the cluster's default class.")
        @Nullable String storageClassName,
    @Size(min = 1, max = 512)
        @JsonPropertyDescription(
            "Image of the engine, instead of the installation's. It must contain the engine in spec.version, and {version} stands for that. A change is rolled out unit by unit.")
        @Nullable String image,
    @Size(max = 32)
        @JsonPropertyDescription("Tolerations of the Pods. A change is rolled out unit by unit.")
        List<Toleration> tolerations,
    @JsonPropertyDescription("Labels that a node must have. A change is rolled out unit by unit.")
        Map<String, String> nodeSelector,
    @Size(max = 8)
        @JsonPropertyDescription(
            "Additional containers in each Pod. A unit is ready only while they are. A change is rolled out unit by unit.")
        List<Container> extraContainers,
    @JsonPropertyDescription(
            "Whether volumes grow by themselves, and whether they may be replaced.")
        @Nullable StoragePolicySpec storagePolicy,
    @Min(60)
        @Max(86400)
        @JsonPropertyDescription(
            "How long a Pod may take to shut down before it is killed. Defaults to 300. A change is rolled out unit by unit.")
        @Nullable Long terminationGracePeriodSeconds,
    @JsonPropertyDescription(
            "The certificate that UPM issues, unless certificateSecret or certificateProfile is set.")
        @Nullable TlsSpec tls,
    @JsonPropertyDescription(
            "Creates a NetworkPolicy for the Pods. Write {} for the defaults. Removing this field removes it.")
        @Nullable NetworkPolicySpec networkPolicy,
    @JsonPropertyDescription(
            "Takes scheduled backups and archives the logs. Removing this field or the UnitSet deletes no backup.")
        @Nullable SetBackupSpec backup,
    @JsonPropertyDescription(
            "When changes may restart Pods. Without it, they are rolled out at once. Failover and healing never wait.")
        @Nullable MaintenanceWindowSpec maintenanceWindow,
    @JsonPropertyDescription(
            "If true, the API server refuses to delete this set, its PVCs and its namespace.")
        @Nullable Boolean deletionProtection,
    @JsonPropertyDescription(
            "If true, the set's deletion waits for a last backup to the store of spec.backup.")
        @Nullable Boolean finalBackup,
    @JsonPropertyDescription(
            "If true, losing the set's data is acceptable, so it gets no warning or alert for lacking backups. Nothing else changes.")
        @Nullable Boolean disposable,
    @JsonPropertyDescription(
            "Makes the set a read-only standby of another set. For a switchover, remove it from the standby and add it to the source, in any order. One of these changes alone has no effect.")
        @Nullable StandbyOfSpec standbyOf,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonPropertyDescription(
            "Shuts the database down and deletes its Pods, the primary last. Volumes, Secrets and Services are kept.")
        boolean hibernate,
    @Default("false")
        @JsonPropertyDescription(
            "Pauses all changes to this set's Units and Services. Terminated Pods are"
                + " still replaced, and status is still updated.")
        boolean pause) {

  /** Whether Pods of one set may share a node. */
  public enum AntiAffinity {
    @JsonProperty("soft")
    SOFT,
    @JsonProperty("hard")
    HARD
  }

  public UnitSetSpec {
    env = Lists.copy(env);
    storages = Lists.copy(storages);
    emptyDir = Lists.copy(emptyDir);
    nodeAffinityPreset = Lists.copy(nodeAffinityPreset);
    extraVolume = Lists.copy(extraVolume);
    resizePolicy = Lists.copy(resizePolicy);
    topologySpreadConstraints = Lists.copy(topologySpreadConstraints);
    imagePullSecrets = Lists.copy(imagePullSecrets);
    parameters = Lists.copy(parameters);
    version = Objects.requireNonNullElse(version, "");
    tolerations = Lists.copy(tolerations);
    nodeSelector = Lists.copy(nodeSelector);
    extraContainers = Lists.copy(extraContainers);
  }

  /** Returns a builder with this spec's values. */
  public UnitSetSpecBuilder toBuilder() {
    return new UnitSetSpecBuilder(this);
  }

  /** Returns a builder whose other fields are unset. */
  public static UnitSetSpecBuilder of(String type, int units) {
    return new UnitSetSpecBuilder().type(type).units(units);
  }

  /** Returns the pinned plugin version; empty to use the active one. */
  public String pluginVersion() {
    return plugin == null || plugin.version() == null ? "" : plugin.version();
  }

  /** Whether a Unit's version, which may end in the edition as in 8.1.1+fork, is this spec's. */
  public boolean hasVersion(@Nullable String unitVersion) {
    return version.equals(unitVersion) || (version + "+" + edition).equals(unitVersion);
  }

  /** Whether storages, emptyDir or extraVolume has a volume of this name. */
  public boolean hasVolume(String name) {
    return storages.stream().anyMatch(one -> name.equals(one.name()))
        || emptyDir.stream().anyMatch(one -> name.equals(one.name()))
        || extraVolume.stream().anyMatch(one -> name.equals(one.volume().getName()));
  }

  /** Returns how long an updated unit must be ready before the next one is updated. */
  public Duration minReady() {
    return Duration.ofSeconds(minReadySeconds == null ? 0 : minReadySeconds);
  }

  public boolean refusesDeletion() {
    return Boolean.TRUE.equals(deletionProtection);
  }

  public boolean takesFinalBackup() {
    return Boolean.TRUE.equals(finalBackup);
  }

  /** Whether a PodMonitor is requested. */
  public boolean monitored() {
    return podMonitor != null && podMonitor.enable();
  }

  /** Returns the literal value of an environment variable, unless it is missing or empty. */
  public Optional<String> variable(String name) {
    return env.stream()
        .filter(variable -> name.equals(variable.getName()))
        .map(EnvVar::getValue)
        .filter(value -> value != null && !value.isEmpty())
        .findFirst();
  }

  /** Whether the set is the proxy of another. */
  public boolean hasBackend() {
    return topology != null && topology.backend() != null;
  }
}
