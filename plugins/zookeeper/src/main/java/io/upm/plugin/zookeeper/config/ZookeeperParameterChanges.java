package io.upm.plugin.zookeeper.config;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.config.SettingChanges;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names the parameters that wait for a restart. ZooKeeper can't change any while it runs. */
public final class ZookeeperParameterChanges implements LiveParameters {
  private static final Pattern GIVEN =
      Pattern.compile("(?m)^# spec\\.parameters\\.([\\w.-]+): (.*)$");

  /** Names the changed files if no parameter has changed, as after an upgrade of the plugin. */
  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    Map<String, String> old = givenParameters(before);
    Map<String, String> desired = givenParameters(after);
    if (withoutDefaults(old).equals(withoutDefaults(desired))) {
      return ZookeeperConfig.FILES.stream()
          .filter(file -> !settings(before.resolve(file)).equals(settings(after.resolve(file))))
          .map(file -> new ParameterChange(file, "", "", Impact.RESTART))
          .toList();
    }
    return SettingChanges.between(ZookeeperConfig.PARAMETERS, old, desired);
  }

  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    if (!changes.isEmpty()) {
      throw new IllegalArgumentException("ZooKeeper has no dynamic parameters.");
    }
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    return List.of();
  }

  private static Map<String, String> givenParameters(Path configuration) {
    return GIVEN
        .matcher(read(configuration.resolve(ZookeeperConfig.MAIN)))
        .results()
        .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2)));
  }

  private static Map<String, String> withoutDefaults(Map<String, String> given) {
    var changed = new HashMap<>(given);
    given.keySet().stream()
        .flatMap(name -> ZookeeperConfig.PARAMETERS.find(name).stream())
        .forEach(parameter -> changed.remove(parameter.name(), parameter.defaultValue()));
    return changed;
  }

  private static List<String> settings(Path file) {
    return read(file).lines().filter(GIVEN.asPredicate().negate()).toList();
  }

  private static String read(Path file) {
    return FileWork.get(
        "the configuration can't be read", () -> Files.exists(file) ? Files.readString(file) : "");
  }
}
