package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs PostgreSQL's programs in the server's container. They get passwords from a file that a
 * connection string names, never from arguments or the environment.
 *
 * @param folder the folder of the programs
 */
public record PostgresPrograms(Instance instance, Path folder) {
  /**
   * The variable of a UnitSet whose image has the programs in another folder than the official
   * image.
   */
  private static final String FOLDER_VARIABLE = "PG_BIN";

  /** The folder in the Alpine variants of the official image. */
  private static final Path ALPINE_FOLDER = Path.of("/usr/local/bin");

  private static final int REPORTED_LINES = 4;
  private static final Pattern STATEMENT_START =
      Pattern.compile("(?m)^\\s*Command was:([^'$;]{1,250})");
  private static final Duration LOCAL_TIMEOUT = Duration.ofSeconds(10);

  /** Returns the programs of the instance's major version. */
  public static PostgresPrograms of(Instance instance) {
    String configured = instance.settings().get(FOLDER_VARIABLE);
    if (configured != null) {
      return new PostgresPrograms(instance, Path.of(configured));
    }
    PostgresPrograms debian = of(instance, PostgresEngine.majorVersion(instance));
    // A link there may lead to the programs of another major version.
    return Files.notExists(debian.folder)
            && Files.isRegularFile(ALPINE_FOLDER.resolve("postgres"), LinkOption.NOFOLLOW_LINKS)
        ? new PostgresPrograms(instance, ALPINE_FOLDER)
        : debian;
  }

  /** Returns the programs of any major version, in the official image's folder. */
  public static PostgresPrograms of(Instance instance, int major) {
    return new PostgresPrograms(instance, Path.of("/usr/lib/postgresql/" + major + "/bin"));
  }

  /** Returns the command for a program, with messages in English. */
  public ProcessSpec spec(String program, List<String> arguments) {
    var command = new ArrayList<>(List.of(folder.resolve(program).toString()));
    command.addAll(arguments);
    var environment = new HashMap<>(Map.of("LC_MESSAGES", "C"));
    // Java uses this name for a user that isn't in /etc/passwd.
    if ("?".equals(System.getProperty("user.name"))) {
      environment.putAll(
          FileWork.get("the process's user id can't be given a name", this::nameOwnUser));
    }
    return new ProcessSpec(command, environment, instance.layout().run());
  }

  private Map<String, String> nameOwnUser() throws IOException {
    Map<String, Object> ids = Files.readAttributes(Path.of("/proc/self"), "unix:uid,gid");
    return nameUser(instance.layout().run(), ids.get("uid") + ":" + ids.get("gid"));
  }

  /**
   * Returns the environment in which a user, given as {@code UID:GID}, has a name. initdb and the
   * server in single-user mode require one. The official image has nss_wrapper for that.
   */
  public static synchronized Map<String, String> nameUser(Path folder, String ids)
      throws IOException {
    Path passwd = folder.resolve("passwd");
    if (!Files.exists(passwd)) {
      OwnerOnly.write(passwd, List.of("postgres:x:%s::%s:/bin/false".formatted(ids, folder)));
    }
    return Map.of(
        "LD_PRELOAD",
        "libnss_wrapper.so",
        "NSS_WRAPPER_PASSWD",
        passwd.toString(),
        "NSS_WRAPPER_GROUP",
        "/etc/group");
  }

  /**
   * Runs a program until it exits.
   *
   * @param input its standard input
   * @return its output
   * @throws PluginException of kind TRANSIENT, with its last lines, if it fails
   */
  public String run(
      ProcessRunner processes,
      String program,
      List<String> arguments,
      String input,
      Duration timeout) {
    ProcessRunner.Result result =
        processes.run(spec(program, arguments), input.getBytes(StandardCharsets.UTF_8), timeout);
    if (!result.succeeded()) {
      throw PluginException.retryable(
          "%s failed: %s".formatted(program, lastLines(result.output())), null);
    }
    return result.output();
  }

  /** Makes the running server read its configuration files again, without logging in. */
  public void reload(ProcessRunner processes) {
    String data = "--pgdata=" + PostgresLayout.of(instance).data();
    run(processes, "pg_ctl", List.of("reload", data), "", LOCAL_TIMEOUT);
  }

  /** Runs SQL as the superuser at the Unix socket, without a password. */
  public void runSql(ProcessRunner processes, String sql) {
    List<String> arguments =
        List.of(
            "--no-psqlrc",
            "--no-password",
            "--quiet",
            "--set=ON_ERROR_STOP=1",
            // Otherwise an error quotes its statement.
            "--set=VERBOSITY=terse",
            "--host=" + PostgresLayout.of(instance).sockets(),
            "--port=" + PostgresEngine.port(instance),
            "--username=" + instance.user(PostgresEngine.ADMIN),
            "--dbname=dbname=%s options=%s"
                .formatted(
                    PostgresLogin.MAINTENANCE,
                    Quoted.connection(PostgresSession.SUPERUSER_OPTIONS)));
    run(processes, "psql", arguments, sql + ";\n", LOCAL_TIMEOUT);
  }

  /**
   * Returns the end of a program's output on one line. Of pg_restore's failed statement it has only
   * the start, which names the object, because literals and bodies may contain secrets.
   */
  public static String lastLines(String output) {
    List<String> lines =
        output
            .lines()
            .map(String::strip)
            .takeWhile(line -> !line.startsWith("Command was:"))
            .filter(line -> !line.isEmpty() && !line.contains("STATEMENT:"))
            .toList();
    String errors =
        String.join("; ", lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size()));
    Matcher statement = STATEMENT_START.matcher(output);
    return statement.find()
        ? errors + "; the statement begins: " + statement.group(1).strip().replaceAll("\\s+", " ")
        : errors;
  }

  /** Returns the output of {@code pg_controldata} by label, such as "Database cluster state". */
  public Map<String, String> controlData(ProcessRunner processes, Path data) {
    var values = new LinkedHashMap<String, String>();
    run(processes, "pg_controldata", List.of(data.toString()), "", Duration.ofMinutes(1))
        .lines()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> values.put(parts[0], parts[1].strip()));
    return values;
  }
}
