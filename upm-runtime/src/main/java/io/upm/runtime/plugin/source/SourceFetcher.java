package io.upm.runtime.plugin.source;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Delegates to the fetcher for each kind of source. */
public final class SourceFetcher implements Fetcher {
  /** Looks up the credentials for a host. */
  public interface CredentialsLookup {
    /**
     * @param where the host, followed by the repository for a registry
     * @throws IOException if the credentials are currently unavailable
     */
    Credentials find(DesiredBuild desired, String where) throws IOException;
  }

  private final PluginTrust trust;
  private final CredentialsLookup credentialsLookup;
  private final FileFetcher files = new FileFetcher();

  public SourceFetcher(PluginTrust trust, CredentialsLookup credentialsLookup) {
    this.trust = trust;
    this.credentialsLookup = credentialsLookup;
  }

  @Override
  public Optional<byte[]> fetch(DesiredBuild desired, OutputStream into, Progress progress)
      throws IOException, PluginRejectedException, InterruptedException {
    return switch (desired.source()) {
      case PluginSource.File file -> files.fetch(file, into, progress);
      case PluginSource.Https https -> {
        Credentials credentials = credentialsLookup.find(desired, https.uri().getAuthority());
        try (var web = new WebClient(trust.authorities())) {
          yield new HttpsFetcher(web, credentials).fetch(https, into, progress);
        }
      }
      case PluginSource.Oci oci -> {
        Credentials credentials =
            credentialsLookup.find(desired, oci.registry() + "/" + oci.repository());
        try (var web = new WebClient(trust.authorities())) {
          var registry = new RegistryClient(web, credentials, trust.unencryptedRegistries());
          yield new OciFetcher(web, registry).fetch(oci, into, progress);
        }
      }
    };
  }
}
