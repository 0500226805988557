package io.upm.acceptance.node.redis;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.util.SafeEncoder;

/** The ways in which a {@link RedisBystander} waits for numbers. */
enum RedisConsumer {
  /** Keeps a job in a second list until it is done, so that a closed connection loses none. */
  BLOCKED_WORKER {
    @Override
    void send(Jedis redis, String number) {
      redis.lpush("jobs", number);
    }

    @Override
    void consume(Jedis redis, LongConsumer received) {
      while (true) {
        for (String number : redis.lrange("jobs:taken", 0, -1)) {
          received.accept(Long.parseLong(number));
          redis.lrem("jobs:taken", 0, number);
        }
        redis.sendCommand(Protocol.Command.BLMOVE, "jobs", "jobs:taken", "RIGHT", "LEFT", "2");
      }
    }
  },

  SUBSCRIBER {
    @Override
    void send(Jedis redis, String number) {
      redis.publish("news", number);
    }

    @Override
    void consume(Jedis redis, LongConsumer received) {
      redis.sendCommand(Protocol.Command.SUBSCRIBE, "news");
      while (true) {
        received.accept(lastNumberIn(redis.getConnection().getOne()));
      }
    }

    @Override
    boolean isDurable() {
      return false;
    }
  },

  CONSUMER_GROUP {
    @Override
    void prepare(Jedis redis) {
      redis.xgroupCreate("events", "group", new StreamEntryID(), /* makeStream= */ true);
    }

    @Override
    void send(Jedis redis, String number) {
      redis.xadd("events", StreamEntryID.NEW_ENTRY, Map.of("number", number));
    }

    @Override
    void consume(Jedis redis, LongConsumer received) {
      var parameters = XReadGroupParams.xReadGroupParams();
      while (true) {
        for (StreamEntry entry :
            redis
                .xreadGroup("group", "one", parameters, Map.of("events", new StreamEntryID()))
                .getFirst()
                .getValue()) {
          received.accept(Long.parseLong(entry.getFields().get("number")));
          redis.xack("events", "group", entry.getID());
        }
        // New entries become pending, and are then read above, like those of a closed connection.
        redis.sendCommand(
            Protocol.Command.XREADGROUP,
            "GROUP",
            "group",
            "one",
            "BLOCK",
            "2000",
            "STREAMS",
            "events",
            ">");
      }
    }
  };

  void prepare(Jedis redis) {}

  abstract void send(Jedis redis, String number);

  /**
   * Runs until the connection fails. It avoids the blocking methods of Jedis, which ignore the
   * connection's timeout.
   */
  abstract void consume(Jedis redis, LongConsumer received);

  /** Whether it also gets the numbers that were sent while it was disconnected. */
  boolean isDurable() {
    return true;
  }

  static long lastNumberIn(Object reply) {
    return Long.parseLong(SafeEncoder.encode((byte[]) ((List<?>) reply).getLast()));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
