package io.upm.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a {@link UnitSetSpec}. Each method sets the field of the same name. */
public final class UnitSetSpecBuilder {
  private String type = "";
  private String version = "";
  private @Nullable String edition;
  private int units;
  private @Nullable String sharedConfigName;
  private @Nullable ResourceSpec resources;
  private List<EnvVar> env = List.of();
  private List<StorageSpec> storages = List.of();
  private List<EmptyDirSpec> emptyDir = List.of();
  private @Nullable SecretSpec secret;
  private @Nullable CertificateSecretSpec certificateSecret;
  private @Nullable ServiceSpec externalService;
  private @Nullable ServiceSpec unitService;
  private @Nullable UpdateStrategySpec updateStrategy;
  private List<NodeAffinityPresetSpec> nodeAffinityPreset = List.of();
  private UnitSetSpec.@Nullable AntiAffinity podAntiAffinityPreset;
  private List<ExtraVolumeSpec> extraVolume = List.of();
  private @Nullable CertificateProfileSpec certificateProfile;
  private @Nullable PodMonitorSpec podMonitor;
  private List<ResizePolicySpec> resizePolicy = List.of();
  private @Nullable PluginSpec plugin;
  private List<TopologySpreadSpec> topologySpreadConstraints = List.of();
  private @Nullable String priorityClassName;
  private List<ImagePullSecretSpec> imagePullSecrets = List.of();
  private @Nullable String serviceAccountName;
  private @Nullable Integer minReadySeconds;
  private Map<String, JsonNode> parameters = Map.of();
  private @Nullable SetTopologySpec topology;
  private @Nullable ProxySpec proxy;
  private @Nullable RestoreFromSpec restoreFrom;
  private @Nullable ClaimRetentionSpec persistentVolumeClaimRetentionPolicy;
  private @Nullable String storageSize;
  private @Nullable String storageClassName;
  private @Nullable String image;
  private List<Toleration> tolerations = List.of();
  private Map<String, String> nodeSelector = Map.of();
  private List<Container> extraContainers = List.of();
  private @Nullable StoragePolicySpec storagePolicy;
  private @Nullable Long terminationGracePeriodSeconds;
  private @Nullable TlsSpec tls;
  private @Nullable NetworkPolicySpec networkPolicy;
  private @Nullable SetBackupSpec backup;
  private @Nullable MaintenanceWindowSpec maintenanceWindow;
  private @Nullable Boolean deletionProtection;
  private @Nullable Boolean finalBackup;
  private @Nullable Boolean disposable;
  private @Nullable StandbyOfSpec standbyOf;
  private boolean hibernate;
  private boolean pause;

  UnitSetSpecBuilder() {}

  UnitSetSpecBuilder(UnitSetSpec spec) {
    type = spec.type();
    version = spec.version();
    edition = spec.edition();
    units = spec.units();
    sharedConfigName = spec.sharedConfigName();
    resources = spec.resources();
    env = spec.env();
    storages = spec.storages();
    emptyDir = spec.emptyDir();
    secret = spec.secret();
    certificateSecret = spec.certificateSecret();
    externalService = spec.externalService();
    unitService = spec.unitService();
    updateStrategy = spec.updateStrategy();
    nodeAffinityPreset = spec.nodeAffinityPreset();
    podAntiAffinityPreset = spec.podAntiAffinityPreset();
    extraVolume = spec.extraVolume();
    certificateProfile = spec.certificateProfile();
    podMonitor = spec.podMonitor();
    resizePolicy = spec.resizePolicy();
    plugin = spec.plugin();
    topologySpreadConstraints = spec.topologySpreadConstraints();
    priorityClassName = spec.priorityClassName();
    imagePullSecrets = spec.imagePullSecrets();
    serviceAccountName = spec.serviceAccountName();
    minReadySeconds = spec.minReadySeconds();
    parameters = spec.parameters();
    topology = spec.topology();
    proxy = spec.proxy();
    restoreFrom = spec.restoreFrom();
    persistentVolumeClaimRetentionPolicy = spec.persistentVolumeClaimRetentionPolicy();
    storageSize = spec.storageSize();
    storageClassName = spec.storageClassName();
    image = spec.image();
    tolerations = spec.tolerations();
    nodeSelector = spec.nodeSelector();
    extraContainers = spec.extraContainers();
    storagePolicy = spec.storagePolicy();
    terminationGracePeriodSeconds = spec.terminationGracePeriodSeconds();
    tls = spec.tls();
    networkPolicy = spec.networkPolicy();
    backup = spec.backup();
    maintenanceWindow = spec.maintenanceWindow();
    deletionProtection = spec.deletionProtection();
    finalBackup = spec.finalBackup();
    disposable = spec.disposable();
    standbyOf = spec.standbyOf();
    hibernate = spec.hibernate();
    pause = spec.pause();
  }

