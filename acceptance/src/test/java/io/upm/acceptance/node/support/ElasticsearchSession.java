package io.upm.acceptance.node.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest5_client.Rest5ClientTransport;
import co.elastic.clients.transport.rest5_client.low_level.Request;
import co.elastic.clients.transport.rest5_client.low_level.Response;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.util.Timeout;

/** Elastic's Java client. It verifies the CA and the host name, as an application in a Pod does. */
public final class ElasticsearchSession implements AutoCloseable {
  public static final int PORT = 9200;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Rest5Client rest;

  /**
   * This machine can't resolve the cluster's names, so the address that the host stands for is
   * given too.
   */
  public record Login(String host, String address, String authority, String authorization) {
    public Login(String set, String address, String authority) {
      this(set + "-readwrite", address, authority, "");
    }

    public Login as(String user, String password) {
      return new Login(
          host,
          address,
          authority,
          "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    /**
     * Sends one request, such as {@code PUT /logs {'settings': {}}}, and fails unless it succeeds.
     */
    public JsonNode send(String request) {
      try (var connection = new ElasticsearchSession(this, 60_000)) {
        return connection.send(request);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  public ElasticsearchSession(Login login, int timeoutMillis) {
    var resolver =
        new SystemDefaultDnsResolver() {
          @Override
          public InetAddress[] resolve(String host) throws UnknownHostException {
            return super.resolve(login.address());
          }
        };
    rest =
        Rest5Client.builder(URI.create("https://%s:%d".formatted(login.host(), PORT)))
            .setSSLContext(trusting(login.authority()))
            .setDefaultHeaders(
                new Header[] {new BasicHeader("Authorization", login.authorization())})
            .setConnectionManagerCallback(manager -> manager.setDnsResolver(resolver))
            .setHttpClientConfigCallback(client -> client.disableContentCompression())
            .setConnectionConfigCallback(
                config -> config.setConnectTimeout(Timeout.ofMilliseconds(timeoutMillis)))
            .setRequestConfigCallback(
                config -> config.setResponseTimeout(Timeout.ofMilliseconds(timeoutMillis)))
            .build();
  }

  /** The typed client, which only works with Elasticsearch 9. */
  public ElasticsearchClient typed() {
    return new ElasticsearchClient(new Rest5ClientTransport(rest, new JacksonJsonpMapper(JSON)));
  }

  /**
   * Uses the low-level client, which works with every version. Single quotes in the body stand for
   * double ones.
   */
  JsonNode send(String text) throws IOException {
    String[] parts = text.split(" ", 3);
    var request = new Request(parts[0], parts[1]);
    if (parts.length == 3) {
      request.setJsonEntity(parts[2].replace('\'', '"'));
    }
    Response response;
    try {
      response = rest.performRequest(request);
    } catch (RuntimeException e) {
      // The client reports some broken connections this way.
      throw new IOException(e);
    }
    String body =
        response.getEntity() == null
            ? ""
            : new String(response.getEntity().getContent().readAllBytes(), UTF_8);
    if (response.getStatusCode() >= 300) {
      throw new IOException("HTTP %d: %s".formatted(response.getStatusCode(), body));
    }
    return JSON.readTree(body);
  }

  public static SSLContext trusting(String authority) {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      Certificate certificate =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(authority.getBytes(UTF_8)));
      store.setCertificateEntry("ca", certificate);
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    try {
      rest.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
