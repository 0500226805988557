package io.upm.plugin.proxysql.sync;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.Participant;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/** {@code spec} of a {@code ProxysqlSync}. */
public record ProxysqlSyncSpec(
    @JsonPropertyDescription("The proxies, each with the port of its admin interface.")
        @NotNull
        @Size(min = 1)
        List<ListedServer> proxysql,
    @JsonPropertyDescription("Secret with the passwords.") @NotNull SecretRef secret,
    @JsonPropertyDescription("The AES key, if those passwords are encrypted.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("Another Secret for the password of secret.mysql.")
        Optional<MysqlSecret> mysqlSecret,
    @JsonPropertyDescription(
            "Name of the MysqlReplication or MysqlGroupReplication to follow, in the same namespace.")
        @NotBlank
        String mysqlReplication,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Which MySQL users are copied.")
        @NotNull
        UserFilter rule,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("How statements reach MySQL.")
        @NotNull
        Routing routing,
    @JsonPropertyDescription("Query rules that every proxy gets.") @Size(max = 1000)
        List<QueryRule> queryRules)
    implements TopologySpec {
  static final String PROXY = "proxysql";
  static final String DATABASE = "mysql";

  /** Keys of a Secret, which are also user names. */
  public record SecretRef(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "proxysql")
          @JsonPropertyDescription("Key and user for ProxySQL's admin interface.")
          @NotBlank
          String proxysql,
      @JsonProperty(defaultValue = "mysql")
          @JsonPropertyDescription("Key and user that may read mysql.user.")
          @NotBlank
          String mysql) {}

  /** The database's own Secret. */
  public record MysqlSecret(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonPropertyDescription("The AES key, if the password is encrypted.")
          Optional<AesKeyRef> aesSecret) {}

  /** Which MySQL users are copied. */
  public record UserFilter(
      @JsonPropertyDescription("Names of users that are not copied.") List<String> filter,
      @JsonProperty(defaultValue = "%")
          @JsonPropertyDescription(
              "The host of the accounts to copy, exactly as in mysql.user, or .* for all but localhost.")
          @NotBlank
          String pattern) {
    static final UserFilter DEFAULT = new UserFilter(List.of("replication", "monitor"), "%");

    public UserFilter {
      filter = List.copyOf(filter);
    }

    boolean includes(String user, String host) {
      return filter.stream().map(String::strip).noneMatch(user::equals)
          && (pattern.strip().equals(".*")
              ? !host.equals("localhost")
              : pattern.strip().equalsIgnoreCase(host));
    }
  }

  /** How statements reach MySQL. */
  public record Routing(
      @JsonProperty(defaultValue = "0")
          @JsonPropertyDescription("The hostgroup of the primary.")
          @Min(0)
          int writerHostgroup,
      @JsonProperty(defaultValue = "1")
          @JsonPropertyDescription(
              "The hostgroup of the replicas. The primary is in it while no replica can serve.")
          @Min(0)
          int readerHostgroup,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether plain SELECTs outside transactions go to the replicas. They may return stale data.")
          boolean readWriteSplit,
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription("Whether connections to MySQL use TLS.")
          boolean tls,
      @JsonProperty(defaultValue = "5")
          @JsonPropertyDescription("How long a switchover waits for running transactions.")
          @Min(0)
          @Max(RoutingChange.MAX_DRAIN_SECONDS)
          int drainSeconds) {
    static final Routing DEFAULT =
        new Routing(
            0,
            1,
            /* readWriteSplit= */ false,
            /* tls= */ true,
            RoutingChange.DEFAULT_DRAIN_SECONDS);
  }

  /** A row of {@code mysql_query_rules}. */
  public record QueryRule(
      @JsonPropertyDescription("Matches only this user.") Optional<String> username,
      @JsonPropertyDescription("Matches only this default schema.") Optional<String> schemaname,
      @JsonPropertyDescription("A regular expression for the statement without its values.")
          Optional<String> matchDigest,
      @JsonPropertyDescription("A regular expression for the statement's text.")
          Optional<String> matchPattern,
      @JsonPropertyDescription("Replaces what matchPattern has matched.")
          Optional<String> replacePattern,
      @JsonPropertyDescription("The hostgroup that runs the statement.")
          Optional<Integer> destinationHostgroup,
      @JsonPropertyDescription("How many milliseconds the result is cached.")
          Optional<Integer> cacheTtl,
      @JsonPropertyDescription("The statement's timeout in milliseconds.")
          Optional<Integer> timeout,
      @JsonPropertyDescription(
              "How often the statement is repeated if its server fails. Use it only for idempotent statements.")
          Optional<Integer> retries,
      @JsonPropertyDescription("Refuses the statement with this message.")
          Optional<String> errorMsg) {}

  public ProxysqlSyncSpec {
    proxysql = List.copyOf(proxysql);
    queryRules = List.copyOf(queryRules);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(proxysql);
  }

  @Override
  public List<CredentialRef> credentials() {
    MysqlSecret database = mysqlSecret.orElse(new MysqlSecret(secret.name(), aesSecret));
    return List.of(
        AesKeyRef.credential(PROXY, secret.name(), secret.proxysql(), aesSecret),
        AesKeyRef.credential(DATABASE, database.name(), secret.mysql(), database.aesSecret()));
  }

  @Override
  public String serviceType() {
    return "ClusterIP";
  }
}
