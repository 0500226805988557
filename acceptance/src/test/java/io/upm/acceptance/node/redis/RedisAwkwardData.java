package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.scenario.EngineAdapter;
import io.upm.testkit.scenario.ScenarioSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has every type of value. Outside a cluster it also has a function and a second database. */
final class RedisAwkwardData implements EngineAdapter.AwkwardData {
  private static final String CONTENT =
      """
      SET {@}text "\\x00\\xff\\xf0\\x9f\\x98\\x80" PXAT 4102444800123
      HSET {@}hash "" -9223372036854775808
      RPUSH {@}list 1 1 ""
      SADD {@}set 1 2
      ZADD {@}sorted -inf low 0.1 middle 1e308 high
      GEOADD {@}places -179.999 85.05 edge
      SETBIT {@}bits 1000000 1
      PFADD {@}count a b
      XADD {@}stream 5-1 f v
      XGROUP CREATE {@}stream readers 0
      XREADGROUP GROUP readers one STREAMS {@}stream >
      """;

  private static final String FINGERPRINT =
      """
      GET {@}text
      PEXPIRETIME {@}text
      HGETALL {@}hash
      LRANGE {@}list 0 -1
      SMEMBERS {@}set
      ZRANGE {@}sorted 0 -1 WITHSCORES
      GEOPOS {@}places edge
      BITPOS {@}bits 1
      PFCOUNT {@}count
      XRANGE {@}stream - +
      XPENDING {@}stream readers
      """;

  @Override
  public void create(ScenarioSet set) {
    runOnEachShard(
        new Tool(set.namespace()),
        set.name(),
        CONTENT
            +
"""
FUNCTION LOAD "#!lua name=@\\nredis.register_function('@', function() return 7 end)"
SELECT 15
SET @ last
SELECT 0
""");
  }

  static void create(Tool upm, String set) {
    runOnEachShard(upm, set, CONTENT);
  }

  @Override
  public List<String> fingerprint(ScenarioSet set) {
    return runOnEachShard(
        new Tool(set.namespace()),
        set.name(),
        FINGERPRINT + "FCALL @ 0\nSELECT 15\nGET @\nSELECT 0\n");
  }

  static List<String> fingerprint(Tool upm, String set) {
    return runOnEachShard(upm, set, FINGERPRINT);
  }

  /** The three hash tags are in different thirds of the slots. */
  private static List<String> runOnEachShard(Tool upm, String set, String commands) {
    String input =
        Stream.of("a", "b", "c")
            .map(tag -> commands.replace("@", tag))
            .collect(Collectors.joining());
    return upm.connect(input, set)
        .expect(0)
        .out()
        .lines()
        .filter(line -> !line.matches("-> Redirected.*|\\(.*s\\)"))
        .toList();
  }
}
