package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a document. */
final class ElasticsearchSelfTestStatements {
  /**
   * Every node gets shards, so the elected master holds data when the test stops it. The health
   * request fails unless every replica is active, which {@code wait_for_active_shards} would not.
   */
  private static final String SETUP =
      """
      PUT /selftest
      {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}
      GET /_cluster/health?wait_for_status=green&timeout=60s
      """;

  private static final String DOCUMENT =
      """
      {"index": {}}
      {"value": "{row}"}
      """;

  /** A bulk request returns status 200 even if its items fail. */
  private static final String NO_ERRORS = "\"errors\":false";

  private static final String READ =
      """
      POST /selftest/_refresh
      GET /selftest/_search?size=10000&allow_partial_search_results=false&filter_path=hits.hits._source
      """;

  /** The topology's source moves to any ready node before a new master is elected. */
  private static final String ELECTED_MASTER = "GET /_cat/master?h=node";

  private ElasticsearchSelfTestStatements() {}

  static SelfTestProfile profile() {
    var write = new SelfTestProfile.Write("POST /selftest/_bulk\n{rows}", DOCUMENT, NO_ERRORS);
    return SelfTestProfile.of(SETUP, write, READ).withLeader(ELECTED_MASTER);
  }
}
