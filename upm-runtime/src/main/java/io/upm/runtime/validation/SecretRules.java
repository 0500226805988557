package io.upm.runtime.validation;

import io.upm.api.CertificateProfileSpec;
import io.upm.api.CertificateSecretSpec;
import io.upm.api.SecretSpec;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Validates the Secrets that a UnitSet refers to. */
public final class SecretRules {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");
  private static final String NAME_ALLOWED =
      "use a Secret name of lower-case letters, digits, dashes and dots";

  private static final String ROOT_SECRET = "spec.certificateProfile.rootSecret";

  private SecretRules() {}

  /** Returns the names of all Secrets that a spec refers to. */
  public static Set<String> names(io.upm.api.UnitSetSpec spec) {
    var names = new TreeSet<String>();
    SecretSpec secret = spec.secret();
    if (secret != null) {
      names.add(secret.name());
      if (secret.cipher() != null) {
        names.add(secret.cipher().name());
      }
    }
    CertificateSecretSpec certificate = spec.certificateSecret();
    if (certificate != null) {
      names.add(certificate.name());
    }
    if (spec.certificateProfile() != null && spec.certificateProfile().rootSecret() != null) {
      names.add(spec.certificateProfile().rootSecret());
    }
    return names;
  }

  /** Whether creating or changing a Secret may fix the problem. */
  public static boolean isAboutSecret(Problem problem) {
    return problem.field().startsWith("spec.secret.")
        || problem.field().startsWith("spec.certificateSecret.")
        || problem.field().equals(ROOT_SECRET);
  }

  static List<Problem> check(SetSubject subject) {
    var problems = new ArrayList<Problem>();
    SecretSpec secret = subject.spec().secret();
    List<String> users = users(subject);
    if (secret == null) {
      if (!users.isEmpty()) {
        problems.add(
            new Problem(
                "spec.secret",
                "",
                "specify a Secret with the passwords of " + String.join(", ", users)));
      }
    } else {
      checkSecret(subject, "spec.secret.name", secret.name(), users, problems);
      if (secret.cipher() != null) {
        checkSecret(
            subject,
            "spec.secret.cipher.name",
            secret.cipher().name(),
            List.of(secret.cipher().key()),
            problems);
      }
    }
    CertificateSecretSpec certificate = subject.spec().certificateSecret();
    if (certificate != null) {
      checkSecret(subject, "spec.certificateSecret.name", certificate.name(), List.of(), problems);
    }
    CertificateProfileSpec profile = subject.spec().certificateProfile();
    if (profile != null) {
      String root = profile.rootSecret() == null ? "" : profile.rootSecret();
      checkSecret(subject, ROOT_SECRET, root, List.of("tls.crt", "tls.key"), problems);
    }
    return problems;
  }

  /** Returns the users whose passwords are required. */
  public static List<String> users(SetSubject subject) {
    return subject
        .engine()
        .map(engine -> AccountUsers.required(engine.descriptor(), subject.spec()))
        .orElse(List.of());
  }

  private static void checkSecret(
      SetSubject subject, String field, String name, List<String> keys, List<Problem> problems) {
    if (!NAME.matcher(name).matches()) {
      problems.add(new Problem(field, name, NAME_ALLOWED));
      return;
    }
    if (subject.surroundings().secrets().isEmpty()) {
      return;
    }
    Map<String, Set<String>> secrets = subject.surroundings().secrets().get();
    Set<String> existingKeys = secrets.get(name);
    if (existingKeys == null) {
      problems.add(
          new Problem(
              field,
              name,
              keys.isEmpty()
                  ? "this Secret doesn't exist; create it in the same namespace"
                  : "this Secret doesn't exist; create it in the same namespace with %s"
                      .formatted(quoted(keys))));
      return;
    }
    List<String> missing = keys.stream().filter(key -> !existingKeys.contains(key)).toList();
    if (!missing.isEmpty()) {
      problems.add(new Problem(field, name, "this Secret lacks %s".formatted(quoted(missing))));
    }
  }

  private static String quoted(List<String> keys) {
    return (keys.size() == 1 ? "the key \"" : "the keys \"") + String.join("\", \"", keys) + "\"";
  }
}
