package io.upm.plugin.zookeeper.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.config.ParameterCatalog;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The settings of ZooKeeper that are not parameters, with what to do instead. */
final class ZookeeperReservedSettings {
  private static final String PROPERTY_PREFIX = "zookeeper.";

  /**
   * One reason for a refusal.
   *
   * @param names a pattern for names in lower case, with underscores for dots and dashes
   */
  private record Rule(String names, String hint) {}

  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "server_.*|group.*|weight.*|peertype|electionalg|oraclepath|multiaddress_.*"
                  + "|observermasterport|reconfigenabled|standaloneenabled|dynamicconfigfile"
                  + "|data(log)?dir|(db|datadir)_autocreate|(secure)?clientport(address)?"
                  + "|quorumlistenonallips|electionportbindretry|servercnxnfactory|admin_.*"
                  + "|metricsprovider_.*|quorum_auth_.*|superuser|authprovider_sasl|sasl_.*"
                  + "|fips_mode|client_certreload|sslquorumreloadcertfiles|ssl_authprovider"
                  + "|ssl_(quorum_)?(key|trust)store_.*|ssl_quorum_(clientauth|hostnameverification)"
                  + "|jute_maxbuffer_extrasize|emulate353ttlnodes",
              "leave it out, as UPM sets it"),
          new Rule("sslquorum|portunification", "write quorum_tls"),
          new Rule(
              "client_portunification",
              "leave it out; clients use TLS on the port zookeeper-tls, and require_tls enforces"
                  + " that"),
          new Rule("enforce_auth_.*", "write require_sasl, because UPM logs in with SASL"),
          new Rule(
              "forcesync|snapshot_trust_empty|test(ingonly)?_.*",
              "leave it out, because it can lose acknowledged writes"),
          new Rule(
              "snapshot_compression_method|digest_enabled|serializelastprocessedzxid_enabled",
              "leave it out, because backups and recovery need the default file format"),
          new Rule(
              "readonlymode_enabled|leaderserves",
              "leave it out, because UPM could no longer tell which members serve writes"),
          new Rule(
              ".*(password|superdigest)",
              "leave it out, because passwords belong in the Secret; its admin is the superuser"));

  private ZookeeperReservedSettings() {}

  /** Returns what to write instead of a name, or empty if the name may be a parameter. */
  static Optional<String> hint(ParameterCatalog catalog, String name) {
    if (name.startsWith(PROPERTY_PREFIX)) {
      String plain = name.replaceFirst("(zookeeper\\.)+", "");
      return hint(catalog, plain).or(() -> Optional.of("write " + plain));
    }
    String comparable = OpenParameters.comparableName(name);
    String mention = "(" + name.toLowerCase(Locale.ROOT) + ")";
    return catalog.all().stream()
        .filter(parameter -> parameter.description().toLowerCase(Locale.ROOT).contains(mention))
        .map(parameter -> "write " + parameter.name())
        .findFirst()
        .or(() ->
            RULES.stream()
                .filter(rule -> comparable.matches(rule.names()))
                .map(Rule::hint)
                .findFirst());
  }
}
