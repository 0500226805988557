package io.upm.plugin.redis.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.exceptions.JedisDataException;

/** The replies come from Redis 7.0.12 and 8.8.0. */
class RedisFailureTest {
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE., true",
        "LOADING Redis is loading the dataset in memory, true",
        "ERR max number of clients reached, true",
        "ERR CONFIG SET failed (possibly related to argument 'hz') - argument couldn't be parsed, false"
      })
  void aTemporaryRefusalIsNotFinal(String answer, boolean passes) {
    RedisFailure failure = RedisFailure.of(new JedisDataException(answer));

    assertThat(failure.kind()).isEqualTo(RedisFailure.Kind.REFUSED);
    assertThat(failure.isTransient()).isEqualTo(passes);
  }
}