  public UnitSetSpecBuilder type(String value) {
    type = value;
    return this;
  }

  public UnitSetSpecBuilder version(String value) {
    version = value;
    return this;
  }

  public UnitSetSpecBuilder edition(@Nullable String value) {
    edition = value;
    return this;
  }

  public UnitSetSpecBuilder units(int value) {
    units = value;
    return this;
  }

  public UnitSetSpecBuilder sharedConfigName(@Nullable String value) {
    sharedConfigName = value;
    return this;
  }

  public UnitSetSpecBuilder resources(@Nullable ResourceSpec value) {
    resources = value;
    return this;
  }

  public UnitSetSpecBuilder env(List<EnvVar> value) {
    env = value;
    return this;
  }

  public UnitSetSpecBuilder storages(List<StorageSpec> value) {
    storages = value;
    return this;
  }

  public UnitSetSpecBuilder emptyDir(List<EmptyDirSpec> value) {
    emptyDir = value;
    return this;
  }

  public UnitSetSpecBuilder secret(@Nullable SecretSpec value) {
    secret = value;
    return this;
  }

  public UnitSetSpecBuilder certificateSecret(@Nullable CertificateSecretSpec value) {
    certificateSecret = value;
    return this;
  }

  public UnitSetSpecBuilder externalService(@Nullable ServiceSpec value) {
    externalService = value;
    return this;
  }

  public UnitSetSpecBuilder unitService(@Nullable ServiceSpec value) {
    unitService = value;
    return this;
  }

  public UnitSetSpecBuilder updateStrategy(@Nullable UpdateStrategySpec value) {
    updateStrategy = value;
    return this;
  }

  public UnitSetSpecBuilder nodeAffinityPreset(List<NodeAffinityPresetSpec> value) {
    nodeAffinityPreset = value;
    return this;
  }

  public UnitSetSpecBuilder podAntiAffinityPreset(UnitSetSpec.@Nullable AntiAffinity value) {
    podAntiAffinityPreset = value;
    return this;
  }

  public UnitSetSpecBuilder extraVolume(List<ExtraVolumeSpec> value) {
    extraVolume = value;
    return this;
  }

  public UnitSetSpecBuilder certificateProfile(@Nullable CertificateProfileSpec value) {
    certificateProfile = value;
    return this;
  }

  public UnitSetSpecBuilder deletionProtection(@Nullable Boolean value) {
    deletionProtection = value;
    return this;
  }

  public UnitSetSpecBuilder disposable(@Nullable Boolean value) {
    disposable = value;
    return this;
  }

  public UnitSetSpecBuilder podMonitor(@Nullable PodMonitorSpec value) {
    podMonitor = value;
    return this;
  }

  public UnitSetSpecBuilder resizePolicy(List<ResizePolicySpec> value) {
    resizePolicy = value;
    return this;
  }

  public UnitSetSpecBuilder plugin(@Nullable PluginSpec value) {
    plugin = value;
    return this;
  }

