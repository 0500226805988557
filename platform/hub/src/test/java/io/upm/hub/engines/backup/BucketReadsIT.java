package io.upm.hub.engines.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.StoredSet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads from a mock object store on this machine. */
class BucketReadsIT {
  private static final String FOLDER = folder("a/b/20261122T020000Z-b-0/");
  private static final String MANIFEST =
      "{\"engine\":\"mysql\",\"ended\":\"2026-11-22T02:01:00Z\",\"position\":{%s}}";

  private final HttpServer server;
  private final AtomicInteger requests = new AtomicInteger();
  private BucketReads reads = readsWithin(Duration.ofMinutes(2));
  private volatile String listing = FOLDER;
  private volatile String manifest = MANIFEST.formatted("");

  BucketReadsIT() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              requests.incrementAndGet();
              String query = exchange.getRequestURI().getQuery();
              String body =
                  query == null
                      ? manifest
                      : "<ListBucketResult>%s</ListBucketResult>"
                          .formatted(
                              List.of(query.split("&", -1)).contains("prefix=a/")
                                  ? folder("a/b/")
                                  : listing);
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
              exchange.getResponseBody().flush();
              if (!exchange.getRequestHeaders().getFirst("Host").startsWith("stalled")) {
                exchange.close();
              }
            });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** Only the injected resolver knows the name, so a second look-up would fail. */
  @Test
  void connectsToTheAddressThatItHasChecked() {
    assertThat(read("shop")).flatMap(StoredSet::backups).hasSize(1);
  }

  @Test
  void sendsNothingToARefusedAddress() {
    reads =
        new BucketReads(
            () -> new StoreAddresses(BucketReadsIT::loopback, /* allowsLoopback= */ false),
            Map.of(),
            Duration.ofMinutes(1));

    assertRefused("shop.invalid is a loopback");
    assertThat(requests).hasValue(0);
  }

  @Test
  void endsAListingThatNeverDoes() {
    listing = FOLDER.repeat(20_000) + "<NextContinuationToken>more</NextContinuationToken>";
    assertRefused("more than 32 MiB");

    listing = "<NextContinuationToken>more</NextContinuationToken>";
    reads = readsWithin(Duration.ofSeconds(1));
    assertRefused("more than 1 s");
  }

  @Test
  void limitsEachManifestAndTheirSum() {
    listing = " ".repeat(3 << 20);
    assertRefused("larger than 2 MiB");

    listing = FOLDER.repeat(100);
    manifest = "[" + "{},".repeat(500_000) + "{}]";
    assertRefused("more than 100000 elements");

    manifest =
        MANIFEST.formatted(
            IntStream.range(0, 90_000)
                .mapToObj("\"%d\":\"a\""::formatted)
                .collect(Collectors.joining(",")));
    assertRefused("more than 32 MiB");
  }

  @Test
  void aBodyThatNeverEndsHoldsUpOnlyItsProjectUntilTheDeadline() {
    reads = readsWithin(Duration.ofSeconds(12));
    var stalled = CompletableFuture.runAsync(() -> read("stalled"), Thread::startVirtualThread);
    await().until(() -> requests.get() > 0);

    assertThatThrownBy(() -> read("stalled")).hasMessageContaining("still running");
    assertThat(read("shop")).hasSize(1);
    assertThat(stalled)
        .isNotDone()
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withMessageContaining("more than 12 s");
  }

  private static String folder(String prefix) {
    return "<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>".formatted(prefix);
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(() -> read("shop"))
        .isInstanceOf(ViewException.class)
        .hasMessageContaining(reason);
  }

  private List<StoredSet> read(String project) {
    var store =
        new JsonMapper()
            .convertValue(
                Map.of(
                    "bucket",
                    project,
                    "endpoint",
                    "http://{bucket}.invalid:" + server.getAddress().getPort()),
                BackupStoreSpec.class);
    return reads.read(project, store, Map.of("accessKey", "a", "secretKey", "s"), "a/b");
  }

  private static BucketReads readsWithin(Duration timeout) {
    return new BucketReads(
        () -> new StoreAddresses(BucketReadsIT::loopback, /* allowsLoopback= */ true),
        Map.of(),
        timeout);
  }

  private static InetAddress[] loopback(String host) throws UnknownHostException {
    return new InetAddress[] {
      InetAddress.getByAddress(host, InetAddress.getLoopbackAddress().getAddress())
    };
  }
}
