package io.upm.plugin.redis.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.instance.Instance;
import io.upm.testkit.IdleAgent;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisRestoreTest {
  @Test
  void aClustersUnitRefusesBeforeItsServerStops(@TempDir Path root) throws IOException {
    Instance instance = RedisInstances.anInstance().root(root).mode("cluster").build();
    Files.createDirectories(RedisDataLayout.of(instance).exchange().data());
    var context =
        new BenchContext(instance, Map.of(), new IdleAgent(_ -> Optional.empty()).processes());
    var parameters =
        new RestoreParameters("s3://backups/db/20270110T020000Z-db-0/", null, null, "true");

    assertThatThrownBy(() -> new RedisRestore(InstantSource.system()).precheck(parameters, context))
        .hasMessageContaining("can't be restored in place");
  }
}
