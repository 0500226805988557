package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.LoggingSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Parse failures and slow logs reach the Pod's log without documents and queries. */
@Tag("side-by-side")
@Tag("elasticsearch")
class ElasticsearchPrivateLogsIT {
  @Test
  void hidesDocumentsAndQueries() {
    try (var set = new LoggingSet("elasticsearch")) {
      set.send(
          """
          PUT /_cluster/settings {"persistent": {"logger.org.elasticsearch.action.bulk.TransportShardBulkAction": "TRACE"}}
          PUT /orders {"settings": {"indexing.slowlog.threshold.index.warn": "0ms", "search.slowlog.threshold.query.warn": "0ms"}, "mappings": {"properties": {"age": {"type": "long"}}}}
          PUT /orders/_doc/MARK-id?refresh=true {"name": "MARK-document"}
          POST /orders/_search {"query": {"match": {"name": "MARK-query"}}}
          PUT /orders/_doc/MARK-failed-id {"age": "MARK-value"}
          """);

      assertThat(set.awaitPodLog("failed to parse field [age] of type [long]"))
          .doesNotContain("MARK")
          .contains("For input string: <redacted>", "\tat ");
      assertThat(set.fullLog("engine")).contains("MARK-value", "MARK-document", "MARK-query");
    }
  }
}
