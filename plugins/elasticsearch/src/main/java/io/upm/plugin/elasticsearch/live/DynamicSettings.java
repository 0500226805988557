package io.upm.plugin.elasticsearch.live;

import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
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
 * <p>Which settings are dynamic depends on the version and its modules, so the server decides. Each
 * changed parameter is submitted to it, and those that it rejects as static wait for a restart. A
 * unit submits only what has changed since its last update, so it never reverts the settings of
 * another UnitSet or of a user.
 */
public final class DynamicSettings implements LiveParameters {
  private static final String ARCHIVED = "archived.";
  private static final String DESIRED = "desired-parameters.json";
  private static final String SUBMITTED = "offered-parameters.json";
  private static final String KNOWN_DYNAMIC = "dynamic-parameters.json";

  /**
   * Returns the parameters for {@code elasticsearch.yml}. Dynamic ones are left out: a value in
   * that file would stay in effect after the parameter is removed.
   */
  public static Map<String, String> prepareStart(NodeFiles files) {
    Map<String, String> parameters = ElasticsearchConfig.read(files.instance().layout().config());
    FlatFile.write(files.run(DESIRED), parameters);
    parameters.keySet().removeIf(isDynamic(files));
    return parameters;
  }

  private static Predicate<String> isDynamic(NodeFiles files) {
    Set<String> knownDynamic = FlatFile.read(files.state(KNOWN_DYNAMIC)).keySet();
    return name ->
        knownDynamic.contains(name)
            || ElasticsearchConfig.PARAMETERS
                .find(name)
                .filter(known -> known.impact() == Impact.DYNAMIC)
                .isPresent();
  }

  /**
   * Lists a parameter that may be static twice: as a dynamic change, so that it is submitted, and
   * as a change that needs a restart unless the server accepts it.
   */
  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    var files = new NodeFiles(instance);
    Predicate<String> dynamic = isDynamic(files);
    Map<String, String> started = FlatFile.read(files.serverSettings());
    var changes = new ArrayList<ParameterChange>();
    for (ParameterChange change :
        changesBetween(ElasticsearchConfig.readAll(before), ElasticsearchConfig.readAll(after))) {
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
    desired.remove(ElasticsearchConfig.REQUIRE_TLS);
    try {
      submitChanges(files, desired);
    } catch (PluginException e) {
      // The cluster may need this change to elect a master. So only an invalid change fails here,
      // and any other is submitted again later.
      if (e.kind() == PluginException.Kind.USER) {
        throw e;
      }
    }
    FlatFile.write(files.run(DESIRED), desired);
  }

  /** Applies what changed while the node was stopped or had no master. */
  public synchronized void reconcile(NodeFiles files) {
    submitChanges(files, FlatFile.read(files.run(DESIRED)));
  }

  private static void submitChanges(NodeFiles files, Map<String, String> desired) {
    List<ParameterChange> changes = changesBetween(FlatFile.read(files.state(SUBMITTED)), desired);
    if (changes.isEmpty()) {
      return;
    }
    Predicate<String> dynamic = isDynamic(files);
    var updates = new TreeMap<String, String>();
    changes.stream()
        .filter(change -> !change.after().isEmpty() || dynamic.test(change.name()))
        .forEach(change -> updates.put(change.name(), change.after()));
    applyDynamic(requireClusterSettings(new LocalServer(files).connect()), updates);
    Map<String, String> knownDynamic = FlatFile.read(files.state(KNOWN_DYNAMIC));
    knownDynamic.putAll(updates);
    FlatFile.write(files.state(KNOWN_DYNAMIC), knownDynamic);
    FlatFile.write(files.state(SUBMITTED), desired);
  }

  /**
   * Applies the dynamic settings. Those that the server rejects as static are removed from {@code
   * updates}.
   */
  private static void applyDynamic(ClusterSettings settings, Map<String, String> updates) {
    resetArchivedSettings(updates, settings.read().keySet());
    while (!updates.isEmpty()) {
      RestResponse response = settings.update(updates);
      if (!updates.keySet().removeIf(name -> ClusterSettings.refusesAsStatic(response, name))) {
        if (response.isRefused()) {
          throw PluginException.user(
              "The server refuses the change of %s: %s"
                  .formatted(String.join(", ", updates.keySet()), response.error()));
        }
        response.requireSuccess();
        break;
      }
    }
  }

  /**
   * Resets the {@code archived.} copy of each updated setting, and drops resets of settings that
   * are not stored. An upgrade archives the settings that the new version lacks, and the server
   * then refuses even to reset their old names.
   */
  private static void resetArchivedSettings(Map<String, String> updates, Set<String> stored) {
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
        requireClusterSettings(new LocalServer(files).connect().withTimeout(Duration.ofSeconds(3)))
            .read();
    Predicate<String> dynamic = isDynamic(files);
    return FlatFile.read(files.state(SUBMITTED)).entrySet().stream()
        .filter(parameter ->
            dynamic.test(parameter.getKey())
                && !parameter.getValue().equals(actual.getOrDefault(parameter.getKey(), "")))
        .map(parameter ->
            actual.containsKey(ARCHIVED + parameter.getKey())
                ? "This version doesn't accept %s, and has archived it. Remove it from spec.parameters"
                    .formatted(parameter.getKey())
                : "%s is %s in the cluster settings, but the parameter is \"%s\". Change the parameter, or set it back with PUT _cluster/settings"
                    .formatted(
                        parameter.getKey(),
                        actual.containsKey(parameter.getKey())
                            ? '"' + actual.get(parameter.getKey()) + '"'
                            : "not set",
                        parameter.getValue()))
        .toList();
  }

  /**
   * Fails if the node has no master, because a cluster that has not recovered its state answers as
   * if it had no settings.
   */
  private static ClusterSettings requireClusterSettings(RestApi api) {
    LocalClusterState.requireClusterUuid(api);
    return new ClusterSettings(api);
  }

  private static List<ParameterChange> changesBetween(
      Map<String, String> before, Map<String, String> after) {
    return SettingChanges.between(ElasticsearchConfig.PARAMETERS, before, after);
  }
}
