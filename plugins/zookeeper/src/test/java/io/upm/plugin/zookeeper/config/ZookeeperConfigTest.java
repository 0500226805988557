package io.upm.plugin.zookeeper.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.zookeeper.ZookeeperPlugin;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZookeeperConfigTest {
  private static final Path ROOT = Path.of("/data");

  private static ConfigInput input(String volume, Map<String, String> parameters) {
    return new ConfigInput(
        new Instance(
            new Instance.Identity("shop", "locks", "locks-0", 0, "locks-0"),
            EngineVersion.parse("3.9.7"),
            "ensemble",
            new Limits(1L << 30, 0),
            new Layout(ROOT, ROOT.resolve("conf"), ROOT.resolve("run"), Map.of(volume, ROOT)),
            Map.of(),
            Map.of(),
            List.of()),
        parameters);
  }

  /** Runs the checks in the same order as the plugin host. */
  private static List<Problem> problems(ConfigInput input) {
    List<Problem> found =
        ZookeeperConfig.PARAMETERS.check(input.parameters(), ZookeeperConfig::insteadOf);
    return found.isEmpty() ? new ZookeeperConfig().check(input) : found;
  }

  @ParameterizedTest
  @CsvSource({
    "enforcequota,yes,zoo.cfg,enforceQuota=true",
    "maxcnxns,' 10K ',zoo.cfg,maxCnxns=10240",
    "ssl.clientAuth,Need,zoo.cfg,ssl.clientAuth=need",
    "syncLimit,7,zoo.cfg,syncLimit=7",
    "learner.asyncSending,true,zoo.cfg,learner.asyncSending=true",
    "znode.container.maxPerMinute,5,jvm.args,\"-Dznode.container.maxPerMinute=5\""
  })
  void rendersSettingsAsTheServerReadsThem(String name, String value, String file, String line) {
    ConfigInput input = input("data", Map.of(name, value));

    assertThat(problems(input)).isEmpty();
    assertThat(new ZookeeperConfig().render(input))
        .filteredOn(one -> one.path().equals(file))
        .flatMap((ConfigFile one) -> one.content().lines().toList())
        .containsOnlyOnce(line);
  }

  @ParameterizedTest
  @CsvSource({
    "dataDir,/tmp,UPM sets it",
    "server.4,a:1:2,UPM sets it",
    "zookeeper.superUser,me,UPM sets it",
    "zookeeper.enforceQuota,true,write enforceQuota",
    "4lw.commands.whitelist,*,write four_letter_words",
    "sslQuorum,true,write quorum_tls",
    "forceSync,no,lose acknowledged writes",
    "snapshot.compression.method,gz,file format",
    "DigestAuthenticationProvider.superDigest,x,belong in the Secret",
    "enforceQouta,true,write enforceQuota",
    "localSessionsEnabled,maybe,ON or OFF",
    "ensembleAuthName,a\\b,without backslashes",
    "require_tls,true,unless the set has a certificate"
  })
  void refusesWithOneMessage(String name, String value, String hint) {
    assertThat(problems(input("data", Map.of(name, value))))
        .singleElement()
        .asString()
        .contains(name, hint);
  }

  @Test
  void refusesToLockTheRuntimeOut() {
    assertThat(
            problems(input("certificate", Map.of("require_tls", "on", "ssl.clientAuth", "need"))))
        .singleElement()
        .asString()
        .contains("ssl.clientAuth", "none or want");
  }

  @Test
  void warnsOfUnlistedNamesOnly() {
    ConfigInput input = input("data", Map.of("enforceQuota", "on", "learner.asyncSending", "true"));

    assertThat(new ZookeeperConfig().warnings(input, 0))
        .singleElement()
        .asString()
        .contains("learner.asyncSending");
  }

  @Test
  void warnsThatSkippingAclsOpensTheMembership() {
    assertThat(new ZookeeperConfig().warnings(input("data", Map.of("skipACL", "yes")), 0))
        .singleElement()
        .asString()
        .contains("change the ensemble's members");
  }

  @Test
  void aLeadingZeroIsMisreadInASystemProperty() {
    var values = Map.of("jute_maxbuffer", "04000000", "snapCount2", "010", "tick_time", "02000");

    assertThat(new ZookeeperPlugin().misreadParameters(values, EngineVersion.parse("3.9.3")))
        .extracting(Problem::value)
        .containsExactlyInAnyOrder("04000000", "010");
  }
}
