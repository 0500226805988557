package io.upm.acceptance.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds all code of a plugin that a released agent can run, by following calls (rapid type
 * analysis). Java links a call when it first runs, so loading and trying the plugin would miss the
 * calls in rare branches.
 */
final class AgentSide {
  /** Methods of the released SPI that only the runtime calls. */
  private static final Set<String> RUNTIME_ONLY =
      Set.of(
          "EnginePlugin.topologies",
          "EnginePlugin.copies",
          "EnginePlugin.revisedDefaults",
          "EnginePlugin.announcesOnePort",
          "AgentAction.provision");

  private final ReleasedSpi released;
  private final String own;
  private final Map<JavaCodeUnit, String> ways = new HashMap<>();
  private final Deque<JavaCodeUnit> open = new ArrayDeque<>();
  private final Set<JavaClass> loaded = new HashSet<>();
  private final Map<JavaClass, String> made = new HashMap<>();
  private final Set<JavaMethod> called = new HashSet<>();
  private final Set<String> unlinked = new TreeSet<>();

  /**
   * @param own the name prefix of the classes whose calls are followed
   */
  AgentSide(JavaClass plugin, String own, ReleasedSpi released) {
    this.own = own;
    this.released = released;
    reach(plugin.getConstructor(), "agent");
    while (!open.isEmpty()) {
      while (!open.isEmpty()) {
        follow(open.remove());
      }
      Map.copyOf(made).forEach(this::dispatch);
    }
  }

  /** Returns the types and members that the released SPI lacks, each with its call chain. */
  Set<String> unlinked() {
    return unlinked;
  }

  /** Returns the names of the plugin classes that the agent loads. */
  List<String> classes() {
    return loaded.stream().map(JavaClass::getName).toList();
  }

  private void reach(JavaCodeUnit code, String way) {
    String further = "%s > %s.%s".formatted(way, code.getOwner().getSimpleName(), code.getName());
    if (isOwn(code.getOwner()) && ways.putIfAbsent(code, further) == null) {
      open.add(code);
      load(code.getOwner(), further);
      if (code instanceof JavaConstructor) {
        made.putIfAbsent(code.getOwner(), further);
      }
    }
  }

  private void load(JavaClass type, String way) {
    if (released.lacks(type.getName())) {
      unlinked.add(type.getName() + " by " + way);
    } else if (isOwn(type) && loaded.add(type)) {
      type.getStaticInitializer().ifPresent(code -> reach(code, way));
      above(type).forEach(each -> load(each, way));
    }
  }

  private void follow(JavaCodeUnit code) {
    String way = String.valueOf(ways.get(code));
    for (JavaAccess<?> access : code.getAccessesFromSelf()) {
      load(access.getTargetOwner(), way);
      access
          .getTarget()
          .resolveMember()
          .filter(member -> !(released.lacks(member) && hasFallback(access)))
          .ifPresent(member -> use(member, way));
    }
    code.getInstanceofChecks().forEach(check -> load(check.getRawType(), way));
    for (var named : code.getReferencedClassObjects()) {
      load(named.getRawType(), way);
      // The agent creates the parameter records of actions by reflection.
      if (named.getRawType().isRecord()) {
        named.getRawType().getConstructors().forEach(each -> reach(each, way));
      }
    }
  }

  private static boolean hasFallback(JavaAccess<?> access) {
    return access.getContainingTryBlocks().stream()
        .flatMap(block -> block.getCaughtThrowables().stream())
        .anyMatch(caught -> caught.isEquivalentTo(NoSuchMethodError.class));
  }

  private void use(JavaMember member, String way) {
    if (released.lacks(member)) {
      unlinked.add(member.getFullName() + " by " + way);
    }
    if (member instanceof JavaMethod method) {
      called.add(method);
    }
    if (member instanceof JavaCodeUnit code) {
      reach(code, way);
    }
  }

  /**
   * Resolves virtual calls by method name only. Bridge methods have other parameter types, and
   * following too many methods is safer than following too few.
   */
  private void dispatch(JavaClass type, String way) {
    var asked = new ArrayList<String>();
    above(type)
        .flatMap(each -> each.getMethods().stream())
        .filter(method -> called.contains(method) || isAskedFromOutside(method))
        .forEach(method -> asked.add(method.getName()));
    type.getAllMethods().stream()
        .filter(method -> asked.contains(method.getName()))
        .forEach(method -> reach(method, way));
  }

  private boolean isAskedFromOutside(JavaMethod method) {
    return !isOwn(method.getOwner())
        && !released.lacks(method)
        && !RUNTIME_ONLY.contains(method.getOwner().getSimpleName() + "." + method.getName());
  }

  private static Stream<JavaClass> above(JavaClass type) {
    return Stream.concat(
        type.getAllRawSuperclasses().stream(), type.getAllRawInterfaces().stream());
  }

  private boolean isOwn(JavaClass type) {
    return type.getName().startsWith(own);
  }
}
