package io.upm.cli.plugin;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageSpec.SignaturePolicy;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin install}. */
@Command(
    name = "install",
    description = "Installs a plugin: downloads, verifies and activates it.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:rejected, or not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer =
        "  upm plugin install my-engine 1.1.0 --source oci://registry.example.com/upm/my-engine")
public final class PluginInstallCommand implements Callable<Integer> {
  @Mixin private final PluginSubcommand action = new PluginSubcommand();

  @Parameters(index = "1", paramLabel = "VERSION", description = "Version to install.")
  private String version;

  @Option(
      names = "--source",
      required = true,
      paramLabel = "SOURCE",
      description = "oci://…, https://… or file:///…, where {version} stands for the version.")
  private String source;

  @Option(
      names = "--digest",
      paramLabel = "DIGEST",
      description = "Expected digest of the zip, as sha256:…. Any other content is rejected.")
  private @Nullable String digest;

  @Option(
      names = "--signature-policy",
      paramLabel = "POLICY",
      description =
          "Required, IfPresent or None. The runtime's own policy applies if it is stricter.")
  private @Nullable String signatures;

  @Option(
      names = "--pull-secret",
      paramLabel = "SECRET",
      description = "Secret in the runtime's namespace with the credentials for the source.")
  private @Nullable String pullSecret;

  @Option(
      names = "--image",
      paramLabel = "VERSION=IMAGE",
      description =
          "Image for an engine version or release series, instead of the plugin's"
              + " default. Can be repeated.")
  private Map<String, String> images = Map.of();

  @Override
  public Integer call() throws InterruptedException {
    return action.applyAndWait(this::create);
  }

  private Plugin create(KubernetesClient client, ClusterInstallation installation) {
    String id = action.id();
    if (installation.exists()) {
      throw new CliException(
          ExitCodes.USAGE,
          ("plugin %s is already installed. To change its version, run: upm plugin"
                  + " upgrade %s %s")
              .formatted(id, id, version));
    }
    var plugin = new Plugin();
    plugin.setMetadata(new ObjectMetaBuilder().withName(id).build());
    plugin.setSpec(
        new PluginPackageSpec(source, version, digest, policy(), pullSecret, images, null));
    return client.resource(plugin).create();
  }

  private @Nullable SignaturePolicy policy() {
    if (signatures == null) {
      return null;
    }
    return switch (signatures) {
      case "Required" -> SignaturePolicy.REQUIRED;
      case "IfPresent" -> SignaturePolicy.IF_PRESENT;
      case "None" -> SignaturePolicy.NONE;
      default ->
          throw new CliException(
              ExitCodes.USAGE,
              "--signature-policy: \"%s\" is not Required, IfPresent or None"
                  .formatted(signatures));
    };
  }
}
