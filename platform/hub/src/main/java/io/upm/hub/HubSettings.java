package io.upm.hub;

import io.upm.api.http.ProxyRules;
import io.upm.hub.api.OidcSettings;
import io.upm.hub.store.StoreSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hub's settings, which come from environment variables.
 *
 * @param port of the API and the console; 0 chooses a free one, as does {@code adminPort}
 * @param publicUrl the origin that browsers use, without a trailing slash
 * @param sqliteClaim the PVC on which an earlier installation may have left its data
 * @param planService the runtime's HTTPS port, as {@code NAMESPACE/SERVICE:PORT}
 * @param trustedProxies the number of proxies that append to {@code X-Forwarded-For}
 * @param outboundProxies for webhooks and the OIDC provider
 * @param allowsLoopbackStores whether a BackupStore may name the hub's own machine
 * @param consoleDirectory replaces the console on the classpath
 * @param kubeconfig the value of {@code KUBECONFIG}; empty for the service account
 */
public record HubSettings(
    int port,
    int adminPort,
    Optional<URI> publicUrl,
    StoreSettings store,
    Optional<String> sqliteClaim,
    String namespace,
    String clusterName,
    Optional<String> planService,
    Optional<Path> planTokenFile,
    Optional<URI> prometheusUrl,
    int trustedProxies,
    ProxyRules outboundProxies,
    boolean allowsLoopbackStores,
    Optional<OidcSettings> oidc,
    Optional<Path> consoleDirectory,
    Optional<Path> kubeconfig) {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
  private static final String LABEL_RULE = "up to 63 lower-case letters, digits and dashes";
  private static final String HOST = "[A-Za-z0-9][-A-Za-z0-9.]{0,252}";
  private static final int MAX_PORT = 65_535;
  private static final int MAX_PROXIES = 10;

  /**
   * Reads the settings from environment variables.
   *
   * @throws IllegalArgumentException with one line for each invalid value
   */
  public static HubSettings from(Map<String, String> environment) {
    var values = new HubEnvironment(environment);
    ProxyRules proxies = values.proxyRules();
    var settings =
        new HubSettings(
            values.integer("UPM_HUB_PORT", MAX_PORT).orElse(8080),
            values.integer("UPM_HUB_ADMIN_PORT", MAX_PORT).orElse(8081),
            publicUrl(values),
            new StoreSettings(
                values.text("UPM_HUB_DATA").map(Path::of).orElse(Path.of("/var/lib/upm-hub")),
                mysql(values)),
            values.matching("UPM_HUB_SQLITE_CLAIM", HOST, "the name of a PVC"),
            values.matching("UPM_NAMESPACE", LABEL, LABEL_RULE).orElse("upm-system"),
            values.matching("UPM_HUB_CLUSTER_NAME", LABEL, LABEL_RULE).orElse("local"),
            values.matching(
                "UPM_PLAN_SERVICE", LABEL + "/" + LABEL + ":" + LABEL, "NAMESPACE/SERVICE:PORT"),
            values.text("UPM_PLAN_TOKEN_FILE").map(Path::of),
            values.url("UPM_HUB_PROMETHEUS_URL"),
            values.integer("UPM_HUB_TRUSTED_PROXIES", MAX_PROXIES).orElse(0),
            proxies,
            values
                .matching("UPM_HUB_LOOPBACK_STORES", "(?i)true|false", "true or false")
                .map(Boolean::valueOf)
                .orElse(false),
            oidc(values, proxies),
            values.readablePath("UPM_HUB_CONSOLE_DIRECTORY"),
            values.text("KUBECONFIG").map(Path::of));
    if (settings.port() != 0 && settings.port() == settings.adminPort()) {
      values.refuse("UPM_HUB_ADMIN_PORT", "a port other than UPM_HUB_PORT");
    }
    values.requireValid();
    return settings;
  }

  /** Returns the origin as a browser writes it: in lower case, and without a default port. */
  private static Optional<URI> publicUrl(HubEnvironment values) {
    return values
        .url("UPM_HUB_URL")
        .map(url -> {
          if (!List.of("", "/").contains(url.getRawPath())) {
            values.refuse("UPM_HUB_URL", "a URL without a path, such as https://upm.example.com");
          }
          String origin = (url.getScheme() + "://" + url.getAuthority()).toLowerCase(Locale.ROOT);
          return URI.create(origin.replaceFirst(origin.startsWith("https") ? ":443$" : ":80$", ""));
        });
  }

  /** The password and the CA needn't exist yet, because the hub may start before its MySQL. */
  private static Optional<StoreSettings.Mysql> mysql(HubEnvironment values) {
    String server = "UPM_HUB_MYSQL_HOST";
    for (String file :
        List.of("UPM_HUB_MYSQL_PASSWORD_FILE", "UPM_HUB_MYSQL_CA_FILE", "UPM_HUB_KEY_FILE")) {
      values.requireWith(file, server);
      values.requireWith(server, file);
    }
    return values
        .matching(server, HOST, "a host name or an IPv4 address, without a port")
        .map(host ->
            new StoreSettings.Mysql(
                host,
                values.integer("UPM_HUB_MYSQL_PORT", MAX_PORT).orElse(3306),
                values
                    .matching(
                        "UPM_HUB_MYSQL_DATABASE",
                        "\\w{1,64}",
                        "up to 64 letters, digits and underscores")
                    .orElse("upm_hub"),
                values.text("UPM_HUB_MYSQL_USER").orElse("upm_hub"),
                Path.of(values.text("UPM_HUB_MYSQL_PASSWORD_FILE").orElse("")),
                Path.of(values.text("UPM_HUB_MYSQL_CA_FILE").orElse("")),
                values.readablePath("UPM_HUB_KEY_FILE").orElse(Path.of(""))));
  }

  private static Optional<OidcSettings> oidc(HubEnvironment values, ProxyRules proxies) {
    values.requireWith("UPM_HUB_OIDC_ISSUER", "UPM_HUB_OIDC_CLIENT_ID");
    values.requireWith("UPM_HUB_OIDC_CLIENT_ID", "UPM_HUB_OIDC_ISSUER");
    values.requireWith("UPM_HUB_URL", "UPM_HUB_OIDC_ISSUER");
    return values
        .url("UPM_HUB_OIDC_ISSUER")
        .map(issuer ->
            new OidcSettings(
                issuer,
                values.text("UPM_HUB_OIDC_CLIENT_ID").orElse(""),
                values.readablePath("UPM_HUB_OIDC_CLIENT_SECRET_FILE"),
                values.readablePath("UPM_HUB_OIDC_CA_FILE"),
                values.text("UPM_HUB_OIDC_NAME").orElse("OpenID Connect"),
                values.text("UPM_HUB_OIDC_SCOPES").map(HubSettings::scopes).orElse(List.of()),
                values.text("UPM_HUB_OIDC_USER_CLAIM").orElse("email"),
                values.text("UPM_HUB_OIDC_GROUPS_CLAIM").orElse("groups"),
                proxies));
  }

  private static List<String> scopes(String text) {
    return Stream.concat(Stream.of("openid"), Arrays.stream(text.split("[,\\s]+", -1)))
        .filter(scope -> !scope.isEmpty())
        .distinct()
        .toList();
  }
}
