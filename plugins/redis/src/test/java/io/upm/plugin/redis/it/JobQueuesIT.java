package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.provision.ApplyAclUser;
import io.upm.spi.Password;
import io.upm.testkit.engine.ClientTools;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Celery, RQ and BullMQ work with the manual's user and code, also during switchovers. */
@Tag("client-tools")
final class JobQueuesIT {
  private static final Path DOCS = Path.of("../../docs").toAbsolutePath();
  private static final String HOST = "db-readwrite.apps.svc";

  @TempDir private Path binding;

  static List<String> images() {
    return RedisImages.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void workersLoseNoJobAndKeepRunning(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    TestCertificate certificate = TestCertificate.makeFor(binding, List.of("dns:" + HOST));
    certificate.write(binding);
    try {
      for (int at = 0; at < 3; at++) {
        RedisUnit unit = RedisUnit.make(image, RedisEngine.REPLICATION_MODE, at);
        units.add(unit);
        certificate.write(unit.certificates());
        unit.configure(Map.of());
        unit.lifecycle().initialize(unit.instance());
        unit.start();
        declareUserOfTheManual(unit);
      }
      var loop = new RedisLoop(units);
      loop.settle();
      var service = new LateService(loop);
      try (var port =
          new LoopbackPort(
              0,
              () ->
                  new InetSocketAddress(service.target().endpoint().host(), RedisUnit.TLS_PORT))) {
        Files.writeString(
            binding.resolve("uri"), "rediss://shop:secret@%s:%d".formatted(HOST, port.port()));

        String output =
            ClientTools.runAround(
                () -> {
                  for (int round = 0; round < 10; round++) {
                    service.startSwitchover(Duration.ofMillis(round % 3 * 600));
                    loop.settle();
                  }
                },
                "queues",
                DOCS.resolve("redis/clients.md").toString(),
                binding.toString(),
                "127.0.0.1");

        assertThat(output).contains("celery has done", "rq has done", "bullmq has done");
      }
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  private static void declareUserOfTheManual(RedisUnit unit) throws IOException {
    String rules =
        Pattern.compile("rules: \"(.*)\"")
            .matcher(Files.readString(DOCS.resolve("operate/databases.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    new ApplyAclUser()
        .run(
            new ApplyAclUser.Parameters("shop", "shop", new ApplyAclUser.Options(rules), null),
            new RedisUnitContext(unit) {
              @Override
              public Optional<Password> secret(String key) {
                return Optional.of(Password.of("secret"));
              }
            });
  }
}
