package io.upm.cli.plugin;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.plugin.source.PluginTrust;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The TLS options for registries that this tool connects to itself. */
public final class RegistryTrust {
  private static final Pattern REGISTRY = Pattern.compile("oci://([^/]+)/.*");

  @Option(
      names = "--authorities",
      paramLabel = "FILE",
      description = "PEM file with additional trusted CA certificates.")
  private @Nullable Path authorities;

  @Option(names = "--plain-http", description = "Connects to the registry without TLS.")
  private boolean plainHttp;

  public boolean plainHttp() {
    return plainHttp;
  }

  /**
   * Returns the CAs to trust in addition to Java's defaults.
   *
   * @throws CliException if the file can't be read or contains no certificates
   */
  public List<Certificate> authorities() {
    if (authorities == null) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(authorities)) {
      return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
    } catch (CertificateException e) {
      throw new CliException(
          ExitCodes.USAGE, "--authorities: %s contains no certificates".formatted(authorities));
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.USAGE,
          "--authorities: %s can't be read: %s"
              .formatted(authorities, e.getClass().getSimpleName()));
    }
  }

  /** Converts these options to the runtime's settings for downloading from a source. */
  PluginTrust of(String source) {
    Matcher registry = REGISTRY.matcher(source);
    return new PluginTrust(
        PluginTrust.DEFAULT.signaturePolicy(),
        PluginTrust.DEFAULT.tckPolicy(),
        Map.of(),
        authorities(),
        plainHttp && registry.matches() ? Set.of(registry.group(1)) : Set.of());
  }
}
