package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a document. */
final class ElasticsearchSelfTestStatements {
  /** Every node gets shards, so the elected master holds data when the test stops it. */
  private static final String SETUP =
      """
      PUT /selftest?wait_for_active_shards=all
      {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}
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

  private ElasticsearchSelfTestStatements() {}

  static SelfTestProfile profile() {
    return SelfTestProfile.of(
        SETUP,
        new SelfTestProfile.Write("POST /selftest/_bulk\n{rows}", DOCUMENT, NO_ERRORS),
        READ);
  }
}
