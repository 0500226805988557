package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that UPM chose for the fields that a UnitSet's spec omits. They are recorded, so that
 * an upgrade of UPM or of a plugin doesn't change them.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DefaultsStatus(
    @JsonPropertyDescription("Engine version while spec.version is omitted.")
        @Nullable String version,
    @JsonPropertyDescription("Mode while spec.topology.mode is omitted.") @Nullable String mode,
    @JsonPropertyDescription("The value of mode while the set has one unit.")
        @Nullable String singleUnitMode,
    @JsonPropertyDescription("The value of mode once the set has several ready units.")
        @Nullable String replicatedMode,
    @JsonPropertyDescription("Memory request and limit while spec.resources is omitted.")
        @Nullable String memory,
    @JsonPropertyDescription("CPU request while spec.resources is omitted.") @Nullable String cpu,
    @JsonPropertyDescription("Name of the volume that spec.storageSize stands for.")
        @Nullable String volume,
    @JsonPropertyDescription("Secret with the generated passwords while spec.secret is omitted.")
        @Nullable String secret,
    @JsonPropertyDescription("Whether UPM issues a certificate while spec.tls.enabled is omitted.")
        @Nullable Boolean tls,
    @JsonPropertyDescription("Secret with the certificate that UPM issues.")
        @Nullable String certificateSecret,
    @JsonPropertyDescription(
            "Service account of the BackupStore, while spec.serviceAccountName is omitted.")
        @Nullable String serviceAccountName,
    @JsonPropertyDescription(
            "The sizes that volumes have grown to, by name. They apply while the spec has a smaller one.")
        Map<String, String> volumeSizes,
    @JsonPropertyDescription(
            "Whether the units share a ClusterIP Service while spec.externalService is omitted.")
        @Nullable Boolean sharedService,
    @JsonPropertyDescription(
            "Name of the data volume that is an emptyDir, because the engine keeps no data.")
        @Nullable String emptyDir,
    @JsonPropertyDescription(
            "Whether the variable SSL_MODE turns require_tls on while that parameter is omitted.")
        @Nullable Boolean requireTls,
    @JsonPropertyDescription(
            "Names of the defaults that can lock out a client, and that the set and its proxy have.")
        List<String> safety,
    @JsonPropertyDescription(
            "The policy of the set that this one is a copy of, while spec.networkPolicy is omitted.")
        @Nullable NetworkPolicySpec networkPolicy,
    @JsonPropertyDescription(
            "The defaults that a set has only on request, by name, and whether this one has them.")
        Map<String, Boolean> optIn,
    @JsonPropertyDescription(
            "The parameters that limit the logins to the set that this one is a copy of, while spec.parameters omits them.")
        Map<String, String> accessParameters) {

  /** The defaults of a set whose spec omits nothing. */
  public static final DefaultsStatus NONE =
      new DefaultsStatus(
          null, null, null, null, null, null, null, null, null, null, null, Map.of(), null, null,
          null, List.of(), null, Map.of(), Map.of());

  public DefaultsStatus {
    safety = Lists.copy(safety);
    optIn = Lists.copy(optIn);
    accessParameters = Lists.copy(accessParameters);
    volumeSizes = Lists.copy(volumeSizes);
  }

  public DefaultsStatus withServiceAccountName(@Nullable String name) {
    return with(name, safety, networkPolicy, optIn, accessParameters);
  }

  public DefaultsStatus withSafety(List<String> names) {
    return with(serviceAccountName, names, networkPolicy, optIn, accessParameters);
  }

  /** Returns these defaults with the limits of the set that this one is a copy of. */
  public DefaultsStatus withAccess(
      @Nullable NetworkPolicySpec policy, Map<String, String> parameters) {
    return with(serviceAccountName, safety, policy, optIn, parameters);
  }

  public DefaultsStatus withOptIn(Map<String, Boolean> states) {
    return with(serviceAccountName, safety, networkPolicy, states, accessParameters);
  }

  private DefaultsStatus with(
      @Nullable String account,
      List<String> names,
      @Nullable NetworkPolicySpec policy,
      Map<String, Boolean> states,
      Map<String, String> parameters) {
    return new DefaultsStatus(
        version,
        mode,
        singleUnitMode,
        replicatedMode,
        memory,
        cpu,
        volume,
        secret,
        tls,
        certificateSecret,
        account,
        volumeSizes,
        sharedService,
        emptyDir,
        requireTls,
        names,
        policy,
        states,
        parameters);
  }

  /** Whether the set was created for an engine without accounts, topology or data. */
  public boolean sharesService() {
    return Boolean.TRUE.equals(sharedService);
  }

  /** Returns the spec with these values in the fields that it omits. */
  public UnitSetSpec applyTo(UnitSetSpec spec) {
    if (equals(NONE)) {
      return spec;
    }
    UnitSetSpecBuilder effective = spec.toBuilder();
    if (spec.version().isEmpty() && version != null) {
      effective.version(version);
    }
    SetTopologySpec topology = spec.topology();
    if (mode != null && topology == null) {
      effective.topology(new SetTopologySpec(mode, null, null));
    }
    if (mode != null && topology != null && topology.mode().isEmpty()) {
      effective.topology(new SetTopologySpec(mode, topology.service(), topology.backend()));
    }
    if (spec.resources() == null && memory != null && cpu != null) {
      effective.resources(
          new ResourceSpec(
              Map.of("memory", new Quantity(memory)),
              Map.of("cpu", new Quantity(cpu), "memory", new Quantity(memory))));
    }
    if (spec.storageSize() != null && volume != null) {
      var storages = new ArrayList<StorageSpec>();
      storages.add(
          new StorageSpec(
              volume,
              VolumeNames.defaultMountPath(volume),
              spec.storageSize(),
              spec.storageClassName()));
      storages.addAll(spec.storages());
      effective.storages(storages).storageSize(null).storageClassName(null);
    }
    if (emptyDir != null && spec.storageSize() == null && !spec.hasVolume(emptyDir)) {
      var directories = new ArrayList<>(spec.emptyDir());
      directories.add(new EmptyDirSpec(emptyDir, VolumeNames.defaultMountPath(emptyDir), null));
      effective.emptyDir(directories);
    }
    if (spec.externalService() == null && sharesService()) {
      effective.externalService(new ServiceSpec(null, Map.of(), null, List.of(), null, null));
    }
    if (spec.secret() == null && secret != null) {
      effective.secret(
          new SecretSpec(secret, VolumeNames.defaultMountPath(VolumeNames.SECRET), null));
    }
    if (spec.certificateSecret() == null
        && spec.certificateProfile() == null
        && certificateSecret != null) {
      effective.certificateSecret(new CertificateSecretSpec(certificateSecret, null));
    }
    if (spec.serviceAccountName() == null) {
      effective.serviceAccountName(serviceAccountName);
    }
    if (spec.networkPolicy() == null) {
      effective.networkPolicy(networkPolicy);
    }
    if (Boolean.TRUE.equals(requireTls) && SslMode.requiresTls(spec)) {
      var parameters = new LinkedHashMap<>(spec.parameters());
      parameters.put(SslMode.PARAMETER, BooleanNode.TRUE);
      effective.parameters(parameters);
    }
    if (!volumeSizes.isEmpty()) {
      effective.storages(effective.build().storages().stream().map(this::grown).toList());
    }
    return effective.build();
  }

  private StorageSpec grown(StorageSpec storage) {
    String size = volumeSizes.getOrDefault(storage.name(), storage.size());
    try {
      return new Quantity(size).compareTo(new Quantity(storage.size())) > 0
          ? new StorageSpec(storage.name(), storage.mountPath(), size, storage.storageClassName())
          : storage;
    } catch (IllegalArgumentException | ArithmeticException reportedByValidation) {
      return storage;
    }
  }
}
