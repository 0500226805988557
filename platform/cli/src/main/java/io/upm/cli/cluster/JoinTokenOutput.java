package io.upm.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.ReplyFormat;
import io.upm.cli.support.Printable;
import io.upm.cli.text.ClusterText;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select how a join token is printed. */
final class JoinTokenOutput {
  @Mixin private final ReplyFormat format = new ReplyFormat();

  @Option(
      names = "--token-only",
      description = "Prints only the token, for a pipe into upm cluster join --token-stdin.")
  private boolean tokenOnly;

  String render(JsonNode token) {
    return tokenOnly
        ? Printable.field(token, "token")
        : format.render(token, _ -> ClusterText.joinToken(token));
  }
}
