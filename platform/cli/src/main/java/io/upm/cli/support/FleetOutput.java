package io.upm.cli.support;

import java.io.PrintWriter;
import picocli.CommandLine;

/** Prints lines about many sets. They quote objects of other users, so they are made printable. */
public record FleetOutput(CommandLine command) {
  /** Prints a result to standard output. */
  public void print(String line) {
    write(command.getOut(), line);
  }

  /** Prints a warning or progress to standard error. */
  public void note(String line) {
    write(command.getErr(), line);
  }

  private void write(PrintWriter stream, String line) {
    stream.println(Printable.line(SuggestedCommands.inContext(command, line)));
    stream.flush();
  }
}
