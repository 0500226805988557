package io.upm.acceptance.node.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;

/** Writes numbers as documents of an index that has a copy on each of up to three nodes. */
public record ElasticsearchLedger(ElasticsearchSession.Login login, String index)
    implements Ledger {
  public static final String INDEX = "ledger";

  public ElasticsearchLedger(ElasticsearchSession.Login login) {
    this(login, INDEX);
  }

  @Override
  public void prepare() throws IOException {
    try (var connection = new ElasticsearchSession(login, 60_000)) {
      if (connection.send("GET /%s?ignore_unavailable=true".formatted(index)).isEmpty()) {
        connection.send("PUT /%s {'settings': {'auto_expand_replicas': '0-2'}}".formatted(index));
        connection.send("GET /_cluster/health/%s?wait_for_status=green".formatted(index));
      }
    }
  }

  @Override
  public Page open(int connectMillis, int answerMillis) {
    return new DocumentPage(new ElasticsearchSession(login, answerMillis), index);
  }

  private record DocumentPage(ElasticsearchSession connection, String index) implements Page {
    @Override
    public Answer write(long number) throws IOException {
      connection.send("PUT /%s/_doc/%d {'number': %d}".formatted(index, number, number));
      return Answer.SAFE;
    }

    @Override
    public boolean has(long number) throws IOException {
      return from(number).contains(number);
    }

    /** Reads the copy on the node itself, if it has one. */
    @Override
    public Set<Long> from(long first) throws IOException {
      connection.send("POST /%s/_refresh?ignore_unavailable=true".formatted(index));
      var numbers = new TreeSet<Long>();
      for (long after = first - 1; ; after = numbers.last()) {
        JsonNode hits =
            connection
                .send(
                    ("POST /%s/_search?preference=_local&ignore_unavailable=true&allow_partial_search_results=false&filter_path=hits.hits.sort"
                            + " {'size': 5000, 'stored_fields': '_none_', 'sort': {'number': {'unmapped_type': 'long'}}, 'search_after': [%d]}")
                        .formatted(index, after))
                .at("/hits/hits");
        if (hits.isEmpty()) {
          return numbers;
        }
        hits.forEach(hit -> numbers.add(hit.at("/sort/0").asLong()));
      }
    }

    @Override
    public void close() {
      connection.close();
    }
  }
}
