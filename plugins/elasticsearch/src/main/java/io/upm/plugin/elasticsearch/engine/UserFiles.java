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

  /** Links the token of IRSA to where the S3 repository reads it. A copy would expire. */
  void linkTokens(Map<String, String> environment) throws IOException {
    String token = environment.get("AWS_WEB_IDENTITY_TOKEN_FILE");
    if (token != null && !Distribution.isOpenSearch(files.instance())) {
      Path link =
          Files.createDirectories(files.config("repository-s3"))
              .resolve("aws-web-identity-token-file");
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, Path.of(token));
    }
  }
}
