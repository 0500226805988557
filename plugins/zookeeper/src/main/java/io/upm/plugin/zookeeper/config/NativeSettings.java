package io.upm.plugin.zookeeper.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The parameters that have ZooKeeper's own names. The templates don't mention them, so a UnitSet
 * without any keeps its files.
 */
record NativeSettings(SortedMap<String, String> values) {
  /** The parameters with UPM's names, which the templates render. */
  private static final Set<String> IN_TEMPLATES =
      Set.of(
          ("tick_time init_limit sync_limit autopurge_snap_retain_count autopurge_purge_interval"
                  + " max_client_cnxns min_session_timeout max_session_timeout snap_count"
                  + " pre_alloc_size global_outstanding_limit jute_maxbuffer"
                  + " extended_types_enabled require_sasl require_tls quorum_tls"
                  + " four_letter_words log_level")
              .split(" ", -1));

  /** ZooKeeper reads these system properties without the prefix that {@code zoo.cfg} adds. */
  private static final String JVM_PREFIX = "znode.container.";

  /** ZooKeeper rewrites {@code zoo.cfg} without escapes, and then reads it again. */
  private static final String SAFE_VALUE = "[ -~&&[^\\\\\"]]*";

  static NativeSettings of(Map<String, String> parameters) {
    var values = new TreeMap<>(ZookeeperConfig.PARAMETERS.normalize(parameters));
    values.keySet().removeAll(IN_TEMPLATES);
    values.replaceAll(NativeSettings::serverValue);
    return new NativeSettings(values);
  }

  /** Whether a value of a boolean parameter means true. */
  static boolean isTrue(String value) {
    return value.strip().matches("(?i)on|true|yes|1");
  }

  private static String serverValue(String name, String value) {
    return OpenParameters.findListed(ZookeeperConfig.PARAMETERS, name)
        .map(parameter ->
            parameter.type() == ParameterType.BOOLEAN
                ? String.valueOf(isTrue(value))
                : value.toLowerCase(Locale.ROOT))
        .orElse(value.strip());
  }

  List<Problem> problems() {
    return values.entrySet().stream()
        .filter(setting -> !setting.getValue().matches(SAFE_VALUE))
        .map(setting ->
            new Problem(
                "spec.parameters." + setting.getKey(),
                setting.getValue(),
                "use ASCII text without backslashes and double quotes"))
        .toList();
  }

  /** Returns a warning for each name that UPM can't check. */
  List<String> warnings() {
    return OpenParameters.unlisted(ZookeeperConfig.PARAMETERS, values).keySet().stream()
        .map(this::warning)
        .toList();
  }

  private String warning(String name) {
    return name.equals("skipACL") && "yes".equals(values.get(name))
        ? "spec.parameters.skipACL lets every client change the ensemble's members. Remove it, and log in as the superuser where ACLs must not apply"
        : ("spec.parameters.%s is passed on unchecked. ZooKeeper silently ignores a name that it"
                + " doesn't know, so compare its spelling and case with the manual")
            .formatted(name);
  }

  /** Returns the lines for {@code zoo.cfg}. */
  String properties() {
    return values.entrySet().stream()
        .filter(setting -> !setting.getKey().startsWith(JVM_PREFIX))
        .map(setting -> setting.getKey() + "=" + setting.getValue() + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the lines for {@code jvm.args}. */
  String jvmOptions() {
    return values.entrySet().stream()
        .filter(setting -> setting.getKey().startsWith(JVM_PREFIX))
        .map(setting -> "\"-D" + setting.getKey() + "=" + setting.getValue() + "\"\n")
        .collect(Collectors.joining());
  }
}
