package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/**
 * Brings mounted files into the configuration directory, outside of which the server may not read.
 */
record UserFiles(NodeFiles files) {
  private static final String POD_IDENTITY_LINK = "repository-s3/eks-pod-identity-token";
  private static final Map<String, String> TOKEN_LINKS =
      Map.of(
          "AWS_WEB_IDENTITY_TOKEN_FILE",
          "repository-s3/aws-web-identity-token-file",
          "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
          POD_IDENTITY_LINK);

  /** Copies the changed files of the volume {@code config-files}, such as synonyms. */
  void install() throws IOException {
    for (Map.Entry<String, String> file : files.readMountedFiles("config-files").entrySet()) {
      Path copy = files.config("files").resolve(file.getKey());
      byte[] content = Base64.getDecoder().decode(file.getValue());
      if (Files.notExists(copy) || !Arrays.equals(Files.readAllBytes(copy), content)) {
        OwnerOnly.write(copy, content);
      }
    }
  }

  /**
   * Links the tokens of IRSA and Pod Identity to where the S3 repository may read them. A copy
   * would expire.
   */
  void linkTokens(Map<String, String> environment) throws IOException {
    for (Map.Entry<String, String> entry : TOKEN_LINKS.entrySet()) {
      String token = environment.get(entry.getKey());
      if (token != null && !Distribution.isOpenSearch(files.instance())) {
        Files.createDirectories(files.config("repository-s3"));
        Path link = files.config(entry.getValue());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, Path.of(token));
      }
    }
  }

  /**
   * Returns the JVM option that points the AWS SDK at the link of Pod Identity, or an empty string.
   */
  String tokenOption() {
    Path link = files.config(POD_IDENTITY_LINK);
    return Files.isSymbolicLink(link) ? "-Daws.containerAuthorizationTokenFile=" + link : "";
  }
}
