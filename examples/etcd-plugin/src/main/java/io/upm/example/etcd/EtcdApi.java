package io.upm.example.etcd;

import module java.base;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** A client for one etcd server. It uses the JSON gateway on the client port. */
record EtcdApi(String host, int port) {
  private static final int TIMEOUT_MILLIS = 1500;

  /**
   * Jackson's default buffer pool is disabled: it uses thread locals, which would keep an unloaded
   * plugin in memory.
   */
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder().recyclerPool(JsonRecyclerPools.nonRecyclingPool()).build());

  /** The status that a server reports. Ids are decimal strings, and "0" means none. */
  record State(String cluster, String id, String leader, boolean learner, long applied) {
    boolean isLeader() {
      return id.equals(leader);
    }
  }

  /** An entry of the member list. Its name is empty until the member has started once. */
  record Member(String id, String name, String peerUrl, boolean learner) {}

  /** The id of a cluster and its member list. */
  record Members(String cluster, List<Member> all) {
    Optional<Member> at(String peerUrl) {
      return all.stream().filter(member -> member.peerUrl().equals(peerUrl)).findFirst();
    }
  }

  State state() throws IOException {
    JsonNode answer = post("/v3/maintenance/status", Map.of());
    return new State(
        answer.at("/header/cluster_id").asText(),
        answer.at("/header/member_id").asText(),
        answer.path("leader").asText("0"),
        answer.path("isLearner").asBoolean(),
        answer.path("raftAppliedIndex").asLong());
  }

  /** Reads the member list with a linearizable request, which fails without a quorum. */
  Members members() throws IOException {
    JsonNode answer = post("/v3/cluster/member/list", Map.of("linearizable", true));
    return new Members(
        answer.at("/header/cluster_id").asText(),
        StreamSupport.stream(answer.path("members").spliterator(), false)
            .map(member ->
                new Member(
                    member.path("ID").asText(),
                    member.path("name").asText(),
                    member.at("/peerURLs/0").asText(),
                    member.path("isLearner").asBoolean()))
            .toList());
  }

  /** A zero byte, in base64, as both ends of a range selects all keys. */
  JsonNode countKeys() throws IOException {
    return post("/v3/kv/range", Map.of("key", "AA==", "range_end", "AA==", "count_only", true));
  }

  String url() {
    return "http://%s:%d".formatted(host, port);
  }

  JsonNode post(String path, Map<String, ?> body) throws IOException {
    var url = URI.create(url() + path).toURL();
    var connection = (HttpURLConnection) url.openConnection();
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Connection", "close");
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(JSON.writeValueAsBytes(body));
    }
    boolean done = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
    try (InputStream in = done ? connection.getInputStream() : connection.getErrorStream()) {
      JsonNode answer = JSON.readTree(in == null ? InputStream.nullInputStream() : in);
      if (!done) {
        throw new IOException(
            answer.path("message").asText("HTTP " + connection.getResponseCode()));
      }
      return answer;
    }
  }
}
