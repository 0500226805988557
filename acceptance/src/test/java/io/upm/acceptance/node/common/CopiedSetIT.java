package io.upm.acceptance.node.common;

import io.upm.acceptance.node.support.CopiedSetScenario;
import org.junit.jupiter.api.Tag;

@Tag("hub")
@Tag("two-clusters")
@Tag("postgresql")
@Tag("mysql")
class CopiedSetIT extends CopiedSetScenario {}
