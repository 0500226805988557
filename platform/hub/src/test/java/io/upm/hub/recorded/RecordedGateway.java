package io.upm.hub.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.HubJson;
import io.upm.link.ClusterGateway;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Answers from files what needs a kubelet, an agent or the runtime: logs, metrics and plans.
 * Everything else goes to the real gateway.
 */
final class RecordedGateway implements ClusterGateway {
  private static final Pattern LOG =
      Pattern.compile("/api/v1/namespaces/([^/]+)/pods/([^/]+)/log(?:\\?(.*))?");
  private static final Pattern COUNTER = Pattern.compile("(?m)^(\\w+_total(?:\\{.*})?) (\\S+)$");

  /** About how long the recorded units had been running. */
  private static final Duration UPTIME = Duration.ofMinutes(5);

  private final RecordedCluster cluster;
  private final ClusterGateway real;
  private final RecordedPlans plans;
  private final RecordedFiles files = new RecordedFiles();
  private final Instant started = Instant.now();

  RecordedGateway(ClusterGateway real, RecordedCluster cluster) {
    this.cluster = cluster;
    this.real = real;
    this.plans = new RecordedPlans(cluster.server());
  }

  @Override
  public GatewayResponse send(GatewayRequest request) throws IOException {
    cluster.announce(request);
    Matcher log = LOG.matcher(request.path());
    return switch (request.kind()) {
      case PLAN ->
          request.body().contains(RecordedCluster.UNPLANNABLE)
              ? GatewayResponse.of(500, "The plan needs more memory than the runtime has.")
              : GatewayResponse.of(200, answer(RecordedFiles.parseJson(request.body())).toString());
      case METRICS -> metrics(request.path());
      default -> log.matches() ? log(request, log) : real.send(request);
    };
  }

  /** Counters keep growing at their recorded average rate. */
  private GatewayResponse metrics(String pod) {
    double growth =
        1 + Duration.between(started, Instant.now()).toMillis() / (double) UPTIME.toMillis();
    return RecordedFiles.read(pod + ".metrics")
        .map(text -> text + RecordedFiles.read("derived/container.metrics").orElseThrow())
        .map(text ->
            COUNTER
                .matcher(text)
                .replaceAll(sample -> "$1 " + Double.parseDouble(sample.group(2)) * growth))
        .map(text -> GatewayResponse.of(200, text))
        .orElseGet(() -> failure(503, "error trying to reach service: connection refused"));
  }

  private GatewayResponse log(GatewayRequest request, Matcher path) throws IOException {
    // The API server checks the user's rights and the Pod before it looks for the kubelet.
    try (GatewayResponse checked = real.send(request)) {
      if (Set.of(204, 401, 403, 404, 422).contains(checked.status())) {
        return GatewayResponse.of(checked.status(), checked.text());
      }
    }
    String unit = path.group(2);
    Map<String, String> query = parseQuery(path.group(3) == null ? "" : path.group(3));
    List<String> lines = files.log(path.group(1), unit);
    if (lines.isEmpty()) {
      return failure(400, "container in pod \"%s\" is waiting to start".formatted(unit));
    }
    if ("true".equals(query.get("previous"))) {
      return failure(400, "previous terminated container in pod \"%s\" not found".formatted(unit));
    }
    Instant since = Instant.parse(query.getOrDefault("sinceTime", Instant.EPOCH.toString()));
    String text =
        lines.stream()
            .skip(
                Math.max(0, lines.size() - Long.parseLong(query.getOrDefault("tailLines", "5000"))))
            .filter(line -> !Instant.parse(line.substring(0, line.indexOf(' '))).isBefore(since))
            .map(line -> line + "\n")
            .collect(Collectors.joining());
    return "true".equals(query.get("follow"))
        ? new GatewayResponse(200, new FollowedLog(text))
        : GatewayResponse.of(200, text);
  }

  private static Map<String, String> parseQuery(String query) {
    var values = new HashMap<String, String>();
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      values.put(parts[0], URLDecoder.decode(parts[parts.length - 1], StandardCharsets.UTF_8));
    }
    return values;
  }

  private static GatewayResponse failure(int status, String message) {
    return GatewayResponse.of(
        status,
        HubJson.object()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("code", status)
            .put("message", message)
            .toString());
  }

  /** The recorded lines, and then a new line each second until it is closed. */
  private static final class FollowedLog extends InputStream {
    private final CountDownLatch closed = new CountDownLatch(1);
    private ByteArrayInputStream unread;
    private int added;

    FollowedLog(String text) {
      unread = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int read() throws IOException {
      var one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      try {
        if (unread.available() == 0 && !closed.await(1, TimeUnit.SECONDS)) {
          String line = "%s followed line %d\n".formatted(Instant.now(), ++added);
          unread = new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      return unread.read(buffer, offset, length);
    }

    @Override
    public void close() {
      closed.countDown();
    }
  }

  /** The activity is made up: an idle transaction blocks an update. */
  private JsonNode answer(JsonNode request) {
    if (!request.has("activity")) {
      return plans.of(request);
    }
    String update =
        "UPDATE item SET name = "
            + (request.at("/activity/subject").asText().equals("tablesWithLiterals")
                ? "'<b>tea'"
                : "?");
    var sessions =
        new ActivityTable(
            "Sessions",
            List.of("ID", "User", "State", "Seconds", "Statement"),
            List.of(
                new ActivityTable.Row(
                    List.of("82", "shop", "active", "41", update),
                    List.of("77"),
                    "82@1",
                    EngineActivity.SESSION_ACTIONS),
                new ActivityTable.Row(
                    List.of("77", "shop", "idle in transaction", "360", update),
                    List.of(),
                    "77@1",
                    List.of(EngineActivity.TERMINATE))),
            "");
    return HubJson.MAPPER.valueToTree(
        Map.of("tables", List.of(sessions), "parameters", Map.of("archive_timeout", "1min")));
  }
}
