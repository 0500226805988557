package io.upm.acceptance.standby;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Loads the simulation and the kit's standby package again, without one fix. It redirects the calls
 * of one method to that of the same name in {@code FaultyRules}, so the product needs no switch.
 */
final class MutantLoader extends ClassLoader {
  private static final String KIT = "io.upm.plugin.kit.standby.";
  private static final Set<String> CALLERS =
      Set.of(KIT + "StandbyFollower", KIT + "PromotionTracker");

  private final String method;

  /** Creates a loader that redirects the calls of {@code method} in the {@link #CALLERS}. */
  MutantLoader(String method) {
    super(MutantLoader.class.getClassLoader());
    this.method = method;
  }

  /** Returns the violation of one history. */
  Optional<?> run(long seed) throws ReflectiveOperationException {
    var run =
        loadClass(StandbyHistory.class.getName()).getDeclaredMethod("violationOf", long.class);
    run.setAccessible(true);
    return (Optional<?>) run.invoke(null, seed);
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith(KIT) && !name.startsWith(getClass().getPackageName())) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] original = Objects.requireNonNull(file, name).readAllBytes();
      byte[] code = CALLERS.contains(name) ? mutate(original) : original;
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] mutate(byte[] original) {
    var files =
        ClassFile.of(
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofClassLoading(MutantLoader.class.getClassLoader())));
    return files.transformClass(
        files.parse(original),
        ClassTransform.transformingMethodBodies((code, element) -> {
          if (element instanceof InvokeInstruction call && call.name().equalsString(method)) {
            code.invokestatic(
                ClassDesc.of(KIT + "FaultyRules"),
                method,
                call.opcode() == Opcode.INVOKESTATIC
                    ? call.typeSymbol()
                    : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
          } else {
            code.with(element);
          }
        }));
  }
}
