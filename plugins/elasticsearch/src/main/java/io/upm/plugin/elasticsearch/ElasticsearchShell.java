package io.upm.plugin.elasticsearch;

import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;

/**
 * Describes a console for the REST API, because Elasticsearch has no shell of its own. It reads
 * requests as Kibana's console does, and sends them with {@code curl}.
 */
final class ElasticsearchShell {
  private static final String SCRIPT =
      """
      send() {
        path=${2:-/}
        verb=$(printf %s "$1" | tr '[:lower:]' '[:upper:]')
        shift $(($# > 1 ? 2 : 1))
        case $verb in
          HEAD) set -- --head "$@" ;;
          GET | PUT | POST | DELETE | PATCH) set -- --request "$verb" "$@" ;;
          *) echo "Write a request as METHOD /PATH [JSON], such as GET /_cat/indices." >&2; return 2 ;;
        esac
        if [ -s body ]; then set -- --data-binary @body "$@"; fi
        : >response
        status=$(curl --config curlrc --output response --write-out '%{http_code}' "$@" --url "$SERVER/${path#/}") || return
        cat response
        if [ -n "$(tail -c 1 response)" ]; then echo; fi
        case $status in
          2*) ;;
          *) echo "The request failed with HTTP status $status." >&2; return 1 ;;
        esac
      }
      begin() {
        method=$1 target=$2
        if [ -n "$3" ]; then printf '%s\\n' "$3"; fi >body
      }
      if [ $# -gt 0 ]; then
        send "$@"
      elif [ -t 0 ]; then
        echo "Write each request on one line, such as: PUT /notes/_doc/1 {\\"text\\": \\"hello\\"}"
        trap 'printf "\\n"' INT
        while printf '> ' && read -r first second rest; do
          case $first in
            '') continue ;;
            exit | quit) break ;;
          esac
          begin "$first" "$second" "$rest"
          case $target in
            *\\?*) send "$method" "$target&pretty" ;;
            *) send "$method" "$target?pretty" ;;
          esac
        done
        exit 0
      else
        method=
        while IFS= read -r line || [ -n "$line" ]; do
          case $line in
            '' | '#'*) ;;
            [A-Za-z]*)
              if [ -n "$method" ]; then send "$method" "$target" </dev/null || exit; fi
              printf '%s\\n' "$line" >line
              read -r first second rest <line
              begin "$first" "$second" "$rest"
              ;;
            *)
              if [ -z "$method" ]; then send "$line" || exit; fi
              printf '%s\\n' "$line" >>body
              ;;
          esac
        done
        if [ -n "$method" ]; then send "$method" "$target"; fi
      fi
      """;

  /** The connection stays in the Pod, so the certificate needn't be verified. */
  private static final String OPTIONS =
      """
      user = %s
      header = "Content-Type: application/json"
      noproxy = "*"
      insecure
      globoff
      silent
      show-error
      """;

  private ElasticsearchShell() {}

  static ClientShell of(ShellRequest request) {
    boolean tls = !ElasticsearchConfig.disablesTls(request.parameters());
    int port = ElasticsearchEngine.port(request.instance(), ElasticsearchEngine.HTTP);
    String login = request.login().user() + ":" + request.login().password().reveal();
    return ClientShell.of(
        SCRIPT,
        Map.of("SERVER", (tls ? "https" : "http") + "://127.0.0.1:" + port),
        Map.of("curlrc", OPTIONS.formatted(LoginFiles.quote(login))));
  }
}
