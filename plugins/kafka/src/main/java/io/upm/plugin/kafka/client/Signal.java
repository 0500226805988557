package io.upm.plugin.kafka.client;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A message between the agents of one cluster. It is stored as an ACL that grants no client
 * anything, so every broker gets it with the metadata, in order, and it survives any restart.
 *
 * @param subject the name of the backup, import or restore point that it is about
 * @param details words without spaces
 */
public record Signal(Kind kind, String subject, Instant time, List<String> details) {
  /** The prefix of the resources of UPM's own ACLs. */
  public static final String RESERVED_PREFIX = "__upm_";

  static final ResourcePattern RESOURCE =
      new ResourcePattern(ResourceType.TOPIC, RESERVED_PREFIX + "signals", PatternType.LITERAL);

  private static final Pattern PRINCIPAL =
      Pattern.compile("Signal:([A-Z_]+) (\\S+) (\\d{1,15})((?: \\S+){0,9})");

  /** What it asks for or reports. */
  public enum Kind {
    /** Each broker archives its partitions up to this time. */
    FLUSH,
    RESTORE_POINT,
    /** The broker in the details uploads its part of a backup. */
    UPLOAD,
    /** The broker in the details is doing so. */
    UPLOADING,
    /** The cluster was bootstrapped from this backup. */
    RESTORED,
    /** An import has added ACLs that keep clients out. */
    GUARD,
    /** The details have the name under which an import creates its topic. */
    TARGET,
    /** Each broker puts the import's replicas into its log directories. */
    PLACE,
    /** A broker has done so for the request of this time. */
    PLACED,
    /** The import is complete. */
    IMPORTED
  }

  public static Signal of(Kind kind, String subject, Instant time, Object... details) {
    return new Signal(
        kind,
        subject,
        time.truncatedTo(ChronoUnit.MILLIS),
        Stream.of(details).map(String::valueOf).toList());
  }

  /** Returns empty for another ACL, and for a kind that only a later version knows. */
  public static Optional<Signal> parse(String resource, String principal) {
    Matcher words = PRINCIPAL.matcher(principal);
    return Stream.of(Kind.values())
        .filter(kind ->
            resource.equals(RESOURCE.name())
                && words.matches()
                && kind.name().equals(words.group(1)))
        .findFirst()
        .map(kind ->
            new Signal(
                kind,
                words.group(2),
                Instant.ofEpochMilli(Long.parseLong(words.group(3))),
                Stream.of(words.group(4).split(" ", -1)).skip(1).toList()));
  }

  public boolean is(Kind other, String about) {
    return kind == other && subject.equals(about);
  }

  /** Whether its first detail is this broker's id. */
  public boolean names(int broker) {
    return !details.isEmpty() && details.getFirst().equals(String.valueOf(broker));
  }

  public AclBinding toAcl() {
    String words =
        Stream.concat(
                Stream.of(kind.name(), subject, String.valueOf(time.toEpochMilli())),
                details.stream())
            .collect(Collectors.joining(" "));
    return new AclBinding(
        RESOURCE,
        new AccessControlEntry(
            "Signal:" + words, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
  }
}
