package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.security.LocalServer;
import io.upm.plugin.kit.config.SettingChanges;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Applies parameters as persistent cluster settings.
 *
 * <p>Which settings are dynamic depends on the version and its modules, so the server decides: each
 * changed parameter is offered to it, and those that it calls static wait for a restart. A unit
 * only sends what changed since its last update, so it never undoes another set's or a user's
 * settings.
 */
final class DynamicSettings implements LiveParameters {
  private static final String ARCHIVED = "archived.";
  private static final String DESIRED = "desired-parameters.json";
  private static final String OFFERED = "offered-parameters.json";
  private static final String KNOWN_DYNAMIC = "dynamic-parameters.json";

  /**
   * Returns the parameters for the server's file. A dynamic one there would outlast its removal.
   */
  static Map<String, String> prepareStart(NodeFiles files) {
    Map<String, String> parameters = ElasticsearchConfig.read(files.instance().layout().config());
    FlatFile.write(files.run(DESIRED), parameters);
    parameters.keySet().removeIf(dynamicNames(files));
    return parameters;
  }

  private static Predicate<String> dynamicNames(NodeFiles files) {
    Set<String> learnt = FlatFile.read(files.state(KNOWN_DYNAMIC)).keySet();
    return name ->
        learnt.contains(name)
            || ElasticsearchConfig.PARAMETERS
                .find(name)
                .filter(known -> known.impact() == Impact.DYNAMIC)
                .isPresent();
  }

  /**
   * A parameter that may be static is listed twice: to be offered, and as pending until that
   * succeeds.
   */
  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    var files = new NodeFiles(instance);
    Predicate<String> dynamic = dynamicNames(files);
    Map<String, String> started = FlatFile.read(files.serverSettings());
    var changes = new ArrayList<ParameterChange>();
    for (ParameterChange change :
        between(ElasticsearchConfig.read(before), ElasticsearchConfig.read(after))) {
      changes.add(
          new ParameterChange(change.name(), change.before(), change.after(), Impact.DYNAMIC));
      if (!dynamic.test(change.name())
          || (change.after().isEmpty() && change.before().equals(started.get(change.name())))) {
        changes.add(
            new ParameterChange(change.name(), change.before(), change.after(), Impact.RESTART));
      }
    }
    String oldHeap = FlatFile.readText(before.resolve(ElasticsearchConfig.HEAP_FILE));
    String newHeap = FlatFile.readText(after.resolve(ElasticsearchConfig.HEAP_FILE));
    if (!oldHeap.equals(newHeap)) {
      changes.add(new ParameterChange("heap size", oldHeap, newHeap, Impact.RESTART));
    }
    return changes;
  }

  @Override
  public synchronized void apply(Instance instance, List<ParameterChange> changes) {
    var files = new NodeFiles(instance);
    Map<String, String> desired = FlatFile.read(files.run(DESIRED));
    changes.forEach(change -> desired.put(change.name(), change.after()));
    desired.values().removeIf(String::isEmpty);
    try {
      offer(files, desired);
    } catch (PluginException e) {
      // The change may be what the cluster needs to elect a master, so it is accepted, and offered
      // later.
      if (e.kind() == PluginException.Kind.USER) {
        throw e;
      }
    }
    FlatFile.write(files.run(DESIRED), desired);
  }

  /** Applies what changed while the node was stopped or had no master. */
  synchronized void reconcile(NodeFiles files) {
    offer(files, FlatFile.read(files.run(DESIRED)));
  }

  private static void offer(NodeFiles files, Map<String, String> desired) {
    List<ParameterChange> changes = between(FlatFile.read(files.state(OFFERED)), desired);
    if (changes.isEmpty()) {
      return;
    }
    Predicate<String> dynamic = dynamicNames(files);
    var updates = new TreeMap<String, String>();
    changes.stream()
        .filter(change -> !change.after().isEmpty() || dynamic.test(change.name()))
        .forEach(change -> updates.put(change.name(), change.after()));
    send(recoveredSettings(new LocalServer(files).connect()), updates);
    Map<String, String> learnt = FlatFile.read(files.state(KNOWN_DYNAMIC));
    learnt.putAll(updates);
    FlatFile.write(files.state(KNOWN_DYNAMIC), learnt);
    FlatFile.write(files.state(OFFERED), desired);
  }

  /** Removes from the updates those that the server calls static, and applies the others. */
  private static void send(ClusterSettings settings, Map<String, String> updates) {
    redirectToArchive(updates, settings.read().keySet());
    while (!updates.isEmpty()) {
      RestResponse response = settings.update(updates);
      if (!updates.keySet().removeIf(name -> ClusterSettings.refusesAsStatic(response, name))) {
        if (response.isRefused()) {
          throw PluginException.user(
              "The server refuses the change of %s: %s"
                  .formatted(String.join(", ", updates.keySet()), response.error()));
        }
        response.require();
        break;
      }
    }
  }

  /**
   * An upgrade archives the settings that the new version lacks, and the server then refuses even
   * to reset their old names.
   */
  private static void redirectToArchive(Map<String, String> updates, Set<String> stored) {
    for (String name : List.copyOf(updates.keySet())) {
      if (stored.contains(ARCHIVED + name)) {
        updates.put(ARCHIVED + name, "");
      }
      if (!stored.contains(name)) {
        updates.remove(name, "");
      }
    }
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    var files = new NodeFiles(instance);
    Map<String, String> actual =
        recoveredSettings(new LocalServer(files).connect().within(Duration.ofSeconds(3))).read();
    Predicate<String> dynamic = dynamicNames(files);
    return FlatFile.read(files.state(OFFERED)).entrySet().stream()
        .filter(parameter ->
            dynamic.test(parameter.getKey())
                && !parameter.getValue().equals(actual.getOrDefault(parameter.getKey(), "")))
        .map(parameter ->
            actual.containsKey(ARCHIVED + parameter.getKey())
                ? "This version doesn't accept %s, and has archived it. Remove it from spec.parameters"
                    .formatted(parameter.getKey())
                : "%s is %s in the cluster settings, but the parameter is %s. Change the parameter, or set it back with PUT _cluster/settings"
                    .formatted(
                        parameter.getKey(),
                        actual.getOrDefault(parameter.getKey(), "not set"),
                        parameter.getValue()))
        .toList();
  }

  /** A cluster that has not recovered its state answers as if it had no settings. */
  private static ClusterSettings recoveredSettings(RestApi api) {
    LocalClusterState.requireCluster(api);
    return new ClusterSettings(api);
  }

  private static List<ParameterChange> between(
      Map<String, String> before, Map<String, String> after) {
    return SettingChanges.between(ElasticsearchConfig.PARAMETERS, before, after);
  }
}
