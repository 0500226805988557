package io.upm.operations.fleet;

import io.upm.api.UnitSet;
import java.util.Comparator;

/** The namespace and the name of a selected UnitSet. */
public record FleetMember(String namespace, String name) implements Comparable<FleetMember> {
  private static final Comparator<FleetMember> ORDER =
      Comparator.comparing(FleetMember::namespace).thenComparing(FleetMember::name);

  public static FleetMember of(UnitSet set) {
    return new FleetMember(set.getMetadata().getNamespace(), set.getMetadata().getName());
  }

  /** Returns a command of the tool for this set. */
  public String command(String verb) {
    return "upm %s %s -n %s".formatted(verb, name, namespace);
  }

  @Override
  public int compareTo(FleetMember other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
