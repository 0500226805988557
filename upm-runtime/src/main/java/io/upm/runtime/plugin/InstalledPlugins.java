package io.upm.runtime.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.upm.api.Names;
import io.upm.api.Plugin;
import io.upm.host.archive.PluginArchive;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginLoadCheck;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.ServedKinds;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.plugin.source.ClusterArchives;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginCache;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PullSecrets;
import io.upm.runtime.plugin.source.SourceFetcher;
import io.upm.runtime.plugin.trust.SignatureVerifier;
import io.upm.runtime.plugin.trust.TckRule;
import io.upm.spi.Problem;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and connects the components that handle Plugin objects. */
public final class InstalledPlugins implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InstalledPlugins.class);

  private final KubernetesClient client;
  private final RuntimeMetrics metrics;
  private final InstantSource clock;
  private final PluginDirectory plugins;
  private final DesiredBuilds desiredBuilds;
  private final PluginVerifier verifier;
  private final PluginDownloads downloads;
  private final PluginFollower follower;
  private final ArchiveRetention retention;

  /**
   * @param plugins what serves is told to it
   * @param settings of this installation
   */
  public InstalledPlugins(
      KubernetesClient client,
      PluginDirectory plugins,
      PluginSettings settings,
      RuntimeMetrics metrics,
      InstantSource clock,
      MeterRegistry registry) {
    this.client = client;
    this.metrics = metrics;
    this.clock = clock;
    this.plugins = plugins;
    var cache = new PluginCache(settings.cache(), clock);
    var signatures = new SignatureVerifier(settings.trust().keys());
    this.desiredBuilds =
        new DesiredBuilds(
            settings.trust().signaturePolicy(), settings.trust().policyOfInstalledBuilds());
    this.verifier =
        new PluginVerifier(
            cache,
            new SourceFetcher(
                settings.trust(), new PullSecrets(client, settings.namespace())::forBuild),
            signatures,
            new PluginLoadCheck(settings.work()),
            new TckRule(settings.trust().tckPolicy(), signatures));
    var copies = new ClusterArchives(client, settings.namespace(), cache);
    plugins.setArchiveLookup(key -> copies.restore(key.digest()));
    this.retention = new ArchiveRetention(client, copies);
    this.downloads = new PluginDownloads(verifier, copies, new FetchMeters(registry), clock);
    this.follower =
        new PluginFollower(client, plugins, downloads, cache, desiredBuilds, metrics::removePlugin);
  }

  /**
   * Returns whether the Plugin CRD is installed. It may be missing, because Helm does not upgrade
   * CRDs.
   */
  public static boolean isCrdInstalled(KubernetesClient client) {
    return ServedKinds.isServed(client, Names.PLUGIN_VERSION, "plugins");
  }

  /** Activates the builds that were active before, and then watches the Plugin objects. */
  public void start() throws InterruptedException {
    follower.start();
  }

  /**
   * Waits a few seconds at most until this process has activated the builds that the Plugins'
   * statuses name.
   *
   * @return names of the plugins that are still not active
   */
  public Set<String> catchUp() {
    return follower.catchUp();
  }

  /**
   * Fetches and verifies the build that a Plugin's spec selects, as the reconciler would, but
   * doesn't activate it. A cached build is not downloaded again.
   *
   * @throws IOException if it can't be fetched or would be rejected; the message says why
   */
  public PluginArchive verify(Plugin plugin) throws IOException, InterruptedException {
    Optional<Problem> problem = PluginRules.check(plugin);
    if (problem.isPresent()) {
      throw new IOException(problem.get().sentence());
    }
    DesiredBuild desired = desiredBuilds.fromSpec(plugin);
    try {
      return verifier.run(desired, (_, _) -> {}).archive();
    } catch (PluginRejectedException e) {
      throw new IOException(e.sentence(), e);
    } catch (IOException e) {
      throw new IOException(
          "%s can't be fetched: %s".formatted(desired.source().text(), e.getMessage()), e);
    }
  }

  /** Creates the reconciler, which runs only in the leader. */
  public PluginReconciler reconciler(Events events, PluginUsers users) {
    return new PluginReconciler(
        new ReconcilerEnvironment(client, events, metrics, clock),
        plugins,
        downloads,
        desiredBuilds,
        retention,
        users);
  }

  /**
   * Deletes the cluster's copies of zips that nothing needs any more. The leader calls it
   * periodically. A failure is logged.
   */
  public void deleteUnusedArchives(List<UnitSetUse> sets) {
    try {
      retention.deleteUnused(
          sets.stream()
              .map(UnitSetUse::engine)
              .filter(engine -> plugins.find(engine).isEmpty())
              .collect(Collectors.toSet()));
    } catch (RuntimeException e) {
      LOG.warn("cannot delete unused plugin archives: {}", e.getMessage());
    }
  }

  @Override
  public void close() {
    follower.close();
  }
}
