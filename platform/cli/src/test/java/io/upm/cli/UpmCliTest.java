package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class UpmCliTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "status            | Missing required parameter: 'NAME'",
        "status x --wait 7 | '7' is not a valid duration: a number has no unit; use one such as 90s",
        "status x --wait 1month | months and years vary in length",
        "status x -o xml   | expected one of [TEXT, WIDE, JSON, YAML]",
        "stauts x          | Did you mean: upm start or upm status",
        "restart           | Missing required parameter: 'NAME'",
        "stop x --wait=no  | 'no' is not a boolean",
        "logs x --of A/b   | --of: 'A/b' is not engine, agent, all or the name of a log file",
        "fence x --wait=false --kubeconfig /nowhere | --kubeconfig: file /nowhere doesn't exist",
        "unfence x --wait=false --timeout 1m --kubeconfig /nowhere | --kubeconfig: file /nowhere doesn't exist",
        "logs x -f -p      | --follow and --previous can't be used together",
        "logs x --tail -1  | --tail: must be 0 or more, but is -1",
        "get -w -o json    | --watch works only with the output formats text, wide and name",
        "scale x --units 0 | upm stop x --hibernate",
        "restore x --until= | --until: the value is empty",
        "restore x --units 0 | --units: must be 1 or more",
        "upgrade x --version 2 --kubeconfig /nowhere | --kubeconfig: file /nowhere doesn't exist",
        "set x --version=2 | Unknown option: '--version=2'",
        "set x             | nothing to change",
        "upgrade x --to 2 --dry-run | --dry-run needs -A, -l or --type",
        "backup x --dry-run | --dry-run needs -A, -l or --type",
        "upgrade x -A --to 2 | give either the name",
        "set x -A a=1      | give either the name",
        "upgrade -A --to 2 --offline | --offline works only for one set",
        "upgrade -A        | a selector needs --to",
        "upgrade -A --to 2 --waves 1,5 | the last entry must be 100%",
        "restart -A --wait=false | can't be used with --wait=false",
        "restart -A --parallel 0 | --parallel: must be 1 or more",
        "restart -A --unless-restarted-since today | is not a past time",
        "set x --memory 4  | '4' is not a valid size: without a unit it is a number of bytes; write 4Gi",
        "connect x --uri -c y | --uri and --port open no shell",
        "create toy X --plugins /nowhere | lower-case letters, digits and dashes",
        "hub open --port 70000 | --port: must be from 0 to 65535, but is 70000",
        "hub open --port 1 --address h | --port and --address can't be used together",
        "hub login h --token abc | pipe the token into --token-stdin",
        "hub login h --password-stdin | --user: the name of the account is missing",
        "hub login h       | there is no terminal to ask for the credentials",
        "cluster join h --token=abc | pipe the token into --token-stdin",
        "cluster join http://h --token-stdin | would send the token unencrypted",
        "cluster join h --label a=b | work only with --name",
        "ticket show twelve | 'twelve' is not the number of a ticket",
        "ticket reject 1   | Missing required option: '--comment=TEXT'",
        "completion fish   | expected one of [BASH, ZSH]",
        "pause x --kubeconfig /nowhere | --kubeconfig: file /nowhere doesn't exist or is not readable",
      })
  void wrongUseIsReportedInOneMessage(String arguments, String expected) {
    int code = execute(arguments.split(" "));

    assertThat(code).isEqualTo(2);
    assertThat(err.toString()).contains(expected).doesNotContain("\tat ");
  }

  @Test
  void anEmptyNameIsReportedInOneMessage() {
    assertThat(execute("delete", "", "--yes")).isEqualTo(2);
    assertThat(err.toString()).startsWith("upm: NAME must not be empty");
    assertThat(execute("backup", "")).isEqualTo(2);
    assertThat(err.toString()).contains("upm: SET must not be empty");
  }

  @Test
  void anUnreachableClusterIsReportedInOneMessage() {
    System.setProperty("kubernetes.auth.tryKubeConfig", "false");
    System.setProperty("kubernetes.master", "http://127.0.0.1:1");
    try {
      assertThat(execute("status", "x")).isEqualTo(4);
      assertThat(err.toString()).startsWith("upm: the cluster is unreachable (");
    } finally {
      System.clearProperty("kubernetes.auth.tryKubeConfig");
      System.clearProperty("kubernetes.master");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"items\": [", "<html>Log in</html>", "<p>a: b: c</p>"})
  void anUnreadableAnswerIsNotAnUnreachableCluster(String answer, @TempDir Path folder)
      throws IOException {
    assertThat(executeAgainst(exchange -> reply(exchange, 200, answer), folder, "status", "x"))
        .isEqualTo(4);
    assertThat(err.toString()).startsWith("upm: the cluster answered, but").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "spec.refreshSchedule: wrong; spec.timeZone: odd, 2, --refresh-schedule: wrong; --time-zone: odd",
    "spec.until: wrong, 4, the spec was refused: spec.until: wrong"
  })
  void theWebhooksRefusalNamesTheOptions(
      String problems, int exitCode, String message, @TempDir Path folder) throws IOException {
    String clone =
        """
        {"apiVersion": "platform.upm.syntropycloud.io/v1alpha1", "kind": "Clone",
         "metadata": {"name": "dev", "namespace": "shop", "uid": "a"}, "spec": {"unitSet": "orders"}}
        """;
    String refusal =
        """
        {"apiVersion": "v1", "kind": "Status", "code": 422,
         "message": "admission webhook \\"validate.upm\\" denied the request: %s"}
        """
            .formatted(problems);
    HttpHandler cluster =
        exchange -> {
          boolean reads = exchange.getRequestMethod().equals("GET");
          reply(exchange, reads ? 200 : 422, reads ? clone : refusal);
        };

    assertThat(
            executeAgainst(
                cluster,
                folder,
                "clone",
                "dev",
                "-n",
                "shop",
                "--refresh-schedule=x",
                "--time-zone=y"))
        .isEqualTo(exitCode);
    assertThat(err.toString().lines()).containsExactly("upm: " + message);
  }

  private int executeAgainst(HttpHandler cluster, Path folder, String... arguments)
      throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", cluster);
    Path file = Kubeconfigs.unreachable(folder);
    Files.writeString(
        file, Files.readString(file).replace(":1\"", ":" + server.getAddress().getPort() + "\""));
    server.start();
    try {
      return execute(
          Stream.concat(Stream.of(arguments), Stream.of("--kubeconfig", file.toString()))
              .toArray(String[]::new));
    } finally {
      server.stop(0);
    }
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void aContextThatIsNotThereLeadsToNoOtherCluster(@TempDir Path folder) throws IOException {
    Path file = Kubeconfigs.unreachable(folder);

    assertThat(execute("get", "--kubeconfig", file.toString(), "--context", "two")).isEqualTo(2);
    assertThat(err.toString())
        .contains("--context: the kubeconfig has no context \"two\". Available contexts: one");
    assertThat(execute("get", "--kubeconfig", file.toString(), "--context", "one")).isEqualTo(4);
  }

  @Test
  void requestsImpersonateTheUserThatTheKubeconfigNames(@TempDir Path folder) throws IOException {
    var requests = new CopyOnWriteArrayList<Headers>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestHeaders());
          exchange.sendResponseHeaders(403, -1);
          exchange.close();
        });
    server.start();
    Path file =
        Files.writeString(
            folder.resolve("config"),
            """
            apiVersion: v1
            kind: Config
            current-context: one
            contexts: [{name: one, context: {cluster: c, user: limited}}]
            clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
            users:
            - {name: other, user: {as: nobody}}
            - {name: limited, user: {as: viewer, as-groups: [dba, staff]}}
            """
                .formatted(server.getAddress().getPort()));
    try {
      assertThat(execute("get", "--kubeconfig", file.toString())).isNotZero();
    } finally {
      server.stop(0);
    }

    assertThat(requests)
        .isNotEmpty()
        .allSatisfy(headers -> {
          assertThat(headers.get("Impersonate-User")).containsExactly("viewer");
          assertThat(headers.get("Impersonate-Group")).containsExactly("dba", "staff");
        });
  }

  @Test
  void wrongUseOfPlanIsNotTakenForChanges() {
    assertThat(execute("plan")).isEqualTo(1);
    assertThat(err.toString()).contains("Missing required option: '--filename=FILE'");
  }

  @Test
  void aSyntaxErrorInAManifestNeedsNoCluster(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("a.yaml"), "metadata:\n\tname: a\n");

    Path config = Kubeconfigs.unreachable(folder);

    assertThat(execute("plan", "-f", file.toString(), "--kubeconfig", config.toString()))
        .isEqualTo(1);
    assertThat(err.toString())
        .startsWith("upm: %s, line 2, column 1: ".formatted(file))
        .hasLineCount(1);
  }

  @Test
  void everyCommandHasAnExampleAndDocumentsItsExitCodes() {
    UpmCli.commandLine()
        .getSubcommands()
        .forEach((name, command) -> {
          if (!name.equals("help")) {
            String help = command.getUsageMessage();
            String own = command.getCommandName();
            assertThat(help).as(name).contains("Example:").contains("upm " + own);
            assertThat(help).as(name).contains("Exit codes:").contains("  0   ");
          }
        });
  }

  @Test
  void saysItsVersionWithoutACluster() {
    assertThat(execute("version", "--client")).isZero();
    assertThat(execute("--version")).isZero();
    assertThat(out.toString().lines()).hasSize(2).allMatch(line -> line.startsWith("upm "));
  }

  @Test
  void oneCompletionScriptServesBothShells() {
    assertThat(ToolRun.of("completion", "zsh").expect(0).out())
        .contains("compdef _upm", "complete -o default")
        .isEqualTo(ToolRun.of("generate-completion").expect(0).out());
  }

  @Test
  void exitCodesAreDocumented() {
    assertThat(execute("status", "--help")).isZero();
    assertThat(out.toString()).contains("3   the UnitSet or topology was not found");
  }

  private int execute(String... arguments) {
    CommandLine command = UpmCli.commandLine();
    command.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return command.execute(arguments);
  }
}
