package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.config.PlainSettings;
import io.upm.plugin.kit.proxy.BackendCaFile;
import io.upm.plugin.kit.proxy.WriteRouting;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files that the agent writes for a unit's poolers. Only the engine's user can read them. */
record PoolerFiles(Instance instance, Accounts accounts) {
  private static final String LOOKUP_QUERY = "SELECT * FROM upm_pgbouncer.lookup($1)";

  private static final String SERVER_TLS_MODE = "server_tls_sslmode";
  private static final String SERVER_CA = "server_tls_ca_file";
  private static final String WRITE_FAILURE = "PgBouncer's configuration can't be written";

  Path directory() {
    return instance.layout().data().resolve("pgbouncer");
  }

  Path ini(Pooler pooler) {
    return directory().resolve(pooler.label() + ".ini");
  }

  /** The settings in force, which both poolers include. */
  Path settings() {
    return directory().resolve(PgbouncerConfig.FILE);
  }

  boolean isSessionMode() {
    return Files.exists(settings())
        && PgbouncerConfig.isSessionMode(PlainSettings.read(settings()));
  }

  private Path stateFile() {
    return directory().resolve("state");
  }

  Map<String, String> readState() {
    return Files.exists(stateFile()) ? PlainSettings.read(stateFile()) : new HashMap<>();
  }

  void writeState(Map<String, String> values) {
    write(stateFile(), PlainSettings.render(values));
  }

  void writeSettings(Map<String, String> values) {
    write(settings(), PlainSettings.render(values));
  }

  /**
   * Without a PgbouncerSync, a unit may name the database's Services, and look up passwords as its
   * administrator.
   */
  PoolerState effectiveState() {
    return effectiveState(readState());
  }

  PoolerState effectiveState(Map<String, String> values) {
    PoolerState stored = PoolerState.from(values);
    String database = instance.settings().getOrDefault(PgbouncerConfig.SERVICE_VARIABLE, "");
    if (database.isEmpty() || !stored.authUser().isEmpty()) {
      return stored;
    }
    String service = PoolerRouting.targetOf(database + "-replication-readwrite", 5432);
    return new PoolerState(
        new PoolerRouting(WriteRouting.SERVICE, "", "", service), admin(), adminPassword());
  }

  /**
   * Writes a pooler's configuration.
   *
   * @return a hash that changes whenever the pooler has to reload
   */
  int writeConfiguration(Pooler pooler, PoolerState state) {
    Path users = directory().resolve("userlist.txt");
    var owned =
        new HashMap<String, String>(
            Map.of(
                "listen_addr",
                "*",
                "listen_port",
                Integer.toString(pooler.port(instance)),
                "unix_socket_dir",
                instance.layout().run().toString(),
                "unix_socket_mode",
                "0700",
                "auth_type",
                "scram-sha-256",
                "auth_file",
                users.toString(),
                "admin_users",
                admin()));
    owned.put("peer_id", Integer.toString(instance.identity().ordinal() + 1));
    Map<String, String> configured =
        Files.exists(settings()) ? PlainSettings.read(settings()) : Map.of();
    owned.putAll(serverVerification(configured));
    String logins = login(admin(), adminPassword());
    String target = state.routing().target(pooler);
    if (state.authUser().startsWith(LookupRole.FOR_STANDBYS)) {
      // A database that is in use takes another auth_user only when its own line changes.
      target += " auth_user=" + state.authUser();
    }
    if (state.missing().isEmpty()) {
      owned.put("auth_user", state.authUser());
      owned.put("auth_dbname", "postgres");
      if (!state.authUser().equals(admin())) {
        owned.put("auth_query", LOOKUP_QUERY);
        logins += login(state.authUser(), state.authPassword());
      }
    }
    Optional<CertificateFiles> certificate = LastGoodCertificate.of(instance);
    certificate.ifPresent(files -> {
      owned.put("client_tls_cert_file", files.chain().toString());
      owned.put("client_tls_key_file", files.key().toString());
    });
    String ini =
        String.join(
            "\n",
            "[databases]",
            state.missing().isEmpty() ? "* = " + target : "",
            "[peers]",
            peers(pooler),
            "[pgbouncer]",
            // PgBouncer needs a CA file even if it verifies no client. The user's setting overrides
            // this one.
            certificate.map(files -> "client_tls_ca_file = " + files.chain()).orElse(""),
            "%include " + settings(),
            PlainSettings.render(owned));
    write(users, logins);
    // Held clients wait for this file, and each start writes it again.
    FileWork.run(WRITE_FAILURE, () -> OwnerOnly.updateUnflushed(ini(pooler), ini));
    // A change of the mode is applied with SET, which overrides the verification until a reload.
    return Objects.hash(
        ini,
        logins,
        certificate.flatMap(CertificateFiles::written),
        configured.get(SERVER_TLS_MODE));
  }

  /**
   * Returns the settings that verify PostgreSQL, unless the user has chosen a CA or declined TLS.
   */
  Map<String, String> serverVerification(Map<String, String> configured) {
    return new BackendCaFile(instance)
        .path()
        .filter(_ ->
            configured.getOrDefault(SERVER_TLS_MODE, "prefer").matches("prefer|require")
                && !configured.containsKey(SERVER_CA))
        .map(file -> Map.of(SERVER_TLS_MODE, "verify-ca", SERVER_CA, file.toString()))
        .orElse(Map.of());
  }

  /**
   * A cancel request comes on a new connection, which the Service may send to any unit. That
   * forwards it.
   */
  private String peers(Pooler pooler) {
    return instance.peers().stream()
        .map(peer ->
            (peer.ordinal() + 1)
                + " = "
                + PoolerRouting.targetOf(peer.host(), pooler.port(instance)))
        .collect(Collectors.joining("\n"));
  }

  private String admin() {
    return instance.user(PgbouncerPlugin.ADMIN);
  }

  private Password adminPassword() {
    return accounts.desired(admin()).orElse(Password.of(""));
  }

  static boolean isUsable(Password password) {
    return !password.isEmpty() && password.reveal().chars().noneMatch(Character::isISOControl);
  }

  /** An unusable password costs only its own login, so that pooling continues. */
  private static String login(String user, Password password) {
    return isUsable(password) ? quote(user) + " " + quote(password.reveal()) + "\n" : "";
  }

  private static String quote(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }

  private static void write(Path file, String text) {
    FileWork.run(WRITE_FAILURE, () -> OwnerOnly.update(file, text));
  }
}
