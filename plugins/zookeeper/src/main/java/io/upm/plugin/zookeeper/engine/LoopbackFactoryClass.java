package io.upm.plugin.zookeeper.engine;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Generates a connection factory that binds the plaintext client port to the loopback address.
 *
 * <p>ZooKeeper 3.8 and 3.9 have no setting for that. Every member needs a plaintext port in the
 * dynamic configuration, and {@code clientPortAddress} must agree with it. Changing the address
 * there takes a reconfiguration for each member, which a running server fails to apply: it binds
 * the new address before it releases the old one. {@code serverCnxnFactory} is ZooKeeper's
 * extension point, and takes effect with a restart like any other parameter.
 *
 * <p>The class is generated so that the plugin needs neither ZooKeeper's jar nor a second
 * compilation for the image's older Java. It depends on no input, and equals:
 *
 * {@snippet :
 * public class UpmLoopbackCnxnFactory extends NettyServerCnxnFactory {
 *   public void configure(InetSocketAddress address, int max, int backlog, boolean secure) {
 *     super.configure(secure ? address : loopback(address), max, backlog, secure);
 *   }
 *
 *   public void reconfigure(InetSocketAddress address) {
 *     super.reconfigure(loopback(address));
 *   }
 * }
 * }
 *
 * <p>It is in ZooKeeper's package, because the superclass has no public constructor. An override
 * whose signature no longer matches would leave the port open, so {@code RequireTlsIT} must pass
 * for each new release series.
 */
final class LoopbackFactoryClass {
  private static final ClassDesc PARENT =
      ClassDesc.of("org.apache.zookeeper.server.NettyServerCnxnFactory");
  private static final ClassDesc ADDRESS = ClassDesc.of("java.net.InetSocketAddress");
  private static final MethodTypeDesc CONFIGURE =
      MethodTypeDesc.of(CD_void, ADDRESS, CD_int, CD_int, CD_boolean);
  private static final MethodTypeDesc RECONFIGURE = MethodTypeDesc.of(CD_void, ADDRESS);

  private LoopbackFactoryClass() {}

  /** Puts the class on the server's class path. */
  static void install(Instance instance) throws IOException {
    Files.createDirectories(file(instance).resolveSibling(""));
    Files.write(file(instance), generate());
  }

  static void uninstall(Instance instance) throws IOException {
    Files.deleteIfExists(file(instance));
  }

  static boolean isInstalled(Instance instance) {
    return Files.exists(file(instance));
  }

  private static Path file(Instance instance) {
    return ZookeeperConfig.classes(instance)
        .resolve(ZookeeperConfig.LOOPBACK_FACTORY.replace('.', '/') + ".class");
  }

  private static byte[] generate() {
    return ClassFile.of()
        .build(
            ClassDesc.of(ZookeeperConfig.LOOPBACK_FACTORY),
            type ->
                type.withVersion(ClassFile.JAVA_8_VERSION, 0)
                    .withSuperclass(PARENT)
                    .withMethodBody(
                        INIT_NAME,
                        MTD_void,
                        ClassFile.ACC_PUBLIC,
                        code -> code.aload(0).invokespecial(PARENT, INIT_NAME, MTD_void).return_())
                    .withMethodBody(
                        "configure",
                        CONFIGURE,
                        ClassFile.ACC_PUBLIC,
                        LoopbackFactoryClass::configure)
                    .withMethodBody(
                        "reconfigure",
                        RECONFIGURE,
                        ClassFile.ACC_PUBLIC,
                        LoopbackFactoryClass::reconfigure));
  }

  private static void configure(CodeBuilder code) {
    var callParent = code.newLabel();
    code.iload(4).ifne(callParent);
    replaceAddress(code);
    code.labelBinding(callParent).aload(0).aload(1).iload(2).iload(3).iload(4);
    code.invokespecial(PARENT, "configure", CONFIGURE).return_();
  }

  private static void reconfigure(CodeBuilder code) {
    replaceAddress(code);
    code.aload(0).aload(1).invokespecial(PARENT, "reconfigure", RECONFIGURE).return_();
  }

  /** Emits {@code address = new InetSocketAddress("127.0.0.1", address.getPort())}. */
  private static void replaceAddress(CodeBuilder code) {
    code.new_(ADDRESS).dup().ldc("127.0.0.1");
    code.aload(1).invokevirtual(ADDRESS, "getPort", MethodTypeDesc.of(CD_int));
    code.invokespecial(ADDRESS, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String, CD_int)).astore(1);
  }
}
