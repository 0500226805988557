package io.upm.cli.support;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.upm.cli.support.CredentialPlugin.Credential;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests with a plugin's credential. The plugin runs before the first request, and
 * again when the credential has expired or the API server rejects it.
 */
final class PluginLogin implements Interceptor {
  private final CredentialPlugin plugin;
  private final ClusterTransport transport;
  private @Nullable Credential credential;

  PluginLogin(CredentialPlugin plugin, ClusterTransport transport) {
    this.plugin = plugin;
    this.transport = transport;
  }

  @Override
  public synchronized void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    Credential last = credential;
    authenticate(builder, last != null && Instant.now().isBefore(last.expiry()) ? last : renew());
  }

  @Override
  public synchronized CompletableFuture<Boolean> afterFailure(
      BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
    boolean rejected = response.code() == HttpURLConnection.HTTP_UNAUTHORIZED;
    if (rejected) {
      authenticate(builder, renew());
    }
    return CompletableFuture.completedFuture(rejected);
  }

  private Credential renew() {
    Credential next = plugin.run();
    if (!next.certificate().isEmpty()) {
      try {
        transport.useCertificate(next.certificate(), next.key());
      } catch (IOException
          | GeneralSecurityException
          | IllegalArgumentException
          | KubernetesClientException e) {
        throw plugin.invalidOutput();
      }
    }
    credential = next;
    return next;
  }

  private static void authenticate(BasicBuilder request, Credential current) {
    if (!current.token().isEmpty()) {
      request.setHeader("Authorization", "Bearer " + current.token());
    }
  }
}
