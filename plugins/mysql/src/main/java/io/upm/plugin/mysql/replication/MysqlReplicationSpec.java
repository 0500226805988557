package io.upm.plugin.mysql.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.Channel;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code spec} of a {@code MysqlReplication}. */
public record MysqlReplicationSpec(
    @JsonProperty(defaultValue = "rpl_async")
        @JsonPropertyDescription(
            "rpl_async; rpl_semi_sync, in which a commit succeeds only once a replica"
                + " has received it; or group_replication, which runs the source and replicas"
                + " as a MysqlGroupReplication.")
        @NotBlank
        String mode,
    @JsonPropertyDescription("Secret with the passwords.") @NotNull SecretRef secret,
    @JsonPropertyDescription(
            "Reference to the AES key, if the passwords are in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("The preferred source.") @NotNull Source source,
    @JsonPropertyDescription("Servers that replicate from the source.") List<Replica> replica,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Service service,
    @JsonPropertyDescription("When a replica takes over from a failed source.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Failover failover,
    @JsonPropertyDescription(
            "Requests an immediate promotion. It is used once, at the given epoch."
                + " Written by upm promote.")
        Optional<Promotion> promotion)
    implements TopologySpec {

  public MysqlReplicationSpec {
    replica = List.copyOf(replica);
  }

  /** Creates a spec with the default failover settings. */
  public MysqlReplicationSpec(
      String mode,
      SecretRef secret,
      Optional<AesKeyRef> aesSecret,
      Source source,
      List<Replica> replica,
      Service service) {
    this(mode, secret, aesSecret, source, replica, service, Failover.DEFAULT, Optional.empty());
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(members());
  }

  @Override
  public List<CredentialRef> credentials() {
    return secret.credentials(aesSecret);
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  /** The Secret and its keys. Each key is also the name of a user. */
  public record SecretRef(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "mysql")
          @JsonPropertyDescription(
              "User that UPM manages replication with, and its key in the Secret.")
          @NotBlank
          String mysql,
      @JsonProperty(defaultValue = "replication")
          @JsonPropertyDescription("User that replicas log in with, and its key in the Secret.")
          @NotBlank
          String replication) {
    private static final int MAX_USER_LENGTH = 32;

    /** Returns the reference for a UnitSet, which uses one account for both purposes. */
    public static SecretRef of(SetView set) {
      String user =
          set.users()
              .getOrDefault(
                  MysqlEngine.REPLICATION.purpose(), MysqlEngine.REPLICATION.defaultUser());
      return new SecretRef(set.secret(), user, user);
    }

    public List<CredentialRef> credentials(Optional<AesKeyRef> aesSecret) {
      return List.of(
          AesKeyRef.credential(MysqlLogins.MANAGEMENT, name, mysql, aesSecret),
          AesKeyRef.credential(MysqlLogins.REPLICATION, name, replication, aesSecret));
    }

    /** Checks the rules that a schema can't express. */
    public void check(SpecProblems problems) {
      checkUser("spec.secret.mysql", mysql, problems);
      checkUser("spec.secret.replication", replication, problems);
    }

    private static void checkUser(String field, String user, SpecProblems problems) {
      problems.require(
          user.codePointCount(0, user.length()) <= MAX_USER_LENGTH,
          field,
          user,
          "a user name of at most %d characters".formatted(MAX_USER_LENGTH));
    }
  }

  /** The preferred source, which accepts writes. */
  public record Source(
      @JsonPropertyDescription("Name of the server. For a Unit, the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port of the classic protocol.") @Min(1) @Max(65535) int port) {}

  /** A server that replicates from the source. */
  public record Replica(
      @JsonPropertyDescription("Name of the server. For a Unit, the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port of the classic protocol.") @Min(1) @Max(65535) int port,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Takes the server out of service: it stays read-only, its replication is"
                  + " stopped, and it gets no client traffic.")
          boolean isolated) {}

  /** How clients reach the servers. */
  public record Service(
      @JsonProperty(defaultValue = "ClusterIP")
          @JsonPropertyDescription("ClusterIP, NodePort or LoadBalancer.")
          @NotBlank
          String type,
      @JsonProperty(defaultValue = "30")
          @JsonPropertyDescription(
              "Maximum replication lag for serving reads. A server with more lag is"
                  + " removed from the read-only Service until its lag is at most half of this,"
                  + " unless it is the last one.")
          @Min(1)
          @Max(86_400)
          int maxLagSeconds) {
    private static final int MAX_LAG_SECONDS = 30;

    /** Creates the settings with the default maximum lag. */
    public Service(String type) {
      this(type, MAX_LAG_SECONDS);
    }

    /** Takes the Service type from the UnitSet, and keeps the user's maximum lag. */
    public static Service of(SetView set, Optional<Service> current) {
      return new Service(
          set.serviceType(), current.map(Service::maxLagSeconds).orElse(MAX_LAG_SECONDS));
    }
  }

  /** When a replica takes over from a failed source. */
  public record Failover(
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Whether failover is automatic in mode rpl_semi_sync. It starts only once"
                  + " it is proven that no acknowledged commit is lost and that the old source"
                  + " can't commit any more.")
          boolean automatic,
      @JsonProperty(defaultValue = "5")
          @JsonPropertyDescription(
              "Grace period for a source whose process has ended to restart before a failover.")
          @Min(0)
          @Max(3600)
          int patienceSeconds) {
    static final Failover DEFAULT = new Failover(true, 5);

    /** Whether the user asks to wait longer than the default for a source to restart. */
    boolean prefersRestart() {
      return patienceSeconds > DEFAULT.patienceSeconds;
    }

    Duration gracePeriod() {
      return Duration.ofSeconds(patienceSeconds);
    }
  }

  /** A promotion that the user requests. */
  public record Promotion(
      @JsonPropertyDescription("Name of the server to promote.") @NotBlank String to,
      @JsonPropertyDescription(
              "The status.epoch for which this request is valid. It is ignored at any"
                  + " other epoch.")
          @Min(0)
          long epoch,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether acknowledged commits that the server lacks may be lost.")
          boolean acceptDataLoss) {}

  /** The source or a replica. */
  record Member(String name, String host, int port, boolean isolated) implements Participant {
    @Override
    public boolean belongs() {
      return !isolated;
    }

    boolean isSourceOf(Channel channel) {
      return isAt(channel.source().host(), channel.source().port());
    }
  }

  /**
   * Returns the spec with another preferred source, or empty if that server is missing or isolated.
   */
  Optional<MysqlReplicationSpec> withPreferredSource(String name) {
    return members().stream()
        .filter(member -> member.name().equals(name) && !member.isolated())
        .findFirst()
        .map(next ->
            new MysqlReplicationSpec(
                mode,
                secret,
                aesSecret,
                new Source(next.name(), next.host(), next.port()),
                members().stream()
                    .filter(member -> !member.name().equals(name))
                    .map(member ->
                        new Replica(member.name(), member.host(), member.port(), member.isolated()))
                    .toList(),
                service,
                failover,
                promotion));
  }

  /** Returns all servers, with the preferred source first. */
  List<Member> members() {
    var members = new ArrayList<Member>();
    members.add(new Member(source.name(), source.host(), source.port(), false));
    for (Replica one : replica) {
      members.add(new Member(one.name(), one.host(), one.port(), one.isolated()));
    }
    return members;
  }
}
