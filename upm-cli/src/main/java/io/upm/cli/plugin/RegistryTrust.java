package io.upm.cli.plugin;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.runtime.plugin.PluginTrust;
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

/** Options that say how a registry is trusted that this tool itself asks. */
public final class RegistryTrust {
  private static final Pattern REGISTRY = Pattern.compile("oci://([^/]+)/.*");

  @Option(
      names = "--authorities",
      paramLabel = "FILE",
      description = "PEM file with further trusted certificate authorities.")
  private @Nullable Path authorities;

  @Option(names = "--plain-http", description = "Uses the registry without TLS.")
  private boolean plainHttp;

  public boolean plainHttp() {
    return plainHttp;
  }

  /**
   * What is trusted beside what Java trusts.
   *
   * @throws CliException when the file holds something else
   */
  public List<Certificate> authorities() {
    if (authorities == null) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(authorities)) {
      return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
    } catch (CertificateException e) {
      throw new CliException(
          ExitCodes.USAGE, "--authorities: %s holds no certificates".formatted(authorities));
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.USAGE,
          "--authorities: %s can't be read: %s"
              .formatted(authorities, e.getClass().getSimpleName()));
    }
  }

  /** The same for a runtime's way to read plugins from a source. */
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
