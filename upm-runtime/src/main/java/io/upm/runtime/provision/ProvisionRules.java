package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.Provision;
import io.upm.spi.Problem;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.engine.SetGroup;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates a declared database or user against its engine's plugin. Has no side effects. */
public final class ProvisionRules {
  /**
   * The prefix of an action's parameters in a call. It is mapped back to the declaring object's
   * spec.
   */
  private static final String PARAMETERS = "spec.parameters.";

  private static final List<String> OPTIONAL =
      List.of(ProvisionDescriptor.HOST, ProvisionDescriptor.GRANTS, ProvisionDescriptor.OPTIONS);

  private ProvisionRules() {}

  public static List<Problem> check(
      Database database, Engine engine, Collection<String> systemUsers) {
    return check(Declaration.of(database), engine, systemUsers);
  }

  public static List<Problem> check(
      DatabaseUser user, Engine engine, Collection<String> systemUsers) {
    return check(Declaration.of(user), engine, systemUsers);
  }

  /** Refuses a user that UPM itself manages. */
  static List<Problem> checkName(Declaration declared, Collection<String> systemUsers) {
    return declared.subject() == Subject.USER
            && (systemUsers.contains(declared.name())
                || declared.name().equals(SetGroup.OPERATOR_NAME))
        ? List.of(
            new Problem(
                "spec.name",
                declared.name(),
                "choose another name, because this is a system account of the UnitSet"))
        : List.of();
  }

  /**
   * Returns the parts of the spec that the engine does not support.
   *
   * @param systemUsers the user names of the set's accounts
   */
  static List<Problem> check(Declaration declared, Engine engine, Collection<String> systemUsers) {
    Provision provision = engine.provisions().get(declared.subject());
    if (provision == null) {
      return List.of(
          new Problem(
              "spec.unitSet",
              declared.spec().unitSet(),
              "a UnitSet whose plugin supports a %s: the plugin for %s does not"
                  .formatted(declared.object().getKind(), engine.descriptor().engine())));
    }
    List<Problem> unsupported =
        unsupportedFields(declared, provision, engine.descriptor().engine());
    if (!unsupported.isEmpty()) {
      return unsupported;
    }
    List<Problem> ofUser =
        declared.owner().isPresent()
            ? checkOwner(declared, engine, systemUsers)
            : checkName(declared, systemUsers);
    if (!ofUser.isEmpty()) {
      return ofUser;
    }
    List<Problem> conflicts =
        declared.subject() == Subject.USER
            ? systemAccountsInOptions(declared, engine, systemUsers)
            : optionsAgainstOwner(declared, engine);
    if (!conflicts.isEmpty()) {
      return conflicts;
    }
    return engine
        .checkAction(provision.apply(), declared.withOwnerOptions(engine).parameters(provision))
        .stream()
        .map(one ->
            new Problem(
                one.field().startsWith(PARAMETERS)
                    ? "spec." + one.field().substring(PARAMETERS.length())
                    : one.field(),
                one.value(),
                one.allowed()))
        .toList();
  }

  private static List<Problem> checkOwner(
      Declaration database, Engine engine, Collection<String> systemUsers) {
    String owner = database.owner().orElseThrow();
    return DatabaseOwners.desiredUser(database, engine)
        .map(user ->
            check(user, engine, systemUsers).stream()
                .map(one -> new Problem("spec.owner", owner, one.allowed()))
                .distinct()
                .toList())
        .orElseGet(() ->
            List.of(
                new Problem(
                    "spec.owner",
                    owner,
                    "omit it, because %s has no owners; declare a DatabaseUser instead"
                        .formatted(engine.descriptor().engine()))));
  }

  private static List<Problem> systemAccountsInOptions(
      Declaration user, Engine engine, Collection<String> systemUsers) {
    JsonNode given = user.desired().path(ProvisionDescriptor.OPTIONS);
    return engine.userOptionsWithAccounts().stream()
        .sorted()
        .flatMap(option ->
            Stream.of(given.path(option).asText().split(",", -1))
                .map(String::strip)
                .filter(systemUsers::contains)
                .map(name ->
                    new Problem(
                        "spec.options." + option,
                        name,
                        "remove it, because this is a system account of the UnitSet")))
        .toList();
  }

  /** Rejects the options with which a database would not belong to the owner that it names. */
  private static List<Problem> optionsAgainstOwner(Declaration declared, Engine engine) {
    JsonNode given = declared.desired().path(ProvisionDescriptor.OPTIONS);
    return declared.ownerOptions(engine).entrySet().stream()
        .filter(needed ->
            !given.path(needed.getKey()).asText(needed.getValue()).equals(needed.getValue()))
        .map(needed ->
            new Problem(
                "spec.options." + needed.getKey(),
                given.path(needed.getKey()).asText(),
                "omit it, because spec.owner sets it to \"%s\"".formatted(needed.getValue())))
        .toList();
  }

  /** Rejects fields that only other engines support. */
  private static List<Problem> unsupportedFields(
      Declaration declared, Provision provision, String engine) {
    String known =
        OPTIONAL.stream()
            .filter(provision.parameters()::contains)
            .map("spec."::concat)
            .collect(Collectors.joining(", "));
    ObjectNode given = declared.parameters(provision);
    return OPTIONAL.stream()
        .filter(name -> given.has(name) && !provision.parameters().contains(name))
        .map(name ->
            new Problem(
                "spec." + name,
                given.get(name).isTextual() ? given.get(name).asText() : given.get(name).toString(),
                "omit it, because %s has none%s"
                    .formatted(engine, known.isEmpty() ? "" : "; supported fields: " + known)))
        .toList();
  }
}
