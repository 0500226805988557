package io.upm.runtime.plugin;

import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageSpec.SignaturePolicy;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives the builds to fetch from a Plugin's spec and status. Has no side effects.
 *
 * @param minimumPolicy the runtime's signature policy; an object may be stricter
 * @param policyOfInstalledBuilds replaces it for a build that the status lists without a signer
 */
record DesiredBuilds(SignaturePolicy minimumPolicy, SignaturePolicy policyOfInstalledBuilds) {
  private static final String SHA256 = "sha256:";

  DesiredBuilds(SignaturePolicy minimumPolicy) {
    this(minimumPolicy, minimumPolicy);
  }

  /**
   * Returns the build that the spec selects.
   *
   * @throws IllegalArgumentException if its source is invalid; the message says what is allowed
   */
  DesiredBuild fromSpec(Plugin plugin) {
    PluginPackageSpec spec = plugin.getSpec();
    PluginSource source = PluginSource.of(spec.source(), spec.version());
    Optional<String> specified = Optional.ofNullable(spec.digest()).map(DesiredBuilds::bare);
    Optional<String> recorded =
        entries(plugin).stream()
            .filter(entry -> entry.version().equals(spec.version()))
            .filter(entry -> source.text().equals(entry.source()))
            .map(entry -> bare(entry.digest()))
            .findFirst();
    return new DesiredBuild(
        id(plugin),
        source,
        spec.version(),
        specified.or(() -> recorded),
        specified.isEmpty(),
        policyOf(plugin, specified.or(() -> recorded)),
        Optional.ofNullable(spec.pullSecret()),
        Math.max(1, plugin.getMetadata().getGeneration()));
  }

  /** Returns the build that the status names as active. */
  Optional<DesiredBuild> active(Plugin plugin) {
    PluginPackageStatus status = plugin.getStatus();
    return status == null || status.digest() == null
        ? Optional.empty()
        : entries(plugin).stream()
            .filter(entry -> entry.digest().equals(status.digest()))
            .findFirst()
            .map(entry -> fromStatus(plugin, entry));
  }

  /** Returns the other builds in the status. */
  List<DesiredBuild> others(Plugin plugin) {
    return entries(plugin).stream()
        .filter(entry -> !isActive(plugin, entry))
        .map(entry -> fromStatus(plugin, entry))
        .toList();
  }

  /** Returns whether the active build matches the spec. */
  boolean fulfilled(Plugin plugin) {
    PluginPackageSpec spec = plugin.getSpec();
    Optional<VersionStatus> entry =
        entries(plugin).stream().filter(one -> isActive(plugin, one)).findFirst();
    return entry
        .filter(one -> one.version().equals(spec.version()))
        .filter(one ->
            spec.digest() != null
                ? spec.digest().equals(one.digest())
                : spec.source().replace(PluginSource.VERSION, spec.version()).equals(one.source()))
        .isPresent();
  }

  static List<VersionStatus> entries(Plugin plugin) {
    PluginPackageStatus status = plugin.getStatus();
    return status == null ? List.of() : status.versions();
  }

  static boolean isActive(Plugin plugin, VersionStatus entry) {
    PluginPackageStatus status = plugin.getStatus();
    return status != null && entry.digest().equals(status.digest());
  }

  static PluginKey key(Plugin plugin, VersionStatus entry) {
    return new PluginKey(id(plugin), entry.version(), bare(entry.digest()));
  }

  static String bare(String digest) {
    return digest.startsWith(SHA256) ? digest.substring(SHA256.length()) : digest;
  }

  static String prefixed(String digest) {
    return SHA256 + digest;
  }

  static String id(Plugin plugin) {
    return plugin.getMetadata().getName();
  }

  /**
   * Only the digest identifies an installed build, because a source can serve other bytes later.
   */
  private SignaturePolicy policyOf(Plugin plugin, Optional<String> digest) {
    boolean installedUnsigned =
        entries(plugin).stream()
            .anyMatch(entry ->
                entry.signedBy() == null && digest.equals(Optional.of(bare(entry.digest()))));
    return (installedUnsigned ? policyOfInstalledBuilds : minimumPolicy)
        .stricterOf(plugin.getSpec().signaturePolicy());
  }

  private DesiredBuild fromStatus(Plugin plugin, VersionStatus entry) {
    @Nullable String source = entry.source();
    return new DesiredBuild(
        id(plugin),
        PluginSource.of(source == null ? plugin.getSpec().source() : source, entry.version()),
        entry.version(),
        Optional.of(bare(entry.digest())),
        true,
        policyOf(plugin, Optional.of(bare(entry.digest()))),
        Optional.ofNullable(plugin.getSpec().pullSecret()),
        0);
  }
}
