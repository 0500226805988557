package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.api.Database;
import io.upm.api.DatabaseSpec;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.DatabaseUserSpec.GrantSpec;
import io.upm.api.DatabaseUserSpec.PasswordReference;
import io.upm.api.Names;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.Provision;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.engine.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A Database or a DatabaseUser, in a common form.
 *
 * @param identity the parameters that identify it in the engine
 * @param desired the other parameters of the apply action
 * @param password the reference to its password, if it has one
 */
record Declaration(
    HasMetadata object,
    Subject subject,
    ProvisionSpec spec,
    ObjectNode identity,
    ObjectNode desired,
    Optional<PasswordReference> password,
    @Nullable ProvisionStatus status) {

  static Declaration of(Database object) {
    DatabaseSpec spec = object.getSpec();
    ObjectNode desired = JsonNodeFactory.instance.objectNode();
    options(desired, spec.options());
    return new Declaration(
        object,
        Subject.DATABASE,
        spec,
        named(object, spec),
        desired,
        Optional.empty(),
        object.getStatus());
  }

  static Declaration of(DatabaseUser object) {
    DatabaseUserSpec spec = object.getSpec();
    ObjectNode identity = named(object, spec);
    if (spec.host() != null) {
      identity.put(ProvisionDescriptor.HOST, spec.host());
    }
    PasswordReference password = object.passwordReference();
    ObjectNode desired = JsonNodeFactory.instance.objectNode();
    desired.put(ProvisionDescriptor.PASSWORD_KEY, password.key());
    var grants = desired.putArray(ProvisionDescriptor.GRANTS);
    for (GrantSpec grant : spec.grants()) {
      ObjectNode one = grants.addObject();
      one.put(ProvisionDescriptor.DATABASE, grant.database());
      var privileges = one.putArray(ProvisionDescriptor.PRIVILEGES);
      grant.privileges().forEach(privileges::add);
    }
    options(desired, spec.options());
    return new Declaration(
        object, Subject.USER, spec, identity, desired, Optional.of(password), object.getStatus());
  }

  private static void options(ObjectNode desired, Map<String, String> given) {
    if (!given.isEmpty()) {
      ObjectNode options = desired.putObject(ProvisionDescriptor.OPTIONS);
      given.forEach(options::put);
    }
  }

  private static ObjectNode named(HasMetadata object, ProvisionSpec spec) {
    return JsonNodeFactory.instance
        .objectNode()
        .put(
            ProvisionDescriptor.NAME,
            Objects.requireNonNullElse(spec.name(), object.getMetadata().getName()));
  }

  /** Returns its name in the engine. */
  String name() {
    return identity.path(ProvisionDescriptor.NAME).asText();
  }

  /** Returns what all declarations of its name in its set have in common. */
  String key() {
    return keyOf(name());
  }

  /** Returns the {@link #key} of a declaration with another name in the same set. */
  String keyOf(String nameInEngine) {
    return meta().getNamespace() + "/" + spec.unitSet() + "/" + nameInEngine;
  }

  /**
   * Returns its complete identity in the engine, so that two can be compared.
   *
   * @param defaultHost the host of a user who specifies none
   */
  ObjectNode identity(String defaultHost) {
    ObjectNode all = identity.deepCopy();
    return subject != Subject.USER || all.has(ProvisionDescriptor.HOST)
        ? all
        : all.put(ProvisionDescriptor.HOST, defaultHost);
  }

  /**
   * Returns the other objects that declare the same thing. One that is being deleted counts only
   * while it may still drop it.
   *
   * @param defaultHost as in {@link #identity(String)}
   */
  List<Declaration> duplicates(List<Declaration> ofSet, String defaultHost) {
    ObjectNode own = identity(defaultHost);
    return ofSet.stream()
        .filter(other -> !other.meta().getName().equals(meta().getName()))
        .filter(other -> !other.isBeingDeleted() || other.hasDropFinalizer())
        .filter(other -> other.name().equals(name()) && other.identity(defaultHost).equals(own))
        .toList();
  }

  /** Returns the parameters of the apply action. */
  ObjectNode parameters() {
    ObjectNode all = identity.deepCopy();
    all.setAll(desired);
    return all;
  }

  /**
   * Like {@link #parameters()}, but omits an empty list of grants if the action has no such
   * parameter.
   */
  ObjectNode parameters(Provision provision) {
    ObjectNode all = parameters();
    if (all.path(ProvisionDescriptor.GRANTS).isEmpty()
        && !provision.parameters().contains(ProvisionDescriptor.GRANTS)) {
      all.remove(ProvisionDescriptor.GRANTS);
    }
    return all;
  }

  /** Returns the name of a database's owner, if it declares one. */
  Optional<String> owner() {
    return spec instanceof DatabaseSpec database
        ? Optional.ofNullable(database.owner())
        : Optional.empty();
  }

  /** Returns the options that the engine needs for a database's owner, sorted by name. */
  Map<String, String> ownerOptions(Engine engine) {
    return new TreeMap<>(
        owner()
            .flatMap(user -> engine.ownership(name(), user))
            .map(Ownership::databaseOptions)
            .orElse(Map.of()));
  }

  /** Returns a copy with the {@link #ownerOptions} that it doesn't declare itself. */
  Declaration withOwnerOptions(Engine engine) {
    Map<String, String> options = ownerOptions(engine);
    if (options.isEmpty()) {
      return this;
    }
    ObjectNode all = desired.deepCopy();
    ObjectNode given = all.withObjectProperty(ProvisionDescriptor.OPTIONS);
    options.forEach((key, value) -> given.putIfAbsent(key, given.textNode(value)));
    return new Declaration(object, subject, spec, identity, all, password, status);
  }

  /** Returns a copy with another status. */
  Declaration with(@Nullable ProvisionStatus other) {
    return new Declaration(object, subject, spec, identity, desired, password, other);
  }

  /** Returns the label of its calls, whose value is the object's name. */
  String label() {
    return subject == Subject.DATABASE ? Names.LABEL_DATABASE : Names.LABEL_DATABASE_USER;
  }

  /** Returns the annotation with which a user requests another apply, or an empty string. */
  String applyAt() {
    Map<String, String> annotations = meta().getAnnotations();
    return annotations == null
        ? ""
        : annotations.getOrDefault(Names.ANNOTATION_APPLY, "")
            + annotations.getOrDefault(Names.ANNOTATION_ROTATE_PASSWORD, "");
  }

  /** Returns whether the object has the finalizer that delays its deletion until the drop. */
  boolean hasDropFinalizer() {
    return object.hasFinalizer(Names.FINALIZER_DROP);
  }

  boolean isBeingDeleted() {
    return meta().getDeletionTimestamp() != null;
  }

  ObjectMeta meta() {
    return object.getMetadata();
  }
}
