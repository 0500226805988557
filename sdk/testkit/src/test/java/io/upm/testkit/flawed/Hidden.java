package io.upm.testkit.flawed;

import io.upm.testkit.paper.Paper;

/** The host can't instantiate this plugin, because the class isn't public. */
final class Hidden extends Paper {}
