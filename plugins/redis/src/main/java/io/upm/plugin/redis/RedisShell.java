package io.upm.plugin.redis;

import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;
import java.util.Set;

/**
 * Describes {@code redis-cli}. It can't read a password from a file, so it asks for it: at the
 * terminal, or as the first line of its input.
 */
final class RedisShell {
  /** These read raw input, of which the password's line buffer would swallow the beginning. */
  private static final Set<String> RAW_INPUT_OPTIONS = Set.of("-x", "-X", "--pipe");

  private static final String CLIENT =
      """
      client() { %s %s --user "$REDIS_USER" -n "$REDIS_DATABASE" --askpass "$@"; }
      """;

  /**
   * The client exits with 0 whatever the replies to piped commands are. In its formatted output,
   * values are quoted, so an error can be recognized.
   */
  private static final String WITHOUT_TERMINAL =
      """
      mkfifo input
      exec 3<&0
      cat password - <&3 >input 2>/dev/null &
      trap 'kill $! 2>/dev/null' EXIT
      if [ $# -gt 0 ]; then
        client -e "$@" <input
        exit
      fi
      client --no-raw <input 2>&1 | {
        status=0
        while IFS= read -r line; do
          case $line in
            '(error) '* | 'Could not connect'* | 'AUTH failed'* | 'SELECT '*' failed'* | 'Invalid argument'* | 'Error: '*)
              printf '%s\\n' "$line" >&2
              status=1
              ;;
            *) printf '%s\\n' "$line" ;;
          esac
        done
        exit $status
      }
      """;

  private RedisShell() {}

  static ClientShell of(ShellRequest request) {
    if (request.arguments().stream().anyMatch(RAW_INPUT_OPTIONS::contains)) {
      throw PluginException.user(
          "redis-cli reads its password from its input here, so -x, -X and --pipe don't work."
              + " Pipe the commands as lines, or run your own client with --port");
    }
    ShellRequest.Login login = request.login();
    if (!login.database().matches("\\d{0,9}")) {
      throw PluginException.user(
          "the database must be a number, such as 0, but is \"%s\"".formatted(login.database()));
    }
    Instance instance = request.instance();
    var variables =
        Map.of(
            "REDIS_USER", login.user(),
            "REDIS_DATABASE", login.database().isEmpty() ? "0" : login.database(),
            "REDIS_SOCKET", RedisDataLayout.of(instance).socket().toString());
    String client =
        CLIENT.formatted(RedisEdition.program(instance, "cli"), connectionOptions(request));
    return request.terminal()
        ? new ClientShell(client + "client -e \"$@\"", variables, Map.of(), "password: ")
        : ClientShell.of(
            client + WITHOUT_TERMINAL,
            variables,
            Map.of("password", login.password().reveal() + "\n"));
  }

  /** A cluster's redirections need TCP. They name the TLS ports only if the bus uses TLS. */
  private static String connectionOptions(ShellRequest request) {
    Instance instance = request.instance();
    if (!RedisEngine.isCluster(instance.mode())) {
      return "-s \"$REDIS_SOCKET\"";
    }
    return request.isEnabled("require_tls") || request.isEnabled(PeerTls.PARAMETER)
        ? "-c --tls --cacert \"%s/ca.crt\" -p %d"
            .formatted(instance.layout().volumeOrData("certificate"), RedisEngine.tlsPort(instance))
        : "-c -p " + RedisEngine.port(instance);
  }
}
