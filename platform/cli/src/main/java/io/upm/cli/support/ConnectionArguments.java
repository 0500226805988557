package io.upm.cli.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** Lets the options of {@link Connection} stand before the command, as they can with kubectl. */
public final class ConnectionArguments {
  public static final Set<String> OPTIONS =
      Set.of("-n", "--namespace", "--context", "--kubeconfig");

  private ConnectionArguments() {}

  /** Returns the words from the first one that doesn't belong to a connection option. */
  public static List<String> skip(List<String> words) {
    int next = 0;
    while (next < words.size()) {
      String word = words.get(next);
      if (OPTIONS.contains(word)) {
        if (next + 1 == words.size()) {
          break;
        }
        next += 2;
      } else if (word.startsWith("-n") || OPTIONS.contains(word.split("=", 2)[0])) {
        next++;
      } else {
        break;
      }
    }
    return words.subList(next, words.size());
  }

  /** Moves the options behind the name of the innermost command, which then parses them. */
  public static List<String> moveBehindCommand(CommandLine root, List<String> words) {
    var moved = new ArrayList<String>();
    var options = new ArrayList<String>();
    CommandLine command = root;
    List<String> rest = words;
    while (isOnlyAGroup(command)) {
      List<String> behind = skip(rest);
      options.addAll(rest.subList(0, rest.size() - behind.size()));
      command = behind.isEmpty() ? null : command.getSubcommands().get(behind.getFirst());
      if (command == null || command.getCommandSpec().helpCommand()) {
        moved.addAll(behind);
        // Help and typing errors need no connection. Otherwise the parser rejects the options, so
        // that no command ever runs without them.
        if (behind.size() > 1 && behind.getFirst().startsWith("-")) {
          return words;
        }
        return moved;
      }
      moved.add(behind.getFirst());
      rest = behind.subList(1, behind.size());
    }
    moved.addAll(options);
    moved.addAll(rest);
    return moved;
  }

  /** Whether the command does nothing without a subcommand. */
  public static boolean isOnlyAGroup(CommandLine command) {
    return !(command.getCommand() instanceof Callable<?>
        || command.getCommand() instanceof Runnable);
  }
}
