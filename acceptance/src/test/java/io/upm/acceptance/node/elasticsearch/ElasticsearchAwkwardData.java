package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.upm.acceptance.node.support.ElasticsearchSession;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Has the field types and kinds of objects that the minimal distributions of Elasticsearch and
 * OpenSearch share.
 */
final class ElasticsearchAwkwardData {
  private static final List<String> CONTENT =
      List.of(
          "PUT /_ingest/pipeline/awkward {'description': 'größe 👍', 'processors': []}",
          "PUT /_component_template/awkward {'template': {'settings': {'auto_expand_replicas': '0-1'}}}",
          "PUT /_index_template/awkward {'index_patterns': ['awkward-*'], 'composed_of': ['awkward']}",
          "PUT /_index_template/awkward-stream {'index_patterns': ['awkward-stream'], 'priority': 9, 'composed_of': ['awkward'], 'data_stream': {}}",
"""
PUT /awkward-types {
  'settings': {'number_of_shards': 2, 'analysis': {'analyzer': {'own': {'tokenizer': 'standard', 'filter': ['stop']}}}},
  'aliases': {'awkward-true': {'filter': {'term': {'flag': true}}, 'routing': 'r'}},
  'mappings': {'dynamic': 'strict', '_meta': {'note': '数据'}, 'properties': {
    'long': {'type': 'long'}, 'byte': {'type': 'byte'}, 'double': {'type': 'double'}, 'half': {'type': 'half_float'},
    'flag': {'type': 'boolean'}, 'nanos': {'type': 'date_nanos'}, 'ip': {'type': 'ip'}, 'bytes': {'type': 'binary'},
    'point': {'type': 'geo_point'}, 'range': {'type': 'long_range'}, 'hint': {'type': 'completion'},
    'text': {'type': 'text', 'analyzer': 'own', 'fields': {'raw': {'type': 'keyword'}}},
    'parts': {'type': 'nested', 'properties': {'name': {'type': 'keyword'}}}}}}
""",
"""
PUT /awkward-types/_doc/extreme?routing=r&version=9000000000000000000&version_type=external {
  'long': [-9223372036854775808, 9223372036854775807], 'byte': -128, 'double': [4.9e-324, -0.0, 1.7976931348623157e308], 'half': 65504,
  'flag': true, 'nanos': '2262-04-11T23:47:16.854775807Z', 'ip': '2001:db8::1', 'bytes': 'AP8=', 'point': [-180, 90],
  'range': {'gte': -1}, 'hint': 'größe', 'text': 'the 👍', 'parts': [{'name': ''}, {'name': null}]}
""",
          "PUT /awkward-types/_doc/deleted {}",
          "DELETE /awkward-types/_doc/deleted",
          "PUT /awkward-types/_mapping {'properties': {'later': {'type': 'alias', 'path': 'long'}}}",
          "POST /awkward-stream/_doc {'@timestamp': 0}",
          "POST /awkward-stream/_rollover",
          "PUT /awkward-hidden {'settings': {'hidden': true}}",
          "PUT /awkward-hidden/_doc/1 {'kept': 1}",
          "PUT /awkward-hidden/_block/write");

  private static final List<String> FINGERPRINT =
      List.of(
          "GET /_ingest/pipeline/awkward",
          "GET /_component_template/awkward",
          "GET /_index_template/awkward",
          "GET /awkward-types?filter_path=*.aliases,*.mappings,**.analysis,**.number_of_shards",
          "GET /awkward-hidden?filter_path=**.hidden,**.blocks",
          "GET /awkward-hidden/_source/1",
          // Elasticsearch's minimal distribution has data streams, but not their own API.
          "GET /_resolve/index/awkward-stream?filter_path=data_streams",
          "GET /awkward-stream/_search?filter_path=hits.hits",
          "POST /awkward-types/_search?filter_path=hits.hits {'version': true, 'docvalue_fields': ['later', 'double', 'half', 'nanos', 'ip', 'text.raw']}");

  private ElasticsearchAwkwardData() {}

  static void create(ElasticsearchSession.Login login) {
    CONTENT.forEach(login::send);
  }

  static List<String> fingerprint(ElasticsearchSession.Login login) {
    login.send("POST /awkward-*/_refresh");
    var sorted = new ObjectMapper().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);
    var lines = new ArrayList<String>();
    try {
      for (String request : FINGERPRINT) {
        lines.add(sorted.writeValueAsString(login.send(request)));
      }
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
    assertThat(lines).doesNotContain("{}");
    return lines;
  }
}
