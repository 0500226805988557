package io.upm.runtime.plugin;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Delegates to the fetcher for each kind of source. */
final class SourceFetcher implements Fetcher {
  /** Looks up the credentials for a host. */
  interface Logins {
    /**
     * @param where the host, followed by the repository for a registry
     * @throws IOException if the credentials are currently unavailable
     */
    Credentials find(Wish wish, String where) throws IOException;
  }

  private final PluginTrust trust;
  private final Logins logins;
  private final FileFetcher files = new FileFetcher();

  SourceFetcher(PluginTrust trust, Logins logins) {
    this.trust = trust;
    this.logins = logins;
  }

  @Override
  public Optional<byte[]> fetch(Wish wish, OutputStream into, Progress progress)
      throws IOException, Refusal, InterruptedException {
    return switch (wish.source()) {
      case PluginSource.File file -> files.fetch(file, into, progress);
      case PluginSource.Https https -> {
        Credentials credentials = logins.find(wish, https.uri().getAuthority());
        try (var web = new WebClient(trust.authorities())) {
          yield new HttpsFetcher(web, credentials).fetch(https, into, progress);
        }
      }
      case PluginSource.Oci oci -> {
        Credentials credentials = logins.find(wish, oci.registry() + "/" + oci.repository());
        try (var web = new WebClient(trust.authorities())) {
          var registry = new Registry(web, credentials, trust.unencryptedRegistries());
          yield new OciFetcher(web, registry).fetch(oci, into, progress);
        }
      }
    };
  }
}
