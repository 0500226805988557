package io.upm.testkit;

import io.upm.spi.EnginePlugin;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The TCK: the contract that every plugin must meet. One test class of a plugin extends this class
 * and supplies the plugin:
 *
 * <pre>{@code
 * class MyEngineContractTest extends EnginePluginContract {
 *   @Override
 *   public EnginePlugin plugin() {
 *     return new MyEnginePlugin();
 *   }
 * }
 * }</pre>
 *
 * <p>With the system property {@value PackageContract#ZIP}, the packaged plugin is tested too. The
 * zip exists only after {@code package}, so let the failsafe plugin run a separate test that
 * implements {@link PackageContract}, or this class a second time.
 *
 * <p>With {@value #REPORT}, the results are written to that file. It belongs in the zip as {@code
 * tck/report.json}, because a runtime may require it. With {@value #KEY}, it is signed.
 */
@ExtendWith(TckRecorder.class)
public abstract class EnginePluginContract
    implements DescriptorContract,
        ConfigContract,
        LifecycleContract,
        MetricsContract,
        LiveContract,
        ActionContract,
        TopologyContract,
        StateContract,
        PackageContract {
  /** The system property with the path of the report. Without it, no report is written. */
  public static final String REPORT = "upm.tck.report";

  /** The system property with the path of a private key in PEM that signs the report. */
  public static final String KEY = "upm.tck.key";

  @Override
  public abstract EnginePlugin plugin();
}
