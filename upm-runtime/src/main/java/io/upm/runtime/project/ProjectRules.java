package io.upm.runtime.project;

import io.upm.api.Names;
import io.upm.api.ProjectSpec;
import io.upm.api.ProjectSpec.Algorithm;
import io.upm.api.ProjectSpec.AuthoritySpec;
import io.upm.api.ProjectSpec.KeySpec;
import io.upm.records.time.TypedDuration;
import io.upm.spi.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates a Project. Has no side effects. */
public final class ProjectRules {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

  private static final BigDecimal MIN_DURATION = new BigDecimal(3600);
  private static final BigDecimal MIN_RENEW_BEFORE = new BigDecimal(300);
  private static final int MAX_COMMON_NAME_LENGTH = 64;

  private ProjectRules() {}

  /** Returns all problems, or an empty list if the Project is valid. */
  public static List<Problem> check(String name, @Nullable ProjectSpec spec) {
    var problems = new ArrayList<Problem>();
    if (name.length() > Names.MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
      problems.add(
          new Problem(
              "metadata.name",
              name,
              "at most %d lower-case letters, digits and dashes: it is the name of a namespace"
                  .formatted(Names.MAX_NAME_LENGTH)));
    } else if (name.startsWith("kube-")) {
      problems.add(
          new Problem(
              "metadata.name",
              name,
              "a name that doesn't start with kube-, which Kubernetes reserves"));
    }
    AuthoritySpec ca = spec == null ? null : spec.enabledCa();
    if (ca != null) {
      checkCa(ca, problems);
    }
    return problems;
  }

  private static void checkCa(AuthoritySpec ca, List<Problem> problems) {
    String common = ca.commonName() == null ? "" : ca.commonName();
    if (common.isBlank()
        || common.length() > MAX_COMMON_NAME_LENGTH
        || common.codePoints().anyMatch(Character::isISOControl)) {
      problems.add(
          new Problem(
              "spec.ca.commonName",
              common.strip(),
              "a name of 1 to %d characters".formatted(MAX_COMMON_NAME_LENGTH)));
    }
    String secret = ca.secretName() == null ? "" : ca.secretName();
    if (secret.length() > Names.MAX_NAME_LENGTH || !NAME.matcher(secret).matches()) {
      problems.add(
          new Problem(
              "spec.ca.secretName",
              secret,
              "the name of a Secret, with at most %d lower-case letters, digits and dashes"
                  .formatted(Names.MAX_NAME_LENGTH)));
    } else if (secret.equals(ProjectNames.KEY_SECRET)) {
      problems.add(
          new Problem(
              "spec.ca.secretName",
              secret,
              "another Secret, because this one holds the encryption key"));
    }
    checkDurations(ca, problems);
    if (ca.privateKey() != null) {
      checkKey(ca.privateKey(), problems);
    }
  }

  private static void checkDurations(AuthoritySpec ca, List<Problem> problems) {
    BigDecimal duration = parseDuration("spec.ca.duration", ca.duration(), MIN_DURATION, problems);
    BigDecimal renewBefore =
        parseDuration("spec.ca.renewBefore", ca.renewBefore(), MIN_RENEW_BEFORE, problems);
    BigDecimal effectiveDuration = duration == null ? seconds(ProjectObjects.LIFETIME) : duration;
    BigDecimal effectiveRenewBefore =
        renewBefore == null ? seconds(ProjectObjects.RENEW_BEFORE) : renewBefore;
    boolean given = duration != null || renewBefore != null;
    if (given && effectiveRenewBefore.compareTo(effectiveDuration) >= 0) {
      problems.add(
          new Problem(
              "spec.ca.renewBefore",
              ca.renewBefore() == null ? ProjectObjects.RENEW_BEFORE : ca.renewBefore(),
              "less than spec.ca.duration, "
                  + Optional.ofNullable(ca.duration()).orElse(ProjectObjects.LIFETIME)));
    }
  }

  /** Returns the duration in seconds, or null if it is missing or invalid. */
  private static @Nullable BigDecimal parseDuration(
      String field, @Nullable String text, BigDecimal minimum, List<Problem> problems) {
    if (text == null) {
      return null;
    }
    if (TypedDuration.parse(text).isEmpty()) {
      problems.add(
          new Problem(field, text, TypedDuration.advice(text, "a duration such as 365d or 8760h")));
      return null;
    }
    BigDecimal seconds = seconds(text);
    if (seconds.compareTo(minimum) < 0) {
      problems.add(
          new Problem(
              field,
              text,
              "at least %s minutes".formatted(minimum.divide(new BigDecimal(60)).toPlainString())));
      return null;
    }
    return seconds;
  }

  private static BigDecimal seconds(String text) {
    return BigDecimal.valueOf(TypedDuration.parse(text).orElse(Duration.ZERO).toMillis(), 3);
  }

  private static void checkKey(KeySpec key, List<Problem> problems) {
    Integer size = key.size();
    if (size == null) {
      return;
    }
    Algorithm algorithm = key.algorithm() == null ? Algorithm.RSA : key.algorithm();
    Set<Integer> sizes =
        switch (algorithm) {
          case RSA -> Set.of(2048, 3072, 4096);
          case ECDSA -> Set.of(256, 384, 521);
          case ED25519 -> Set.of();
        };
    if (!sizes.contains(size)) {
      problems.add(
          new Problem(
              "spec.ca.privateKey.size",
              size.toString(),
              sizes.isEmpty()
                  ? "no size: Ed25519 keys have a fixed size"
                  : "one of "
                      + String.join(
                          ", ", sizes.stream().sorted().map(one -> one.toString()).toList())));
    }
  }
}
