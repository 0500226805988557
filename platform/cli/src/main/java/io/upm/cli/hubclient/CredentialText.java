package io.upm.cli.hubclient;

import io.upm.api.http.CaBundle;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.UserTerminal;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads tokens and CA certificates. No message quotes a token. */
public final class CredentialText {
  private CredentialText() {}

  /**
   * Returns a token without the blanks and quotes that copying adds.
   *
   * @param source where it came from, for the message
   */
  public static String token(String source, String text) {
    String token =
        text.replaceAll("^[\\h\\v\"'`]++|[\\h\\v\"'`]++$", "").replaceFirst("(?i)^Bearer +", "");
    if (!token.matches("[!-~]{1,512}")) {
      throw new CliException(
          ExitCodes.USAGE,
          "%s: %s"
              .formatted(
                  source,
                  token.isEmpty()
                      ? "the token is empty"
                      : "this is not a token. A token is one word of up to 512 ASCII characters."));
    }
    return token;
  }

  /** Returns the certificates of a PEM file. A private key in the same file is left out. */
  public static String certificates(String option, String file, UserTerminal terminal) {
    String pem =
        Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")
            .matcher(InputFiles.read(option, file, terminal))
            .results()
            .map(match -> match.group() + "\n")
            .collect(Collectors.joining());
    if (CaBundle.trustOnly(pem).isEmpty()) {
      throw new CliException(
          ExitCodes.USAGE, "%s: %s has no certificate in PEM format".formatted(option, file));
    }
    return pem;
  }
}
