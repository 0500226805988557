package io.upm.runtime.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageSpec.SignaturePolicy;
import io.upm.host.archive.PluginArchive;
import io.upm.runtime.engine.PluginLoadCheck;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginCache;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PullSecrets;
import io.upm.runtime.plugin.source.SourceFetcher;
import io.upm.runtime.plugin.trust.SignatureVerifier;
import io.upm.runtime.plugin.trust.TckRule;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Fetches builds of an installed plugin from its object's source, so that they can be inspected
 * before an upgrade.
 */
public final class PluginBuilds {
  private final PluginVerifier verifier;

  public PluginBuilds(KubernetesClient client, PluginSettings settings) {
    var signatures = new SignatureVerifier(settings.trust().keys());
    verifier =
        new PluginVerifier(
            new PluginCache(settings.cache(), InstantSource.system()),
            new SourceFetcher(
                settings.trust(), new PullSecrets(client, settings.namespace())::forBuild),
            signatures,
            new PluginLoadCheck(settings.work()),
            new TckRule(settings.trust().tckPolicy(), signatures));
  }

  /**
   * Returns the active build, if there is one.
   *
   * @throws IOException if it cannot be fetched; the message says why
   */
  public Optional<PluginArchive> active(Plugin plugin) throws IOException, InterruptedException {
    Optional<DesiredBuild> desired = new DesiredBuilds(SignaturePolicy.NONE).active(plugin);
    return desired.isPresent() ? Optional.of(read(desired.get())) : Optional.empty();
  }

  /**
   * Fetches, verifies and load-checks a version as the Plugin object would.
   *
   * @throws IOException if it cannot be fetched or would be rejected; the message says why
   */
  public PluginArchive version(Plugin plugin, String version)
      throws IOException, InterruptedException {
    PluginPackageSpec spec = plugin.getSpec();
    var modified = new Plugin();
    modified.setMetadata(plugin.getMetadata());
    modified.setStatus(plugin.getStatus());
    modified.setSpec(
        new PluginPackageSpec(
            spec.source(),
            version,
            null,
            spec.signaturePolicy(),
            spec.pullSecret(),
            spec.images(),
            null));
    return read(new DesiredBuilds(SignaturePolicy.NONE).fromSpec(modified));
  }

  private PluginArchive read(DesiredBuild desired) throws IOException, InterruptedException {
    try {
      return verifier.run(desired, (bytes, of) -> {}).archive();
    } catch (PluginRejectedException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }
}
