package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.client.Acls;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The ACLs that keep clients from creating or writing to a topic before its import is complete. A
 * {@link Signal.Kind#GUARD} lists them, so that a user's equal ACL is not removed with them.
 */
record ImportGuard(KafkaConnection wire, String id) {
  private static final String ALL = "*";

  /** Returns the ACLs with which a restored cluster begins, with their signal last. */
  static List<AclBinding> ofRestore(Instant time) {
    Signal signal = Signal.of(Signal.Kind.GUARD, StagedImport.RESTORE, time);
    return Stream.concat(denials(signal).stream(), Stream.of(signal.toAcl())).toList();
  }

  /** A guard of one topic has its name and the denied operations as its details. */
  private static List<AclBinding> denials(Signal guard) {
    if (guard.details().isEmpty()) {
      return List.of(
          deny(ResourceType.TOPIC, ALL, AclOperation.ALL),
          deny(ResourceType.GROUP, ALL, AclOperation.ALL));
    }
    return guard.details().stream()
        .skip(1)
        .map(operation ->
            deny(ResourceType.TOPIC, guard.details().getFirst(), AclOperation.valueOf(operation)))
        .toList();
  }

  private static AclBinding deny(ResourceType type, String name, AclOperation operation) {
    return Acls.deny(ALL, new ResourcePattern(type, name, PatternType.LITERAL), operation);
  }

  /** Reading stays allowed, because running consumers would fail otherwise. */
  void raise(String topic, Instant now) {
    var acls = new Acls(wire);
    List<AclBinding> existing = acls.read(AclPermissionType.DENY);
    Stream<AclOperation> missing =
        Stream.of(AclOperation.CREATE, AclOperation.WRITE)
            .filter(one -> !existing.contains(deny(ResourceType.TOPIC, topic, one)));
    Signal signal =
        Signal.of(
            Signal.Kind.GUARD,
            id,
            now,
            Stream.concat(Stream.of(topic), missing.map(AclOperation::name)).toArray());
    acls.create(Stream.concat(Stream.of(signal.toAcl()), denials(signal).stream()).toList());
  }

  void lift() {
    var signals = new Signals(wire);
    for (Signal guard :
        signals.read().stream().filter(one -> one.is(Signal.Kind.GUARD, id)).toList()) {
      new Acls(wire).delete(denials(guard));
      signals.clear(guard::equals);
    }
  }
}
