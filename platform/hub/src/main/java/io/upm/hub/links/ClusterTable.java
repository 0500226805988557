package io.upm.hub.links;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.StoreKeys;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** The SQL for clusters, and for the tokens and keys that they had. */
final class ClusterTable {
  static final int MAX_CLUSTERS = 500;

  /** Why a token or a key is no longer valid. The names are stored. */
  enum Retirement {
    USED,
    REPLACED,
    REMOVED
  }

  record Retired(String cluster, Retirement because, Instant time) {}

  private ClusterTable() {}

  static List<ClusterRow> all(Handle handle) {
    return handle.select("SELECT * FROM clusters").map((row, _) -> rowOf(row)).list();
  }

  static Optional<ClusterRow> byName(Handle handle, String name) {
    return handle
        .select("SELECT * FROM clusters WHERE cluster_name = ?", name)
        .map((row, _) -> rowOf(row))
        .findOne();
  }

  /** Registers a name that has neither a token nor a key yet. */
  static ClusterRow insert(Handle handle, String name, Map<String, String> labels, Instant now) {
    boolean local = name.equals(ClusterRow.LOCAL);
    int linked =
        handle
            .select("SELECT COUNT(*) FROM clusters WHERE id <> ?", ClusterRow.LOCAL)
            .mapTo(Integer.class)
            .one();
    if (!local && linked >= MAX_CLUSTERS) {
      throw ApiProblem.conflict(
          "The hub has %d linked clusters, which is the limit. Remove one first."
              .formatted(MAX_CLUSTERS));
    }
    handle.execute(
        "INSERT INTO clusters (id, cluster_name, labels, link_version) VALUES (?, ?, ?, '')",
        local ? ClusterRow.LOCAL : StoreKeys.newId(now),
        name,
        toJson(labels));
    return byName(handle, name).orElseThrow();
  }

  static void setLabels(Handle handle, ClusterRow cluster, Map<String, String> labels) {
    handle.execute("UPDATE clusters SET labels = ? WHERE id = ?", toJson(labels), cluster.id());
  }

  static void setLinkVersion(Handle handle, ClusterRow cluster, String version) {
    handle.execute("UPDATE clusters SET link_version = ? WHERE id = ?", version, cluster.id());
  }

  /** An unused token that the cluster had is no longer valid. */
  static void setToken(
      Handle handle, ClusterRow cluster, String digest, Instant expires, Instant now) {
    retire(handle, cluster.tokenDigest(), cluster, Retirement.REPLACED, now);
    handle.execute(
        "UPDATE clusters SET token_digest = ?, token_expires_at = ? WHERE id = ?",
        digest,
        expires.toEpochMilli(),
        cluster.id());
  }

  /** Uses up the cluster's token, and replaces its key. Of two concurrent calls, one fails. */
  static void join(
      Handle handle, ClusterRow cluster, String keyDigest, String clusterUid, Instant now) {
    int changed =
        handle
            .createUpdate(
                """
                UPDATE clusters
                SET token_digest = NULL, token_expires_at = NULL, key_digest = ?, cluster_uid = ?
                WHERE id = ? AND token_digest = ?
                """)
            .bind(0, keyDigest)
            .bind(1, clusterUid.isEmpty() ? null : clusterUid)
            .bind(2, cluster.id())
            .bind(3, cluster.tokenDigest())
            .execute();
    if (changed == 0) {
      throw ApiProblem.conflict("The join token has just been used or replaced.");
    }
    retire(handle, cluster.tokenDigest(), cluster, Retirement.USED, now);
    retire(handle, cluster.keyDigest(), cluster, Retirement.REPLACED, now);
    handle.execute("DELETE FROM retired_link_credentials WHERE credential_digest = ?", keyDigest);
  }

  /** A foreign key also deletes the cluster's snapshot. */
  static void remove(Handle handle, ClusterRow cluster, Instant now) {
    retire(handle, cluster.tokenDigest(), cluster, Retirement.REMOVED, now);
    retire(handle, cluster.keyDigest(), cluster, Retirement.REMOVED, now);
    handle.execute("DELETE FROM clusters WHERE id = ?", cluster.id());
  }

  static Optional<Retired> findRetired(Handle handle, String digest) {
    return handle
        .select("SELECT * FROM retired_link_credentials WHERE credential_digest = ?", digest)
        .map((row, _) ->
            new Retired(
                row.getString("cluster_name"),
                Retirement.valueOf(row.getString("retired_because")),
                Instant.ofEpochMilli(row.getLong("retired_at"))))
        .findOne();
  }

  private static void retire(
      Handle handle, String digest, ClusterRow cluster, Retirement because, Instant now) {
    if (!digest.isEmpty()) {
      handle.execute(
          """
          INSERT INTO retired_link_credentials
            (credential_digest, cluster_name, retired_because, retired_at)
          VALUES (?, ?, ?, ?)
          """,
          digest,
          cluster.name(),
          because.name(),
          now.toEpochMilli());
    }
  }

  private static String toJson(Map<String, String> labels) {
    return HubJson.MAPPER.valueToTree(labels).toString();
  }

  private static ClusterRow rowOf(ResultSet row) throws SQLException {
    String token = text(row, "token_digest");
    try {
      return new ClusterRow(
          row.getString("id"),
          row.getString("cluster_name"),
          Collections.unmodifiableMap(
              HubJson.MAPPER.readValue(
                  row.getString("labels"), new TypeReference<TreeMap<String, String>>() {})),
          token,
          token.isEmpty() ? null : Instant.ofEpochMilli(row.getLong("token_expires_at")),
          text(row, "key_digest"),
          text(row, "cluster_uid"),
          row.getString("link_version"));
    } catch (JsonProcessingException e) {
      throw new SQLException("The labels of a cluster are not JSON.", e);
    }
  }

  private static String text(ResultSet row, String column) throws SQLException {
    return Objects.requireNonNullElse(row.getString(column), "");
  }
}
