package io.upm.plugin.kafka.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Checks a configuration with the server's own code, without starting it. It also finds what Kafka
 * would ignore or notice only later: unknown names, missing classes, and TLS settings with which no
 * client can connect.
 */
public final class SettingsCheck {
  /** Kafka reads these without defining them. */
  private static final String UNDEFINED =
      "allow\\.everyone\\.if\\.no\\.acl\\.found|config\\.providers(\\..+)?"
          + "|(rsm|rlmm)\\.config\\..+|metrics\\.(context|jmx)\\..+";

  private static final String CLASS_NAMES = ".*(\\.reporters|\\.class|\\.class\\.name)";
  private static final List<String> CLIENT_LISTENERS =
      List.of("client", "tls", "outside", "outsidetls");

  private SettingsCheck() {}

  /** The arguments are the path of {@code server.properties}, and the names that a user has set. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    // The agent reports the last lines of the output, which must not be those of Kafka's loggers.
    PrintStream report = System.out;
    var discarded = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    System.setOut(discarded);
    System.setErr(discarded);
    try {
      check(Utils.loadProps(arguments[0]), List.of(arguments).subList(1, arguments.length));
    } catch (InvocationTargetException e) {
      throw fail(report, e.getTargetException());
    } catch (RuntimeException e) {
      throw fail(report, e);
    }
  }

  private static IllegalArgumentException fail(PrintStream report, Throwable reason) {
    report.println(reason.getMessage());
    return new IllegalArgumentException(reason);
  }

  private static void check(Properties properties, List<String> names)
      throws ReflectiveOperationException {
    Class<?> type = Class.forName("kafka.server.KafkaConfig");
    var config =
        (AbstractConfig)
            type.getMethod("fromProps", Properties.class, boolean.class)
                .invoke(null, properties, false);
    var definition = (ConfigDef) type.getMethod("configDef").invoke(null);
    // A plugin, such as a metrics reporter, may read settings of any name.
    boolean hasPlugin = false;
    for (String name : names) {
      if (name.matches("metric\\.reporters|kafka\\.metrics\\.reporters")) {
        requireClasses(name, config.getList(name));
      }
      hasPlugin |=
          name.matches(CLASS_NAMES)
              && definition.names().contains(name)
              && !properties.getProperty(name, "").matches("|org\\.apache\\.kafka\\.[^,]*");
    }
    for (String name : names) {
      ConfigDef.ConfigKey key =
          definition.configKeys().get(name.replaceFirst("^listener\\.name\\.[^.]+\\.", ""));
      if (key == null && !hasPlugin && !name.matches(UNDEFINED)) {
        throw new ConfigException(
            "This version of Kafka has no broker setting %s. Correct the name in spec.parameters."
                .formatted(name));
      }
      if (key != null && key.validator != null) {
        key.validator.ensureValid(
            name, ConfigDef.parseType(name, config.originals().get(name), key.type));
      }
    }
    if (properties.containsKey(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG)
        && names.stream().anyMatch(name -> name.contains("ssl."))) {
      requireHandshake(config.values());
      for (String listener : CLIENT_LISTENERS) {
        requireHandshake(config.valuesWithPrefixOverride("listener.name." + listener + "."));
      }
    }
  }

  private static void requireClasses(String setting, List<String> classes) {
    classes.forEach(name -> ConfigDef.parseType(setting, name, ConfigDef.Type.CLASS));
  }

  private static void requireHandshake(Map<String, ?> values) {
    var configs = new HashMap<String, Object>(values);
    configs.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, NodeTlsEngines.class);
    try (var factory = new SslFactory(ConnectionMode.SERVER, "none", true)) {
      factory.configure(configs);
    } catch (ConfigException e) {
      throw new ConfigException(
          "No client could connect with these ssl settings and the UnitSet's certificate: "
              + e.getMessage());
    }
  }
}
