package io.upm.agent.supervise;

import io.upm.agent.account.PasswordRotator;
import io.upm.agent.config.ConfigApplier;
import io.upm.agent.config.LiveConfig;
import io.upm.agent.config.VerifiedConfig;
import io.upm.agent.document.DocumentStore;
import io.upm.agent.engine.DetachedEngine;
import io.upm.agent.plugin.PluginSlot;
import io.upm.agent.report.StatusHolder;

/**
 * The components that the supervisor uses.
 *
 * @param documents the desired state
 * @param plugins the active plugin
 * @param probation returns to the previous plugin if the active one fails
 * @param engine the engine's process
 * @param companion the plugin's optional second process
 * @param configs renders and activates configurations
 * @param live applies them to a running engine
 * @param verified the last configuration that is known to match the data
 * @param accounts rotates passwords
 * @param board receives the status
 */
public record SupervisorDependencies(
    DocumentStore documents,
    PluginSlot plugins,
    PluginProbation probation,
    DetachedEngine engine,
    DetachedEngine companion,
    ConfigApplier configs,
    LiveConfig live,
    VerifiedConfig verified,
    PasswordRotator accounts,
    StatusHolder board) {}
