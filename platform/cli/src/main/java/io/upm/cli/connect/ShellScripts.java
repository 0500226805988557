package io.upm.cli.connect;

import static io.upm.operations.ShellWords.quote;

import io.upm.spi.instance.ClientShell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the POSIX shell scripts that prepare, start and clean up a {@link ClientShell}. It does no
 * I/O.
 *
 * @param directory the session's private directory in the container
 */
record ShellScripts(Path directory) {
  private static final String START = ".upm-start";
  private static final String CLIENT = ".upm-client";
  private static final String PID = ".upm-pid";

  /**
   * Returns the script that creates the directory and its files. It contains the password, so it
   * must be passed as standard input. {@code printf} is built into the shell, so no process gets
   * the password as an argument.
   */
  String prepare(ClientShell shell, Optional<LocalTerminal.Size> terminal) {
    var files = new TreeMap<>(shell.files());
    files.put(CLIENT, shell.script());
    files.put(START, start(shell, terminal));
    var script =
        new StringBuilder(
            "set -e\numask 077\nmkdir %1$s\ncd %1$s\n".formatted(quote(directory.toString())));
    files.forEach(
        (name, text) -> script.append("printf %%s %s >%s\n".formatted(quote(text), quote(name))));
    return script
        .append("chmod 700 ")
        .append(String.join(" ", files.keySet()))
        .append('\n')
        .toString();
  }

  /** Ctrl-C is for the client, so this script must survive it to delete the files. */
  private String start(ClientShell shell, Optional<LocalTerminal.Size> terminal) {
    var lines = new ArrayList<String>();
    lines.add("export HOME=" + quote(directory.toString()));
    lines.add("trap 'cd / && rm -rf \"$HOME\"' EXIT");
    lines.add("trap 'exit 143' HUP TERM");
    lines.add("trap : INT");
    lines.add("cd \"$HOME\" || exit");
    lines.add("echo $$ >" + PID);
    new TreeMap<>(shell.variables())
        .forEach((name, value) -> lines.add("export %s=%s".formatted(name, quote(value))));
    terminal.ifPresent(
        size -> lines.add("stty rows %d cols %d".formatted(size.rows(), size.columns())));
    lines.add("sh %s \"$@\"\n".formatted(CLIENT));
    return String.join("\n", lines);
  }

  List<String> command(List<String> arguments) {
    return Stream.concat(Stream.of("sh", directory.resolve(START).toString()), arguments.stream())
        .toList();
  }

  /**
   * Returns the script that ends a session from outside, because Kubernetes leaves its processes
   * running when the connection ends. They are one process group.
   */
  String abort() {
    return "if read -r pid <%s; then kill -s TERM -- \"-$pid\"; fi\nrm -rf %s\n"
        .formatted(quote(directory.resolve(PID).toString()), quote(directory.toString()));
  }
}
