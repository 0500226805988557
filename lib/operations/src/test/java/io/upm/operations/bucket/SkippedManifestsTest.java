package io.upm.operations.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.catalog.CatalogKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SkippedManifestsTest {
  private static final String ID = "20261122T020000Z-orders-0";
  private static final Instant NOW = Instant.parse("2026-11-22T20:00:00Z");

  @Test
  void aDamagedHeadNeverRestoresLessThanWasRequested() {
    Instant night = Instant.parse("2026-11-22T02:00:00Z");
    var full =
        new StoredBackup(
            ID,
            "",
            StoredBackup.Content.FULL,
            "",
            "",
            "",
            night,
            0,
            0,
            "",
            "",
            Map.of(),
            night,
            false);
    var head = new StoredSet.Skipped(CatalogKeys.LOG_HEAD, "", "The head is damaged.");
    var set =
        new StoredSet(
            "shop",
            "orders",
            List.of(full),
            /* logArchive= */ false,
            Optional.empty(),
            List.of(head));

    assertThatThrownBy(() -> RestoreChoice.of(set, "", "", NOW))
        .hasMessageContainingAll(head.message(), "--backup " + ID);
    assertThat(RestoreChoice.of(set, ID, "", NOW).until()).isEmpty();
    assertThat(RestoreChoice.of(set, "", NOW.toString(), NOW).until()).isEqualTo(NOW.toString());
  }

  @Test
  void anOversizedManifestIsSkipped() throws IOException {
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            SkippedManifestsTest::answer);
    server.start();
    String url = "http://localhost:" + server.getAddress().getPort();
    var store =
        new JsonMapper()
            .convertValue(Map.of("bucket", "b", "endpoint", url), BackupStoreSpec.class);
    try (var reader =
        new BucketReader(
            store,
            url,
            Map.of("accessKey", "a", "secretKey", "s"),
            Map.of(),
            BucketLimits.DEFAULT)) {
      assertThat(
              new BackupCatalog(reader, "", new PrintWriter(Writer.nullWriter()))
                  .read("shop/")
                  .getFirst()
                  .skipped())
          .map(StoredSet.Skipped::id)
          .containsExactly(ID);
    } finally {
      server.stop(0);
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String query = exchange.getRequestURI().getQuery();
      exchange.sendResponseHeaders(200, 0);
      exchange
          .getResponseBody()
          .write(
              query == null
                  ? new byte[BucketLimits.DEFAULT.maxBodyBytes() + 1]
                  : "<ListBucketResult><CommonPrefixes><Prefix>shop/orders/%s</Prefix></CommonPrefixes></ListBucketResult>"
                      .formatted(query.contains("orders/") ? ID + "/" : "")
                      .getBytes(StandardCharsets.UTF_8));
    }
  }
}
