package io.upm.plugin.redis.activity;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the server's clients and its slow log. */
public record RedisActivity(Accounts accounts) implements EngineActivity {
  @Override
  public List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout) {
    try (RedisSession session =
        RedisSession.open(RedisLogin.administrator(instance, accounts), timeout)) {
      return List.of(clients(session), slowLog(session, literals));
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }

  /** The clients that use the most memory come first. */
  private static ActivityTable clients(RedisSession session) throws RedisFailure {
    String runId = session.info().get("run_id");
    String own = session.call("CLIENT", "ID");
    return new ActivityTable(
        "Clients",
        List.of("ID", "User", "Client", "Name", "Idle seconds", "Memory bytes", "Command"),
        session
            .call("CLIENT", "LIST")
            .lines()
            .filter(
                line -> !field(line, "id").equals(own) && !field(line, "flags").matches(".*[MS].*"))
            .sorted(Comparator.comparingLong(line -> -Long.parseLong(field(line, "tot-mem"))))
            .limit(ActivityTable.MAX_ROWS + 1)
            .map(line ->
                new ActivityTable.Row(
                    Stream.of("id", "user", "addr", "name", "idle", "tot-mem", "cmd")
                        .map(name -> field(line, name))
                        .toList(),
                    /* blockedBy= */ List.of(),
                    field(line, "id") + "@" + runId,
                    List.of(TERMINATE)))
            .toList(),
        /* note= */ "");
  }

  private static String field(String client, String name) {
    int start = (" " + client).indexOf(" " + name + "=");
    return start < 0 ? "" : client.substring(start + name.length() + 1).split(" ", 2)[0];
  }

  /** An entry has an id, a time, microseconds, the command's words and the client's address. */
  private static ActivityTable slowLog(RedisSession session, Literals literals)
      throws RedisFailure {
    var rows = new ArrayList<ActivityTable.Row>();
    for (Object item : session.list("SLOWLOG", "GET", "50")) {
      if (item instanceof List<?> entry
          && entry.get(1) instanceof Long time
          && entry.get(2) instanceof Long micros
          && entry.get(3) instanceof List<?> words) {
        String command =
            literals == Literals.SHOWN
                ? words.stream().map(String::valueOf).collect(Collectors.joining(" "))
                : words.getFirst() + " ?".repeat(words.size() - 1);
        rows.add(
            ActivityTable.Row.of(
                List.of(
                    Instant.ofEpochSecond(time).toString(),
                    String.valueOf(micros / 1000),
                    String.valueOf(entry.get(4)),
                    command)));
      }
    }
    return new ActivityTable(
        "Slow log", List.of("Time", "Milliseconds", "Client", "Command"), rows, /* note= */ "");
  }

  @Override
  public Map<String, String> parameters(Instance instance, Duration timeout) {
    try (RedisSession session =
        RedisSession.open(RedisLogin.administrator(instance, accounts), timeout)) {
      var values = new HashMap<>(session.pairs("CONFIG", "GET", "*"));
      values.keySet().removeIf(name -> name.matches(".*(pass|auth)"));
      return values;
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }
}
