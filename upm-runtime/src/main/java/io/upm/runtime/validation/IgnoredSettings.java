package io.upm.runtime.validation;

import io.upm.api.SslMode;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about UnitSet settings that work with other tools but have no effect in UPM, and says what
 * to do instead. The warnings are shown at admission and in the set's status.
 */
public final class IgnoredSettings {
  /**
   * The entrypoints of official images run the scripts in this directory when they initialize a
   * database.
   */
  private static final String INIT_SCRIPTS_PATH = "/docker-entrypoint-initdb.d";

  private static final Map<String, String> ANNOTATIONS =
      Map.of(
          "unit-operator.io/backup-enabled", "set spec.backup.store to take backups",
          "unit-operator.io/monitoring-enabled",
              "set spec.podMonitor.enable to have the metrics scraped",
          "unit-operator.io/maintenance-window",
              "set spec.maintenanceWindow to limit when Pods are changed");

  private IgnoredSettings() {}

  public static List<String> of(UnitSet set) {
    Stream<String> annotations =
        ANNOTATIONS.entrySet().stream()
            .filter(entry ->
                !set.getMetadata()
                    .getAnnotations()
                    .getOrDefault(entry.getKey(), "false")
                    .equals("false"))
            .map(entry ->
                "UPM ignores the annotation %s: %s".formatted(entry.getKey(), entry.getValue()))
            .sorted();
    return Stream.of(initScriptsWarning(set).stream(), tlsWarning(set).stream(), annotations)
        .flatMap(each -> each)
        .toList();
  }

  private static Optional<String> tlsWarning(UnitSet set) {
    UnitSetSpec spec = set.getSpec();
    if (spec.variable(SslMode.VARIABLE).isPresent()
        && !spec.parameters().containsKey(SslMode.PARAMETER)) {
      return Optional.of(
          "The variable SSL_MODE doesn't prevent logins without TLS here, because UPM follows it only if a database is created with the value REQUIRED: set the parameter require_tls to true");
    }
    return Stream.of("SSL_CA", "SSL_CERT", "SSL_KEY")
        .filter(name -> spec.variable(name).isPresent())
        .findFirst()
        .map(
            "UPM ignores the variable %s: name the certificate in spec.certificateSecret"
                ::formatted);
  }

  private static Optional<String> initScriptsWarning(UnitSet set) {
    return set.getSpec().extraVolume().stream()
        .map(extra -> String.valueOf(extra.volumeMountPath()))
        .filter(path -> path.equals(INIT_SCRIPTS_PATH) || path.startsWith(INIT_SCRIPTS_PATH + "/"))
        .findFirst()
        .map(path ->
            ("UPM doesn't run the scripts in %s: declare databases and users as objects"
                    + " (Database, DatabaseUser), and run other scripts with a client")
                .formatted(path));
  }
}
