package io.upm.hub.engines.telemetry;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.ViewerLog;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.link.GatewayResponse;
import io.upm.operations.Fields;
import io.upm.operations.plan.Redaction;
import io.upm.operations.status.LogLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The log of a unit's engine and agent. */
public record LogRoutes(RequestedSet.Finder sets) {
  private static final int DEFAULT_LINES = 500;
  private static final int MAX_LINES = 5000;
  private static final int MAX_BYTES = 4 << 20;
  private static final Duration MAX_FOLLOW = Duration.ofHours(1);

  private static final Redaction REDACTION = new Redaction(List.of());

  private record FollowedLog(
      RequestedSet set,
      boolean hasLiterals,
      GatewayResponse log,
      Function<String, Stream<LineItem>> parser)
      implements ApiReply.Streamed {
    @Override
    public void writeTo(OutputStream output) throws IOException {
      copy(log, parser, output);
    }

    @Override
    public boolean isStillAllowed() {
      return set.may(HubPermission.VIEW) && (!hasLiterals || set.maySeeData());
    }
  }

  private record LineItem(String time, String source, String text) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(ClusterRoutes.UNIT_SET + "/units/{unit}/logs", this::logs);
  }

  private ApiReply logs(ApiCall call) {
    boolean follow = call.flag("follow");
    Optional<Instant> since = call.query("since").map(LogRoutes::time);
    Predicate<LogLine> source =
        LogLine.filter(call.query("source").orElse(LogLine.ALL).toLowerCase(Locale.ROOT));
    int lines = call.integer("tail", 1, MAX_LINES).orElse(DEFAULT_LINES);
    RequestedSet set = sets.of(call);
    if (!set.hasUnit(call.path("unit"))) {
      throw ApiProblem.notFound("Unit", call.path("unit"));
    }
    String path =
        "%s/log?timestamps=true&container=%s&tailLines=%d&previous=%s%s%s"
            .formatted(
                ResourcePath.of(Pod.class).object(set.project(), call.path("unit")),
                URLEncoder.encode(set.spec().type(), StandardCharsets.UTF_8),
                lines,
                call.flag("previous"),
                since.map(time -> "&sinceTime=" + time.truncatedTo(ChronoUnit.SECONDS)).orElse(""),
                follow ? "&follow=true" : "&limitBytes=" + MAX_BYTES);
    boolean hasLiterals = set.maySeeData();
    Function<LogLine, String> visibleText = hasLiterals ? LogLine::text : ViewerLog::mask;
    Function<String, Stream<LineItem>> parser =
        line -> parse(line, since.orElse(Instant.MIN), source, visibleText).stream();
    GatewayResponse log = open(set.cluster(), path);
    return follow
        ? ApiReply.streamed("application/x-ndjson", new FollowedLog(set, hasLiterals, log, parser))
        : ApiReply.items(set.cluster().text(log).lines().flatMap(parser).toList());
  }

  /**
   * The API server calls it a bad request if the container has not started, or was never restarted.
   */
  private static GatewayResponse open(UserCluster cluster, String path) {
    try {
      return cluster.open(path);
    } catch (ApiProblem problem) {
      throw problem.reason() == ApiProblem.Reason.INVALID
          ? ApiProblem.conflict("There is no such log: " + problem.detail())
          : problem;
    }
  }

  private static void copy(
      GatewayResponse log, Function<String, Stream<LineItem>> parser, OutputStream output)
      throws IOException {
    CompletableFuture.delayedExecutor(MAX_FOLLOW.toSeconds(), TimeUnit.SECONDS).execute(log::close);
    try (log;
        var lines = new BufferedReader(new InputStreamReader(log.body(), StandardCharsets.UTF_8))) {
      output.flush();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        for (LineItem item : parser.apply(line).toList()) {
          output.write(HubJson.MAPPER.writeValueAsBytes(item));
          output.write('\n');
        }
        output.flush();
      }
    }
  }

  /** Kubernetes selects by whole seconds, so the exact time is compared here. */
  private static Optional<LineItem> parse(
      String line,
      Instant since,
      Predicate<LogLine> source,
      Function<LogLine, String> visibleText) {
    String[] parts = line.split(" ", 2);
    Instant time = Fields.time(parts[0]);
    if (time == null || !time.isAfter(since)) {
      return Optional.empty();
    }
    return Optional.of(LogLine.of(parts.length == 2 ? parts[1] : ""))
        .filter(source)
        .map(parsed ->
            new LineItem(parts[0], parsed.source(), REDACTION.logLine(visibleText.apply(parsed))));
  }

  private static Instant time(String text) {
    return Optional.ofNullable(Fields.time(text))
        .filter(
            time -> time.isAfter(Instant.EPOCH) && time.getEpochSecond() < Integer.MAX_VALUE * 100L)
        .orElseThrow(
            () -> ApiProblem.notAllowed("since", text, "a time such as 2026-11-22T14:03:59Z"));
  }
}
