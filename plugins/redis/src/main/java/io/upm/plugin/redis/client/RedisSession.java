package io.upm.plugin.redis.client;

import io.upm.plugin.redis.client.RedisFailure.Kind;
import io.upm.spi.Password;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** One connection to a server. */
public final class RedisSession implements AutoCloseable {
  /** Whoever gives a password and no name is this user. */
  private static final String NAMELESS = "default";

  private final Connection connection;
  private final Socket socket;
  private String user = NAMELESS;
  private Password password = Password.of("");

  private RedisSession(Connection connection, Socket socket) {
    this.connection = connection;
    this.socket = socket;
  }

  /**
   * Connects and logs in. Servers from before there were users know only a password, so that is
   * tried where the name is refused.
   *
   * @param limit for connecting, and for each answer
   */
  public static RedisSession open(RedisLogin login, Duration limit) throws RedisFailure {
    var session = connect(login.host(), login.port(), limit);
    try {
      session.authenticate(login);
      return session;
    } catch (RedisFailure e) {
      session.close();
      throw e;
    }
  }

  private static RedisSession connect(String host, int port, Duration limit) throws RedisFailure {
    int millis = Math.toIntExact(limit.toMillis());
    var config =
        DefaultJedisClientConfig.builder()
            .connectionTimeoutMillis(millis)
            .socketTimeoutMillis(millis)
            .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
            .build();
    try {
      Socket socket =
          new DefaultJedisSocketFactory(new HostAndPort(host, port), config).createSocket();
      return new RedisSession(new Connection(() -> socket, config), socket);
    } catch (JedisException e) {
      throw RedisFailure.of(e);
    }
  }

  private void authenticate(RedisLogin login) throws RedisFailure {
    password = login.password();
    try {
      call("AUTH", login.user(), password.reveal());
      user = login.user();
    } catch (RedisFailure e) {
      if (e.kind() != Kind.LOGIN || login.user().equals(NAMELESS)) {
        throw e;
      }
      call("AUTH", NAMELESS, password.reveal());
    }
  }

  /** As whom it is logged in. */
  public String user() {
    return user;
  }

  /** What the server took. */
  public Password password() {
    return password;
  }

  /** For the answers that follow. */
  public void within(Duration limit) throws RedisFailure {
    try {
      connection.setSoTimeout(Math.toIntExact(limit.toMillis()));
    } catch (JedisException e) {
      throw RedisFailure.of(e);
    }
  }

  /**
   * One command.
   *
   * @return text, a number, a list of such, or nothing, as text
   */
  public String call(String... words) throws RedisFailure {
    return String.valueOf(answer(words));
  }

  /** One whose answer is names with values. */
  public Map<String, String> pairs(String... words) throws RedisFailure {
    return pairs(answer(words));
  }

  private static Map<String, String> pairs(Object answer) {
    var pairs = new LinkedHashMap<String, String>();
    if (answer instanceof List<?> list) {
      for (int at = 0; at + 1 < list.size(); at += 2) {
        pairs.put(String.valueOf(list.get(at)), String.valueOf(list.get(at + 1)));
      }
    }
    return pairs;
  }

  /** One whose answer is a list of such. */
  public List<Map<String, String>> records(String... words) throws RedisFailure {
    var records = new ArrayList<Map<String, String>>();
    if (answer(words) instanceof List<?> list) {
      for (Object record : list) {
        records.add(pairs(record));
      }
    }
    return records;
  }

  /**
   * Waits until the server ends the connection, while nothing is asked.
   *
   * @param limit how long at most
   * @return whether it did, or the wait was interrupted
   */
  public boolean awaitEnd(Duration limit) {
    try {
      socket.setSoTimeout(Math.toIntExact(limit.toMillis()));
      socket.getInputStream().read();
      return true;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** What the server says of itself. */
  public Info info() throws RedisFailure {
    return Info.parse(call("INFO"));
  }

  /** One section of that. */
  Info info(String section) throws RedisFailure {
    return Info.parse(call("INFO", section));
  }

  /** One with words that need not be text. */
  public String call(List<byte[]> words) throws RedisFailure {
    return String.valueOf(text(exchange(words)));
  }

  /**
   * Several, whose answers are waited for together. After a refusal the session is of no use.
   *
   * @return the lists that were answered, of what need not be text, such as keys; an empty one for
   *     any other answer
   */
  public List<List<byte[]>> all(List<List<String>> commands) throws RedisFailure {
    try {
      for (List<String> words : commands) {
        send(bytes(words.toArray(String[]::new)));
      }
      var answers = new ArrayList<List<byte[]>>();
      while (answers.size() < commands.size()) {
        answers.add(
            connection.getOne() instanceof List<?> list
                ? list.stream().map(byte[].class::cast).toList()
                : List.of());
      }
      return answers;
    } catch (JedisException e) {
      throw RedisFailure.of(e);
    }
  }

  private Object answer(String... words) throws RedisFailure {
    try {
      return text(exchange(bytes(words)));
    } catch (RedisFailure e) {
      throw Busy.explained(e, this);
    }
  }

  private static Object text(@Nullable Object answer) {
    Object text = SafeEncoder.encodeObject(answer);
    return text == null ? "" : text;
  }

  private static List<byte[]> bytes(String... words) {
    return Arrays.stream(words).map(word -> word.getBytes(StandardCharsets.UTF_8)).toList();
  }

  private @Nullable Object exchange(List<byte[]> words) throws RedisFailure {
    try {
      send(words);
      return connection.getOne();
    } catch (JedisException e) {
      throw RedisFailure.of(e);
    }
  }

  private void send(List<byte[]> words) {
    connection.sendCommand(words::getFirst, words.subList(1, words.size()).toArray(byte[][]::new));
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (JedisException e) {
      // It is gone either way.
    }
  }
}
