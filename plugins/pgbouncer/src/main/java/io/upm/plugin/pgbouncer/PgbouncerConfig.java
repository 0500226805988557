package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.PlainSettings;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Renders the settings that users can change. {@link PoolerFiles} adds those that UPM owns. Pure.
 */
final class PgbouncerConfig implements ConfigRenderer {
  static final String FILE = "settings.ini";

  /** Names the database of a standalone unit, as in manifests for unit-operator. */
  static final String SERVICE_VARIABLE = "POSTGRESQL_SERVICE_NAME";

  private static final List<Parameter> PARAMETERS = ParameterTable.read(PgbouncerConfig.class);

  static ParameterCatalog catalog(EngineVersion version) {
    return ParameterCatalog.of(
        PARAMETERS.stream().filter(one -> one.served().by(version)).toList());
  }

  static Optional<String> insteadOf(String name) {
    String setting = name.strip().toLowerCase(Locale.ROOT).replace('-', '_');
    if (setting.matches("client_tls_(cert|key)_file")) {
      return Optional.of("set certificateSecret instead");
    }
    if (setting.matches("auth_(type|file|user|query|dbname|hba_file|ident_file)|admin_users")) {
      return Optional.of(
          "leave it out, because UPM has PgBouncer verify logins against PostgreSQL by SCRAM");
    }
    return setting.matches(
            "listen_(addr|port)|unix_socket_\\w+|(pid|log|conf)file|user|syslog\\w*|(job|service)_name|peer_id|so_reuseport|disable_pqexec")
        ? Optional.of("leave it out, because the agent depends on it to run and manage PgBouncer")
        : Optional.empty();
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    String service = input.instance().settings().getOrDefault(SERVICE_VARIABLE, "");
    return new ConfigCheck(input, PgbouncerPlugin.MINIMUM)
        .parameters(catalog(input.instance().version()), PlainSettings::check)
        .then(() -> tlsProblems(input))
        .require(
            service.matches("([a-z][a-z0-9-]{0,40})?"),
            "spec.env." + SERVICE_VARIABLE,
            service,
            "the name of a PostgreSQL UnitSet in the same namespace")
        .problems();
  }

  private static List<Problem> tlsProblems(ConfigInput input) {
    Map<String, String> settings = settings(input);
    var problems = new ArrayList<Problem>();
    for (String side : List.of("client", "server")) {
      String name = side + "_tls_sslmode";
      String mode = settings.getOrDefault(name, "");
      if (side.equals("client") && !mode.equals("disable") && !hasCertificate(input.instance())) {
        problems.add(
            new Problem(
                "spec.parameters." + name, mode, "disable, unless certificateSecret is set"));
      } else if (mode.startsWith("verify") && !settings.containsKey(side + "_tls_ca_file")) {
        problems.add(
            new Problem(
                "spec.parameters." + name,
                mode,
                "set %s_tls_ca_file too, for example to /CERT_MOUNT/ca.crt".formatted(side)));
      }
    }
    return problems;
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    return List.of(new ConfigFile(FILE, PlainSettings.render(settings(input)), false));
  }

  @Override
  public boolean keepsData(ConfigInput input) {
    return false;
  }

  private static boolean hasCertificate(Instance instance) {
    return instance.layout().volumes().containsKey("certificate");
  }

  private static Map<String, String> settings(ConfigInput input) {
    ParameterCatalog catalog = catalog(input.instance().version());
    Map<String, String> given = new HashMap<>(catalog.normalize(input.parameters()));
    given.putIfAbsent(
        "client_tls_sslmode", hasCertificate(input.instance()) ? "prefer" : "disable");
    var settings = new TreeMap<String, String>();
    for (Parameter parameter : catalog.all()) {
      String value = given.getOrDefault(parameter.name(), parameter.defaultValue()).strip();
      if (!value.isEmpty() || !parameter.defaultValue().isEmpty()) {
        settings.put(parameter.name(), spell(parameter, value));
      }
    }
    return settings;
  }

  /** PgBouncer has no words for booleans, and reads a leading zero as octal. */
  private static String spell(Parameter parameter, String value) {
    return switch (parameter.type()) {
      case BOOLEAN -> parameter.same(value, "ON") ? "1" : "0";
      case INTEGER, DECIMAL -> new BigDecimal(value).stripTrailingZeros().toPlainString();
      case SIZE -> Parameter.bytes(value).orElseThrow().toPlainString();
      case ENUMERATION, SET -> value.toLowerCase(Locale.ROOT);
      case STRING -> value;
    };
  }
}
