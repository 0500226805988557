package io.upm.example.etcd;

import module java.base;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.Problem;
import io.upm.spi.config.*;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.Parameter.Range;
import io.upm.spi.instance.Instance;

/**
 * Renders etcd's flags, one per line. They don't list the members, because a membership change must
 * not need a restart.
 */
final class EtcdConfig implements ConfigRenderer {
  static final String FILE = "etcd.flags";
  private static final String HEARTBEAT = "heartbeat-interval";
  private static final String ELECTION = "election-timeout";

  static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(
          List.of(
              number(
                  HEARTBEAT,
                  "milliseconds",
                  10,
                  10_000,
                  "100",
                  "The time between two heartbeats of the leader."),
              number(
                  ELECTION,
                  "milliseconds",
                  50,
                  50_000,
                  "1000",
                  "How long a follower waits for a heartbeat before it starts an election."),
              number(
                  "snapshot-count",
                  "",
                  1_000,
                  1_000_000,
                  "10000",
                  "The number of writes between two snapshots on disk."),
              number(
                  "auto-compaction-retention",
                  "hours",
                  0,
                  8_760,
                  "1",
                  "How much history is kept. 0 keeps all."),
              Parameter.named("quota-backend-bytes", ParameterType.SIZE)
                  .range(Range.between(64L << 20, 16L << 30))
                  .defaultValue("2G")
                  .describe("The database size at which etcd refuses further writes.")));

  private static Parameter number(
      String name,
      String unit,
      long minimum,
      long maximum,
      String defaultValue,
      String description) {
    var range = Range.between(minimum, maximum);
    return Parameter.named(name, ParameterType.INTEGER)
        .unit(unit)
        .range(range)
        .defaultValue(defaultValue)
        .describe(description);
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    long election = Long.parseLong(value(input, ELECTION));
    return new ConfigCheck(input, EtcdPlugin.MINIMUM)
        .require(
            election >= 5 * Long.parseLong(value(input, HEARTBEAT)),
            "spec.parameters." + ELECTION,
            election,
            "at least 5 times " + HEARTBEAT)
        .problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    String host = instance.identity().host();
    int client = EtcdFiles.clientPort(instance);
    var flags = new TreeMap<String, String>();
    PARAMETERS.all().forEach(one -> flags.put(one.name(), value(input, one.name())));
    flags.computeIfPresent(
        "quota-backend-bytes", (name, size) -> Parameter.bytes(size).orElseThrow().toPlainString());
    flags.put("name", instance.identity().unit());
    flags.put("data-dir", EtcdFiles.of(instance).data().toString());
    flags.put("listen-peer-urls", "http://0.0.0.0:" + EtcdPlugin.PEER.number());
    flags.put("listen-client-urls", "http://0.0.0.0:" + client);
    flags.put("advertise-client-urls", "http://" + host + ":" + client);
    flags.put("initial-advertise-peer-urls", EtcdFiles.peerUrl(host));
    var text = new StringBuilder();
    flags.forEach(
        (name, value) -> text.append("--").append(name).append('=').append(value).append('\n'));
    return List.of(new ConfigFile(FILE, text.toString(), false));
  }

  private static String value(ConfigInput input, String name) {
    return input
        .parameters()
        .getOrDefault(name, PARAMETERS.find(name).orElseThrow().defaultValue());
  }
}
