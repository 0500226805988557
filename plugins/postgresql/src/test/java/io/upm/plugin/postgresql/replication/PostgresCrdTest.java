package io.upm.plugin.postgresql.replication;

import io.upm.testkit.crd.TopologyCrd;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PostgresCrdTest {
  @Test
  void definitionIsWhatTheSpecRecordSays() {
    TopologyCrd.assertUpToDate(Path.of("crds"), new PostgresReplication().descriptor());
  }
}
