package io.upm.cli.topology;

import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a standby in another cluster. */
final class StandbyOptions {
  @Option(
      names = "--to-context",
      paramLabel = "CONTEXT",
      description = "Kubeconfig context of a standby set that becomes the primary.")
  @Nullable String context;

  @Option(
      names = "--to-kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig file of that standby. Default: the source's.")
  @Nullable Path kubeconfig;

  @Option(
      names = "--to-namespace",
      paramLabel = "NAMESPACE",
      description = "Namespace of that standby. Default: the source's.")
  @Nullable String namespace;

  @Option(
      names = "--to-set",
      paramLabel = "NAME",
      description = "Name of that standby. Default: the source's.")
  @Nullable String name;

  @Option(
      names = "--to-address",
      paramLabel = "HOST[:PORT]",
      description =
          "Address of that standby, from which the old source then streams. Default: it uses the bucket.")
  @Nullable String address;

  boolean areGiven() {
    return Stream.of(context, kubeconfig, namespace, name, address).anyMatch(Objects::nonNull);
  }
}
