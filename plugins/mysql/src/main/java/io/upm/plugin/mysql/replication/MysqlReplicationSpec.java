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

/** {@code spec} of a {@code MysqlReplication}. */
public record MysqlReplicationSpec(
    @JsonProperty(defaultValue = "rpl_async")
        @JsonPropertyDescription(
            "rpl_async; rpl_semi_sync, in which a write is acknowledged when a replica has it too;"
                + " or group_replication, as a MysqlGroupReplication of source and replicas.")
        @NotBlank
        String mode,
    @JsonPropertyDescription("Secret with the passwords.") @NotNull SecretRef secret,
    @JsonPropertyDescription(
            "Where the AES key lies, when the passwords are in the old encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("The preferred source.") @NotNull Source source,
    @JsonPropertyDescription("Servers that follow the source.") List<Replica> replica,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Service service,
    @JsonPropertyDescription("When another server takes over from a source that is lost.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Failover failover,
    @JsonPropertyDescription(
            "Has a server take over at once; counts once, at the epoch that it names. Written by upm"
                + " promote.")
        Optional<Promotion> promotion)
    implements TopologySpec {

  public MysqlReplicationSpec {
    replica = List.copyOf(replica);
  }

  /** With the defaults for what happens when the source is lost. */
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

  /** Keys of a Secret; each is also the name of the user. */
  public record SecretRef(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "mysql")
          @JsonPropertyDescription("Key, and user, that replication is managed with.")
          @NotBlank
          String mysql,
      @JsonProperty(defaultValue = "replication")
          @JsonPropertyDescription("Key, and user, that replicas log in with.")
          @NotBlank
          String replication) {
    private static final int LONGEST_USER = 32;

    /** That of a UnitSet, whose one account does both. */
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

    /** What a schema can't say about it. */
    public void check(SpecProblems problems) {
      user("spec.secret.mysql", mysql, problems);
      user("spec.secret.replication", replication, problems);
    }

    private static void user(String field, String user, SpecProblems problems) {
      problems.require(
          user.codePointCount(0, user.length()) <= LONGEST_USER,
          field,
          user,
          "a user name of at most %d characters".formatted(LONGEST_USER));
    }
  }

  /** The server that takes writes. */
  public record Source(
      @JsonPropertyDescription("Name, that of the Unit where there is one.") @NotBlank String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port of the classic protocol.") @Min(1) @Max(65535) int port) {}

  /** A server that follows the source. */
  public record Replica(
      @JsonPropertyDescription("Name, that of the Unit where there is one.") @NotBlank String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port of the classic protocol.") @Min(1) @Max(65535) int port,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Taken out: kept read-only, replication stopped, not served to clients.")
          boolean isolated) {}

  /** How clients reach the servers. */
  public record Service(
      @JsonProperty(defaultValue = "ClusterIP")
          @JsonPropertyDescription("ClusterIP, NodePort or LoadBalancer.")
          @NotBlank
          String type,
      @JsonProperty(defaultValue = "30")
          @JsonPropertyDescription(
              "How far a server may be behind and serve reads. Beyond that the read-only Service"
                  + " leaves it out until it is at most half as far behind, unless it is the last.")
          @Min(1)
          @Max(86_400)
          int maxLagSeconds) {
    private static final int MAX_LAG_SECONDS = 30;

    /** With the default for lag. */
    public Service(String type) {
      this(type, MAX_LAG_SECONDS);
    }

    /** Of the type that a UnitSet asks for; how late readers may be is the user's. */
    public static Service of(SetView set, Optional<Service> current) {
      return new Service(
          set.serviceType(), current.map(Service::maxLagSeconds).orElse(MAX_LAG_SECONDS));
    }
  }

  /** When another server takes over from a source that is lost. */
  public record Failover(
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Whether one does by itself, in mode rpl_semi_sync, once it is proven that nothing"
                  + " acknowledged is lost and nobody can write to the old source.")
          boolean automatic,
      @JsonProperty(defaultValue = "5")
          @JsonPropertyDescription(
              "How long a source whose process ended may take to start again in its place.")
          @Min(0)
          @Max(3600)
          int patienceSeconds) {
    static final Failover DEFAULT = new Failover(true, 5);

    /** Whether the user asks to wait longer than the default for a source to restart. */
    boolean prefersRestart() {
      return patienceSeconds > DEFAULT.patienceSeconds;
    }

    Duration patience() {
      return Duration.ofSeconds(patienceSeconds);
    }
  }

  /** A promotion that a user demands. */
  public record Promotion(
      @JsonPropertyDescription("Name of the server that takes over.") @NotBlank String to,
      @JsonPropertyDescription("status.epoch at which this is meant; at any other it is nothing.")
          @Min(0)
          long epoch,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether commits may be lost that were acknowledged and that the server lacks.")
          boolean acceptDataLoss) {}

  /** A server, whichever of the two it is. */
  record Member(String name, String host, int port, boolean isolated) implements Participant {
    @Override
    public boolean belongs() {
      return !isolated;
    }

    boolean isSourceOf(Channel channel) {
      return isAt(channel.source().host(), channel.source().port());
    }
  }

  /** The same servers, with another one as the preferred source; empty when it is not there. */
  Optional<MysqlReplicationSpec> preferring(String name) {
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

  /** All servers, the preferred source first. */
  List<Member> members() {
    var members = new ArrayList<Member>();
    members.add(new Member(source.name(), source.host(), source.port(), false));
    for (Replica one : replica) {
      members.add(new Member(one.name(), one.host(), one.port(), one.isolated()));
    }
    return members;
  }
}
