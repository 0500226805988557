package io.upm.acceptance.node.support;

import java.util.Map;

/** Checks that a standby names a parameter that differs, and follows its advice. */
record StandbyParameterChecks(StandbySite source, StandbySite standby) {

  /** Replaces both sets' {@code spec.parameters} with one that needs no restart. */
  void differAndAgreeAgain() {
    String name = source.topologyKind().startsWith("Mysql") ? "tmp_table_size" : "work_mem";
    set(source, name, "9MB");
    standby.cluster.await(
        "the standby names " + name,
        () -> standby.standby("message").contains(name + " (source: 9M"));
    set(standby, name, "9216kB");
    standby.cluster.await(
        "no parameter differs", () -> !standby.standby("message").contains("Parameters differ"));
  }

  private static void set(StandbySite site, String name, String value) {
    site.cluster.edit(
        "UnitSet", StandbySite.SET, spec -> spec.put("parameters", Map.of(name, value)));
  }
}
