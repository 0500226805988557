package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.account.AdminPassword;
import io.upm.plugin.elasticsearch.activity.ElasticsearchActivity;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.live.DynamicSettings;
import io.upm.plugin.elasticsearch.metric.ElasticsearchMetrics;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Starts, stops and probes a node. A volume that was admitted once starts without the runtime, so a
 * cluster comes back by itself after the loss of all Pods. An empty volume waits until the topology
 * manager admits it.
 */
public final class ElasticsearchLifecycle implements EngineLifecycle {
  private final DynamicSettings parameters = new DynamicSettings();
  private final AdminPassword password;
  private final NodeMaintenance maintenance;
  private final NodeProbe probe;
  private final ProcessRunner processes;

  public ElasticsearchLifecycle(AgentContext context) {
    this.password = new AdminPassword(context.accounts());
    this.maintenance = new NodeMaintenance(context, parameters);
    this.probe = new NodeProbe(context.clock(), maintenance);
    this.processes = context.processes();
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return VolumeState.read(instance).isPresent();
  }

  @Override
  public void initialize(Instance instance) {
    password.initialize(instance);
    VolumeState.createIfMissing(instance);
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    var files = new NodeFiles(instance);
    return new ElasticsearchStart(files)
        .startBlocker()
        .map(reason -> NodeProbe.down(files, reason));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    var files = new NodeFiles(instance);
    new ElasticsearchStart(files).writeConfiguration();
    maintenance.prepareStart(files);
    new NodeDataVersion(files).recordStart();
    return files.command("", files.config(""), List.of());
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    initialize(instance);
    start(instance);
    new ElasticsearchImageCheck(new NodeFiles(instance), processes).run();
  }

  @Override
  public Optional<EngineVersion> dataVersion(Instance instance) {
    return new NodeDataVersion(new NodeFiles(instance)).read();
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    var files = new NodeFiles(instance);
    Path home = files.distribution().home();
    return List.of(
        ImageRequirement.program(files.script("")),
        ImageRequirement.program(files.script("-node"))
            .forActions(ElasticsearchStart.RECOVER_ACTION),
        ImageRequirement.file(
                home.resolve("plugins/repository-s3"), home.resolve("modules/repository-s3"))
            .forActions("snapshot", "restore", "restore-indices")
            .withAdvice(
                "Build an image with \"RUN %s install --batch repository-s3\", and set spec.image to it."
                    .formatted(files.script("-plugin"))));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    return probe.probe(new NodeFiles(instance));
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(parameters);
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(password);
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(new ElasticsearchMetrics());
  }

  @Override
  public void close() {
    probe.close();
  }

  @Override
  public Optional<EngineActivity> activity() {
    return Optional.of(new ElasticsearchActivity());
  }
}
