package io.upm.plugin.mysql.it;

import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.spi.capability.Capability.Kind;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.LocalImages;
import java.util.List;
import java.util.Optional;

/** Runs the capabilities' contracts. */
class MysqlCapabilitiesIT extends CapabilityContracts {
  MysqlCapabilitiesIT() {
    super(MysqlPlugin::new);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(new MysqlWorkload());
  }

  @Override
  protected List<String> images(Kind kind) {
    return new LocalImages("mysql").newestUnlessLong();
  }

  @Override
  protected List<String> otherBackupMethods() {
    return List.of(LogicalBackup.NAME);
  }
}
