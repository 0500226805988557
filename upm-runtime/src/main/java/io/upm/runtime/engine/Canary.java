package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;

/** A build that is active for some UnitSets only, as a test before it is rolled out to all. */
public record Canary(PluginKey key, CanaryRule rule) {}
