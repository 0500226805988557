package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallSpec.SecretReference;
import io.upm.api.Owners;
import io.upm.runtime.engine.Provision;
import io.upm.runtime.kube.CallPurpose;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.spi.action.ProvisionDescriptor;
import java.util.List;
import java.util.Map;

/**
 * A GrpcCall to create. Has no side effects.
 *
 * @param name name of the GrpcCall; stable across crashes of the runtime, and different for any
 *     later work
 * @param hash hash of the declaration
 * @param unit the target Unit
 * @param action the engine's action
 */
record ProvisionCall(
    String name, String hash, String unit, String action, ObjectNode parameters, boolean drops) {
  static final int RETRIES = 3;

  private static final int DIGITS = 10;
  private static final String SETTLE = "-settle";
  private static final String CHECK = CallPurpose.CHECK_SUFFIX;
  private static final String DROP = "-drop";

  /** A drop call has no owner that would delete it, so it expires. */
  private static final int DROP_TTL_SECONDS = 600;

  /** Returns the call that applies the declaration. */
  static ProvisionCall apply(ProvisionView view, String hash, String unit) {
    return apply(view, "", hash, unit);
  }

  /** Returns the call that reapplies a declaration that the engine may have lost. */
  static ProvisionCall check(ProvisionView view, String hash, String unit) {
    return apply(view, CHECK, hash, unit);
  }

  private static ProvisionCall apply(ProvisionView view, String suffix, String hash, String unit) {
    Provision provision = view.provision().orElseThrow();
    return new ProvisionCall(
        nameOf(view, suffix, hash, unit),
        hash,
        unit,
        provision.apply(),
        view.declared().parameters(provision),
        false);
  }

  /** Returns the call that reapplies the declaration and discards the previous password. */
  static ProvisionCall discardPreviousPassword(ProvisionView view, String hash, String unit) {
    Provision provision = view.provision().orElseThrow();
    return new ProvisionCall(
        nameOf(view, SETTLE, hash, unit),
        hash,
        unit,
        provision.apply(),
        view.declared().parameters(provision).put(ProvisionDescriptor.DISCARD_FORMER, true),
        false);
  }

  /** Returns the call that drops the database or user. */
  static ProvisionCall drop(ProvisionView view, String unit) {
    return new ProvisionCall(
        nameOf(view, DROP, "", unit),
        "",
        unit,
        view.provision().orElseThrow().drop(),
        view.declared().identity().deepCopy(),
        true);
  }

  /** Returns the call that ends a dropped user's sessions on another Unit than the primary. */
  static ProvisionCall endSessions(ProvisionView view, String unit) {
    String action = ProvisionDescriptor.END_SESSIONS_ACTION;
    return new ProvisionCall(
        nameOf(view, DROP, action, unit),
        "",
        unit,
        action,
        view.declared().identity().deepCopy(),
        true);
  }

  /** Returns whether a call of this name only reapplies what the engine already has. */
  static boolean changesNoDeclaration(String name) {
    return name.endsWith(SETTLE) || isCheck(name);
  }

  static boolean isCheck(String name) {
    return name.endsWith(CHECK);
  }

  /** Returns whether a call is an unfinished drop that an object is waiting for. */
  static boolean isOpenDrop(GrpcCall call) {
    return call.getMetadata().getName().endsWith(DROP)
        && call.getMetadata().getOwnerReferences().isEmpty()
        && (call.getStatus() == null || !call.getStatus().ended());
  }

  /** Hashes the declaration, including the version of its Secret. */
  static String hash(Declaration declared, String secretVersion) {
    return CanonicalJson.hash(
        List.of(declared.parameters().toString(), secretVersion, declared.applyAt()));
  }

  /**
   * The name includes the last application and the spec's generation, so that reverting a change
   * gets a new call.
   */
  private static String nameOf(ProvisionView view, String suffix, String hash, String unit) {
    String before = view.applied().map(one -> one.time() + one.hash()).orElse("");
    ObjectMeta meta = view.declared().meta();
    return "%s-%s%s"
        .formatted(
            meta.getName(),
            CanonicalJson.hash(List.of(meta.getUid(), meta.getGeneration(), hash, unit, before))
                .substring(0, DIGITS),
            suffix);
  }

  /** Builds the GrpcCall. Unless it is a drop, the declaring object owns it. */
  GrpcCall call(ProvisionView view) {
    Declaration declared = view.declared();
    var metadata =
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace(declared.meta().getNamespace())
            .withLabels(Map.of(declared.label(), declared.meta().getName()));
    if (!drops) {
      metadata.withOwnerReferences(Owners.controller(declared.object()));
    }
    var call = new GrpcCall();
    call.setMetadata(metadata.build());
    call.setSpec(
        new GrpcCallSpec(
            unit,
            view.type().orElseThrow(),
            action,
            parameters,
            drops
                ? null
                : declared.password().map(one -> new SecretReference(one.name())).orElse(null),
            drops ? DROP_TTL_SECONDS : null,
            null,
            RETRIES,
            null));
    return call;
  }
}
