package io.upm.runtime.unit.pod;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds security contexts for the "restricted" Pod Security Standard. Values that the template
 * sets are kept.
 */
public final class PodSecurity {
  private PodSecurity() {}

  static PodSecurityContext pod(@Nullable PodSecurityContext given, PodIds ids) {
    PodSecurityContext template = given == null ? new PodSecurityContext() : given;
    var context = new PodSecurityContextBuilder(template);
    context
        .withRunAsNonRoot(or(template, PodSecurityContext::getRunAsNonRoot, true))
        .withRunAsUser(or(template, PodSecurityContext::getRunAsUser, ids.user()))
        .withRunAsGroup(or(template, PodSecurityContext::getRunAsGroup, ids.group()))
        .withFsGroup(or(template, PodSecurityContext::getFsGroup, ids.group()))
        .withFsGroupChangePolicy(
            or(template, PodSecurityContext::getFsGroupChangePolicy, "OnRootMismatch"));
    if (template.getSeccompProfile() == null) {
      context.withNewSeccompProfile().withType("RuntimeDefault").endSeccompProfile();
    }
    return context.build();
  }

  public static SecurityContext container(@Nullable SecurityContext given) {
    SecurityContext template = given == null ? new SecurityContext() : given;
    var context = new SecurityContextBuilder(template);
    context
        .withAllowPrivilegeEscalation(
            or(template, SecurityContext::getAllowPrivilegeEscalation, false))
        .withReadOnlyRootFilesystem(or(template, SecurityContext::getReadOnlyRootFilesystem, true));
    if (template.getCapabilities() == null) {
      context.withNewCapabilities().withDrop("ALL").endCapabilities();
    }
    return context.build();
  }

  private static <C, V> V or(C context, Function<C, @Nullable V> field, V otherwise) {
    V value = field.apply(context);
    return value == null ? otherwise : value;
  }
}
