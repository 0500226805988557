package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Passes the commands of a replication stream that change only data. Anything else could change the
 * target's users or settings, because a replica checks no permission for its master.
 *
 * @param allowed the target's commands that change data, in lower case
 * @param databases the number of the target's databases
 */
record CommandFilter(Set<String> allowed, int databases, RedisImportMarker marker) {
  /** These change no data. A published message could also mislead the target's Sentinels. */
  private static final Set<String> DROPPED =
      Set.of("ping", "replconf", "publish", "spublish", "script");

  /** These are replicated, but are not in the category {@code write}. */
  private static final Set<String> ALSO_ALLOWED = Set.of("multi", "exec", "select", "pfcount");

  private static final int MAX_NAME_BYTES = 128;

  /** Asks the target for its commands, so that those of any release series and module are known. */
  static CommandFilter forTarget(RedisSession target, TargetFacts facts, RedisImportMarker marker)
      throws RedisFailure {
    var allowed = new HashSet<>(commands(target, "ACLCAT", "write"));
    for (String module : facts.modules()) {
      allowed.addAll(commands(target, "MODULE", module));
    }
    commands(target, "ACLCAT", "admin").forEach(allowed::remove);
    commands(target, "ACLCAT", "blocking").forEach(allowed::remove);
    allowed.removeIf(name -> name.matches("migrate|.*(config|debug|cluster).*"));
    allowed.addAll(ALSO_ALLOWED);
    return new CommandFilter(Set.copyOf(allowed), facts.databases(), marker);
  }

  private static List<String> commands(RedisSession target, String filter, String value)
      throws RedisFailure {
    return target.list("COMMAND", "LIST", "FILTERBY", filter, value).stream()
        .map(name -> String.valueOf(name).toLowerCase(Locale.ROOT))
        .toList();
  }

  /**
   * Passes one command, or one whole transaction.
   *
   * @throws ProtocolException if the target must not get a command, or can't apply it
   */
  void pass(RespConnection source, OutputStream target) throws IOException {
    String name = passCommand(source, target);
    if (name.equals("multi")) {
      do {
        name = passCommand(source, target);
      } while (!name.equals("exec"));
    }
  }

  private String passCommand(RespConnection source, OutputStream target) throws IOException {
    long count = source.readLength('*');
    String name = count == 0 ? "" : readWord(source);
    if (DROPPED.contains(name)) {
      copyArguments(source, count - 1, OutputStream.nullOutputStream());
      return name;
    }
    List<String> head =
        count > 1 && (name.equals("select") || !allowed.contains(name) && hasSubcommands(name))
            ? List.of(name, readWord(source))
            : List.of(name);
    requireAllowed(head);
    RespConnection.write(target, "*" + count + "\r\n");
    for (String word : head) {
      RespConnection.writeString(target, word);
    }
    copyArguments(source, count - head.size(), target);
    if (name.equals("function")) {
      // FUNCTION FLUSH and FUNCTION RESTORE also remove the marker.
      RespConnection.writeCommand(target, marker.loadCommand());
    }
    return name;
  }

  private boolean hasSubcommands(String name) {
    return allowed.stream().anyMatch(command -> command.startsWith(name + "|"));
  }

  private void requireAllowed(List<String> head) throws ProtocolException {
    if (head.getFirst().equals("select")) {
      String number = head.getLast();
      if (!number.matches("\\d{1,9}") || Integer.parseInt(number) >= databases) {
        throw new ProtocolException(
            "the source writes to database %s, but spec.parameters.databases is %d"
                .formatted(RespConnection.printable(number), databases));
      }
    } else if (head.getFirst().contains("|") || !allowed.contains(String.join("|", head))) {
      throw new ProtocolException(
          "the source sent %s, which is not one of the UnitSet's commands that change data"
              .formatted(
                  RespConnection.printable(String.join(" ", head).toUpperCase(Locale.ROOT))));
    }
  }

  private static String readWord(RespConnection source) throws IOException {
    return source.read(MAX_NAME_BYTES) instanceof String word ? word.toLowerCase(Locale.ROOT) : "";
  }

  private static void copyArguments(RespConnection source, long count, OutputStream target)
      throws IOException {
    for (long left = count; left > 0; left--) {
      long length = source.readLength('$');
      RespConnection.write(target, "$" + length + "\r\n");
      source.copyString(length, target);
      RespConnection.write(target, "\r\n");
    }
  }
}
