package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSession;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.FaultFigures;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures what a client that indexes and searches notices of faults and changes. {@code
 * bench/elasticsearch/run} runs more rounds.
 */
@Tag("elasticsearch")
@Lengthy
class ElasticsearchFaultsIT {
  private static final int ATTEMPTS = 8;
  private static final int TIMEOUT_MILLIS = 2000;
  private static final Duration BACKOFF = Duration.ofMillis(100);

  private final Map<String, List<Duration>> gaps = new LinkedHashMap<>();

  /**
   * Indexes a document, and searches after every fifth. Each request is retried with a growing
   * pause.
   */
  private record RetryingClient(ElasticsearchClient client) implements Ledger, Ledger.Page {
    @Override
    public void prepare() {}

    @Override
    public Page open(int connectMillis, int answerMillis) {
      return this;
    }

    @Override
    public Answer write(long number) throws IOException {
      retry(() ->
          client.index(request ->
              request
                  .index(ElasticsearchLedger.INDEX)
                  .id(String.valueOf(number))
                  .document(Map.of("number", number))));
      if (number % 5 == 0) {
        retry(() ->
            client.search(
                request ->
                    request
                        .index(ElasticsearchLedger.INDEX)
                        .allowPartialSearchResults(false)
                        .size(1),
                Void.class));
      }
      return Answer.SAFE;
    }

    private static void retry(Callable<?> request) throws IOException {
      for (int attempt = 1; ; attempt++) {
        try {
          request.call();
          return;
        } catch (Exception e) {
          if (attempt == ATTEMPTS) {
            throw new IOException(e);
          }
          LockSupport.parkNanos(BACKOFF.multipliedBy(attempt).toNanos());
        }
      }
    }

    @Override
    public boolean has(long number) {
      throw new UnsupportedOperationException("ElasticsearchLedger reads.");
    }

    @Override
    public Set<Long> from(long first) {
      throw new UnsupportedOperationException("ElasticsearchLedger reads.");
    }

    @Override
    public void close() {}
  }

  @Test
  void noDocumentIsLostAndNoRequestFails() throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-faults")) {
      var set =
          new ElasticsearchSet(cluster, "search").apply(ElasticsearchSet.NEWEST, "cluster", 3);
      set.awaitSettled(3);
      set.send(
          "PUT /ledger?wait_for_active_shards=all {'settings': {'number_of_shards': 3, 'number_of_replicas': 1}}");
      try (var connection = new ElasticsearchSession(set.login(), TIMEOUT_MILLIS);
          var writer =
              NumberedWriter.start(new RetryingClient(connection.typed()), TIMEOUT_MILLIS)) {
        for (int round = 0; round < Integer.getInteger("upm.elasticsearch.rounds", 1); round++) {
          measure("killed master", set, writer, 3, () -> kill(set, set.master()));
          measure(
              "killed data node",
              set,
              writer,
              3,
              () -> kill(set, set.master().equals("search-1") ? "search-2" : "search-1"));
          measure(
              "rolling restart",
              set,
              writer,
              3,
              () -> new Tool(cluster.namespace).run("restart", "unitset/search").expect(0));
          measure("scale-out", set, writer, 4, () -> set.set("units", 4));
          measure("scale-in", set, writer, 3, () -> set.set("units", 3));
        }
        assertThat(writer.errors()).as("requests that failed %d times", ATTEMPTS).isEmpty();
      }
    }
  }

  private static void kill(ElasticsearchSet set, String unit) {
    long started = set.startTimes().get(unit);
    String pid =
        set.send("GET /_nodes/%s/process".formatted(unit)).findValue("process").path("id").asText();
    set.cluster().exec(unit, ElasticsearchSet.ENGINE, "sh", "-c", "kill -KILL " + pid);
    set.awaitPassing(
        unit + " has rejoined",
        () -> assertThat(set.startTimes().get(unit)).isGreaterThan(started));
  }

  private void measure(
      String event, ElasticsearchSet set, NumberedWriter writer, int units, Runnable cause)
      throws IOException {
    set.awaitMoreWrites(writer);
    writer.countFromNow();
    cause.run();
    set.awaitSettled(units);
    set.awaitPassing(
        "the shards have settled",
        () ->
            set.send(
                "GET /_cluster/health?wait_for_status=green&wait_for_no_relocating_shards=true"));
    set.awaitMoreWrites(writer);
    gaps.computeIfAbsent(event, _ -> new ArrayList<>()).add(writer.longestPause());
    NumberedWriter.awaitRows(
        set.cluster(), new ElasticsearchLedger(set.login()), writer.acknowledgedAfter(0));

    var table =
        new StringBuilder(
            "| event | rounds | no writes for: median | p95 |\n| --- | --- | --- | --- |\n");
    gaps.forEach((name, all) -> {
      List<Long> millis = all.stream().map(Duration::toMillis).toList();
      table.append(
          "| %s | %d | %s | %s |%n"
              .formatted(
                  name,
                  all.size(),
                  FaultFigures.seconds(millis, 0.5),
                  FaultFigures.seconds(millis, 0.95)));
    });
    table.append(
        "%n%d documents were acknowledged, and %d requests failed.%n"
            .formatted(writer.acknowledgedSoFar(), writer.errors().size()));
    Files.writeString(
        Path.of(System.getProperty("upm.elasticsearch.results", "target/elasticsearch-faults.md")),
        table);
  }
}
