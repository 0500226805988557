package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.OctalNumbers;
import io.upm.plugin.kit.config.OpenParameters;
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
import org.jspecify.annotations.Nullable;

/**
 * Renders the settings that users can change. {@link PoolerFiles} adds those that UPM owns. Pure.
 */
final class PgbouncerConfig implements ConfigRenderer {
  static final String FILE = "settings.ini";

  /** Names the database of a standalone unit, as in manifests for unit-operator. */
  static final String SERVICE_VARIABLE = "POSTGRESQL_SERVICE_NAME";

  /** UPM's parameter, which PgBouncer gets as {@link #CLIENT_TLS_MODE}. */
  static final String REQUIRE_TLS = "require_tls";

  static final String CLIENT_TLS_MODE = "client_tls_sslmode";

  static final String POOL_MODE = "pool_mode";
  static final String SESSION_MODE = "session";

  /**
   * In session mode, a full pool would make the next client wait for another to disconnect. So the
   * database's {@code max_connections} is the only limit, and unused connections are soon returned
   * to it, for other pools. That is also within the 5 s that DROP DATABASE waits.
   */
  private static final Map<String, String> SESSION_DEFAULTS =
      Map.of("default_pool_size", "0", "server_idle_timeout", "3");

  private static final List<Parameter> PARAMETERS = ParameterTable.read(PgbouncerConfig.class);

  static ParameterCatalog catalog(EngineVersion version) {
    return ParameterCatalog.of(
        PARAMETERS.stream().filter(one -> one.served().by(version)).toList());
  }

  static Optional<String> insteadOf(String name, EngineVersion version) {
    String setting = OpenParameters.comparableName(name);
    if (setting.matches(
        "pool_size|reserve_pool|connect_query|load_balance_hosts|host|port|dbname|password")) {
      return Optional.of(
          "use a setting of the section [pgbouncer], such as default_pool_size, because UPM writes [databases]");
    }
    if (setting.matches("client_tls_(cert|key)_file")) {
      return Optional.of("set certificateSecret instead");
    }
    if (setting.matches(
        "auth_(type|file|user|query|dbname|hba_file|ident_file|ldap_options)|admin_users")) {
      return Optional.of(
          "leave it out, because UPM has PgBouncer verify logins against PostgreSQL by SCRAM");
    }
    return setting.matches(
            "listen_(addr|port)|unix_socket_\\w+|(pid|log|conf)file|user|syslog\\w*|(job|service)_name|peer_id|so_reuseport|disable_pqexec")
        ? Optional.of("leave it out, because the agent depends on it to run and manage PgBouncer")
        : OpenParameters.hintForOtherVersion(PARAMETERS, name, version);
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    String service = input.instance().settings().getOrDefault(SERVICE_VARIABLE, "");
    return new ConfigCheck(input, PgbouncerPlugin.MINIMUM)
        .parameters(catalog(input.instance().version()), _ -> List.of())
        .then(() -> PlainSettings.check(input.parameters()))
        .then(() -> requireTlsProblem(input).stream().toList())
        .then(() -> tlsProblems(input))
        .require(
            service.matches("([a-z][a-z0-9-]{0,40})?"),
            "spec.env." + SERVICE_VARIABLE,
            service,
            "the name of a PostgreSQL UnitSet in the same namespace")
        .problems();
  }

  /** Whether the values of a set make PgBouncer refuse clients without TLS. */
  static boolean requiresTls(Map<String, String> normalized) {
    return isOn(normalized.get(REQUIRE_TLS))
        || normalized.getOrDefault(CLIENT_TLS_MODE, "").matches("(?i)require|verify-.*");
  }

  /** Whether each client keeps its server connection until it disconnects. */
  static boolean isSessionMode(Map<String, String> settings) {
    return settings.getOrDefault(POOL_MODE, "").strip().equalsIgnoreCase(SESSION_MODE);
  }

  private static boolean isOn(@Nullable String value) {
    return value != null && value.matches("(?i)on|true|1");
  }

  private static Optional<Problem> requireTlsProblem(ConfigInput input) {
    Map<String, String> given = catalog(input.instance().version()).normalize(input.parameters());
    if (!isOn(given.get(REQUIRE_TLS))) {
      return Optional.empty();
    }
    if (!hasCertificate(input.instance())) {
      return Optional.of(
          new Problem(
              "spec.parameters." + REQUIRE_TLS,
              "on",
              "off, because the UnitSet has no certificate"));
    }
    return Optional.ofNullable(given.get(CLIENT_TLS_MODE))
        .filter(mode -> !requiresTls(Map.of(CLIENT_TLS_MODE, mode)))
        .map(mode ->
            new Problem(
                "spec.parameters." + CLIENT_TLS_MODE,
                mode,
                "require, verify-ca or verify-full, because require_tls is on; or set that to false"));
  }

  @Override
  public List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    return OpenParameters.unlisted(catalog(input.instance().version()), input.parameters())
        .keySet()
        .stream()
        .map(
            "spec.parameters.%s is not a setting that UPM knows. If PgBouncer doesn't have it either, running units refuse it and new ones don't start."
                ::formatted)
        .toList();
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
    String requireTls =
        catalog(input.instance().version()).normalize(input.parameters()).get(REQUIRE_TLS);
    String comment = requireTls == null ? "" : "; %s is %s\n".formatted(REQUIRE_TLS, requireTls);
    return List.of(new ConfigFile(FILE, comment + PlainSettings.render(settings(input)), false));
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
    if (isOn(given.remove(REQUIRE_TLS))) {
      given.putIfAbsent(CLIENT_TLS_MODE, "require");
    }
    if (isSessionMode(given)) {
      SESSION_DEFAULTS.forEach(given::putIfAbsent);
    }
    given.putIfAbsent(CLIENT_TLS_MODE, hasCertificate(input.instance()) ? "prefer" : "disable");
    var settings = new TreeMap<String, String>();
    OpenParameters.unlisted(catalog, given)
        .forEach((name, value) ->
            settings.put(OpenParameters.comparableName(name), spellUnlisted(value.strip())));
    settings.values().removeIf(String::isEmpty);
    for (Parameter parameter : OpenParameters.listed(catalog)) {
      String value = given.getOrDefault(parameter.name(), parameter.defaultValue()).strip();
      if (!value.isEmpty() || !parameter.defaultValue().isEmpty()) {
        settings.put(parameter.name(), spell(parameter, value));
      }
    }
    return settings;
  }

  /** Only listed numbers lose their leading zeros, because an unlisted value may be text. */
  static List<Problem> misread(Map<String, String> values, EngineVersion version) {
    return OpenParameters.unlisted(catalog(version), values).entrySet().stream()
        .flatMap(entry -> OctalNumbers.possiblyMisread(entry.getKey(), entry.getValue()).stream())
        .toList();
  }

  private static String spellUnlisted(String value) {
    return value.equals("true") ? "1" : value.equals("false") ? "0" : value;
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
