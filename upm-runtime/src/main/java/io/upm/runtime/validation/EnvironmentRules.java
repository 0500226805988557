package io.upm.runtime.validation;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.upm.records.log.LogLiterals;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.engine.Account;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates environment variables. */
final class EnvironmentRules {
  private static final Pattern NAME = Pattern.compile("[A-Za-z_.-][A-Za-z0-9_.-]*");
  private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,31}");

  /** The prefix of the agent's variables. */
  static final String RESERVED_PREFIX = "UPM_";

  /** The agent's variables that users may set, with their values. */
  private static final Map<String, List<String>> LOG_VARIABLES =
      Map.of(
          "UPM_LOG_FORMAT",
          List.of("json", "raw"),
          LogLiterals.VARIABLE,
          List.of(LogLiterals.HIDE, LogLiterals.SHOW));

  private EnvironmentRules() {}

  static List<Problem> check(SetSubject subject) {
    var problems = new ArrayList<Problem>();
    var seen = new HashSet<String>();
    for (EnvVar variable : subject.spec().env()) {
      String name = variable.getName() == null ? "" : variable.getName();
      if (!NAME.matcher(name).matches()) {
        problems.add(
            new Problem(
                "spec.env.name",
                name,
                "use only letters, digits, \"_\", \"-\" and \".\", and don't start with a digit"));
      } else if (name.startsWith(RESERVED_PREFIX)
          && !LOG_VARIABLES.containsKey(name)
          && !name.equals(ClonedServer.SETTING)
          && !name.equals(RecoveryActions.TEMPORARY_SERVER)
          && !name.equals(RecoveryActions.INSPECTED_SERVER)) {
        problems.add(
            new Problem(
                "spec.env.name",
                name,
                "the prefix UPM_ is reserved for the agent, except for UPM_LOG_FORMAT and UPM_LOG_VALUES"));
      } else if (!seen.add(name)) {
        problems.add(new Problem("spec.env.name", name, "each name must be unique"));
      }
      List<String> allowed = LOG_VARIABLES.get(name);
      if (allowed != null) {
        checkChoice(variable, allowed).ifPresent(problems::add);
      }
      if (variable.getValueFrom() != null
          && variable.getValue() != null
          && !variable.getValue().isEmpty()) {
        problems.add(
            new Problem("spec.env." + name, variable.getValue(), "set either value or valueFrom"));
      }
    }
    subject.engine().ifPresent(engine -> checkUserNames(subject, engine, problems));
    return problems;
  }

  private static Optional<Problem> checkChoice(EnvVar variable, List<String> allowed) {
    String value = variable.getValue() == null ? "" : variable.getValue();
    return variable.getValueFrom() == null && allowed.contains(value)
        ? Optional.empty()
        : Optional.of(
            new Problem(
                "spec.env." + variable.getName(), value, "use " + String.join(" or ", allowed)));
  }

  /** User names are restricted because they become file names and keys of a Secret. */
  private static void checkUserNames(SetSubject subject, Engine engine, List<Problem> problems) {
    var names = new HashMap<String, Account>();
    for (Account account : engine.descriptor().accounts()) {
      String field = "spec.env." + account.variable();
      boolean indirect =
          subject.spec().env().stream()
              .anyMatch(variable ->
                  account.variable().equals(variable.getName()) && variable.getValueFrom() != null);
      if (indirect) {
        problems.add(
            new Problem(field, "valueFrom", "use a literal value, because it is a user name"));
        continue;
      }
      String user = subject.variable(account.variable()).orElse(account.defaultUser());
      if (!USER.matcher(user).matches()) {
        problems.add(
            new Problem(
                field,
                user,
                "use a user name of at most 32 letters, digits, \"_\", \".\" and \"-\""));
        continue;
      }
      Account other = names.putIfAbsent(user, account);
      if (other != null && !engine.sharesUser(Set.of(account.purpose(), other.purpose()))) {
        boolean set = subject.variable(account.variable()).isPresent();
        problems.add(
            new Problem(
                "spec.env." + (set ? account : other).variable(),
                user,
                "another account already has this user name"));
      }
    }
  }
}
