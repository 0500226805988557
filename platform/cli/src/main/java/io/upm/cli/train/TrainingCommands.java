package io.upm.cli.train;

import io.upm.cli.UpmCli;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import okhttp3.OkHttpClient;

/** The commands whose classes get into the AOT cache. Other commands share most of those. */
public final class TrainingCommands {
  private static final List<String> COMMANDS =
      List.of(
          "--help",
          "--version",
          "create --help",
          "get",
          "-n default get sets -o json",
          "--context training pause orders --yes",
          "status orders",
          "__complete st",
          "__complete -n default connect o");

  private TrainingCommands() {}

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    for (String command : COMMANDS) {
      if (UpmCli.run(command.split(" ", -1)) != ExitCodes.OK) {
        System.exit(ExitCodes.FAILURE);
      }
    }
    loadHttp2();
    System.exit(ExitCodes.OK);
  }

  /** A real API server speaks HTTP/2, and the fake one can't. */
  private static void loadHttp2() throws IOException, ClassNotFoundException {
    try (var library = LibraryJar.of(OkHttpClient.class)) {
      for (ZipEntry entry : library.classes()) {
        if (entry.getName().contains("/http2/")) {
          Class.forName(entry.getName().replace(".class", "").replace('/', '.'));
        }
      }
    }
  }
}
