package io.upm.runtime.validation;

import io.upm.api.CertificateProfileSpec;
import io.upm.api.CertificateSecretSpec;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.pki.ServerCa;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Validates the settings for the engine's certificates. {@link SecretRules} checks that their
 * Secrets exist.
 */
final class CertificateRules {
  /** The limit in X.509. */
  private static final int MAX_ORGANIZATION_LENGTH = 64;

  private CertificateRules() {}

  static List<Problem> check(UnitSetSpec spec) {
    var problems = new ArrayList<Problem>();
    CertificateSecretSpec secret = spec.certificateSecret();
    CertificateProfileSpec profile = spec.certificateProfile();
    if (secret != null && profile != null) {
      problems.add(
          new Problem(
              "spec.certificateProfile",
              profile.rootSecret() == null ? "" : profile.rootSecret(),
              "set either this or spec.certificateSecret, because both are mounted at"
                  + " /CERT_MOUNT"));
    }
    if (secret != null && secret.organization() != null) {
      checkOrganization("spec.certificateSecret.organization", secret.organization(), problems);
    }
    if (spec.tls() != null) {
      checkHosts(spec.tls().hosts(), problems);
    }
    if (profile != null) {
      var seen = new HashSet<String>();
      for (String organization : profile.organizations()) {
        checkOrganization("spec.certificateProfile.organizations", organization, problems);
        if (!seen.add(organization)) {
          problems.add(
              new Problem(
                  "spec.certificateProfile.organizations",
                  organization,
                  "each name must be unique"));
        }
      }
    }
    return problems;
  }

  private static void checkOrganization(String field, String name, List<Problem> problems) {
    boolean printable = name.codePoints().noneMatch(Character::isISOControl);
    if (name.isBlank() || name.length() > MAX_ORGANIZATION_LENGTH || !printable) {
      problems.add(
          new Problem(
              field,
              printable ? name : "",
              "use a name of 1 to %d characters, without line breaks"
                  .formatted(MAX_ORGANIZATION_LENGTH)));
    }
  }

  private static void checkHosts(List<String> hosts, List<Problem> problems) {
    hosts.stream()
        .filter(host -> !ServerCa.isValidName(host))
        .forEach(host ->
            problems.add(
                new Problem(
                    "spec.tls.hosts",
                    host,
                    "use a DNS name such as db.example.com, or an IP address, without a port")));
  }
}
