package io.upm.plugin.kafka.client;

import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;

/** Reads and changes a cluster's {@link Signal}s. */
public record Signals(KafkaConnection wire) {
  /** Returns all of them, including the latest changes. */
  public List<Signal> read() {
    return new Acls(wire)
            .read(new AclBindingFilter(Signal.RESOURCE.toFilter(), AccessControlEntryFilter.ANY))
            .stream()
            .flatMap(acl -> Signal.parse(acl.pattern().name(), acl.entry().principal()).stream())
            .toList();
  }

  public void raise(Signal signal) {
    new Acls(wire).create(List.of(signal.toAcl()));
  }

  public void clear(Predicate<Signal> filter) {
    new Acls(wire).delete(read().stream().filter(filter).map(Signal::toAcl).toList());
  }
}