  public UnitSetSpecBuilder topologySpreadConstraints(List<TopologySpreadSpec> value) {
    topologySpreadConstraints = value;
    return this;
  }

  public UnitSetSpecBuilder priorityClassName(@Nullable String value) {
    priorityClassName = value;
    return this;
  }

  public UnitSetSpecBuilder imagePullSecrets(List<ImagePullSecretSpec> value) {
    imagePullSecrets = value;
    return this;
  }

  public UnitSetSpecBuilder serviceAccountName(@Nullable String value) {
    serviceAccountName = value;
    return this;
  }

  public UnitSetSpecBuilder minReadySeconds(@Nullable Integer value) {
    minReadySeconds = value;
    return this;
  }

  public UnitSetSpecBuilder parameters(Map<String, JsonNode> value) {
    parameters = value;
    return this;
  }

  public UnitSetSpecBuilder topology(@Nullable SetTopologySpec value) {
    topology = value;
    return this;
  }

  public UnitSetSpecBuilder proxy(@Nullable ProxySpec value) {
    proxy = value;
    return this;
  }

  public UnitSetSpecBuilder restoreFrom(@Nullable RestoreFromSpec value) {
    restoreFrom = value;
    return this;
  }

  public UnitSetSpecBuilder persistentVolumeClaimRetentionPolicy(
      @Nullable ClaimRetentionSpec value) {
    persistentVolumeClaimRetentionPolicy = value;
    return this;
  }

  public UnitSetSpecBuilder storageSize(@Nullable String value) {
    storageSize = value;
    return this;
  }

  public UnitSetSpecBuilder storageClassName(@Nullable String value) {
    storageClassName = value;
    return this;
  }

  public UnitSetSpecBuilder image(@Nullable String value) {
    image = value;
    return this;
  }

  public UnitSetSpecBuilder tolerations(List<Toleration> value) {
    tolerations = value;
    return this;
  }

  public UnitSetSpecBuilder nodeSelector(Map<String, String> value) {
    nodeSelector = value;
    return this;
  }

  public UnitSetSpecBuilder extraContainers(List<Container> value) {
    extraContainers = value;
    return this;
  }

  public UnitSetSpecBuilder tls(@Nullable TlsSpec value) {
    tls = value;
    return this;
  }

  public UnitSetSpecBuilder maintenanceWindow(@Nullable MaintenanceWindowSpec value) {
    maintenanceWindow = value;
    return this;
  }

  public UnitSetSpecBuilder backup(@Nullable SetBackupSpec value) {
    backup = value;
    return this;
  }

  public UnitSetSpecBuilder networkPolicy(@Nullable NetworkPolicySpec value) {
    networkPolicy = value;
    return this;
  }

  public UnitSetSpecBuilder hibernate(boolean value) {
    hibernate = value;
    return this;
  }

  public UnitSetSpecBuilder pause(boolean value) {
    pause = value;
    return this;
  }

  public UnitSetSpec build() {
    return new UnitSetSpec(
        type,
        version,
        edition,
        units,
        sharedConfigName,
        resources,
        env,
        storages,
        emptyDir,
        secret,
        certificateSecret,
        externalService,
        unitService,
        updateStrategy,
        nodeAffinityPreset,
        podAntiAffinityPreset,
        extraVolume,
        certificateProfile,
        podMonitor,
        resizePolicy,
        plugin,
        topologySpreadConstraints,
        priorityClassName,
        imagePullSecrets,
        serviceAccountName,
        minReadySeconds,
        parameters,
        topology,
        proxy,
        restoreFrom,
        persistentVolumeClaimRetentionPolicy,
        storageSize,
        storageClassName,
        image,
        tolerations,
        nodeSelector,
        extraContainers,
        storagePolicy,
        terminationGracePeriodSeconds,
        tls,
        networkPolicy,
        backup,
        maintenanceWindow,
        deletionProtection,
        finalBackup,
        disposable,
        standbyOf,
        hibernate,
        pause);
  }
}
