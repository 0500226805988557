package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.client.RedisInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the check knows about a running source.
 *
 * @param modules the names of its modules
 * @param replicates whether it lets the user replicate
 * @param refusedCommands the comparison's commands that the user can't run
 */
record SourceFacts(
    RedisInfo info,
    Set<String> modules,
    boolean replicates,
    List<String> refusedCommands,
    SourceFence.Method fence) {
  private static final Pattern MODULE = Pattern.compile("(?m)^module:name=([^,\\s]+)");

  /** Valkey lists its own scripting engine as a module. */
  private static final String LUA = "lua";

  private static final List<String> READS =
      List.of("SCAN 0", "TYPE k", "GETRANGE k 0 0", "HSCAN k 0", "XINFO GROUPS k");

  /** Reads the facts with commands that change nothing, and don't make the source fork. */
  static SourceFacts read(RespConnection source) throws IOException {
    String text = source.call("INFO").toString();
    RedisInfo info = RedisInfo.parse(text);
    Set<String> modules =
        MODULE
            .matcher(text)
            .results()
            .map(module -> RespConnection.printable(module.group(1)))
            .filter(name -> !name.equals(LUA))
            .collect(Collectors.toSet());
    // The check stops at each of these, and the commands below are only safe on other servers.
    if (!info.is("role", "master")
        || info.is("cluster_enabled", "1")
        || RedisImportCheck.isTooOld(info)
        || !allowsReplication(source)) {
      return new SourceFacts(info, modules, false, List.of(), SourceFence.Method.MANUAL);
    }
    var refused = new ArrayList<String>();
    for (String command : READS) {
      String[] words = command.split(" ", -1);
      if (!SourceFence.wouldAccept(source, words)) {
        refused.add(words[0]);
      }
    }
    return new SourceFacts(info, modules, true, refused, SourceFence.method(source));
  }

  /** A master that knows the command rejects this form of it, with an error of its own. */
  private static boolean allowsReplication(RespConnection source) throws IOException {
    if (!source.accepts("REPLCONF", "capa", "psync2")) {
      return false;
    }
    try {
      source.call("PSYNC", "-", "0", "FAILOVER");
      return false;
    } catch (RespConnection.Refusal e) {
      return String.valueOf(e.getMessage()).contains("FAILOVER");
    }
  }
}
