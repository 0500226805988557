package io.upm.acceptance.node.proxysql;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.EnabledIf;

/** Marks a test that needs ProxySQL's server, which no package registry has. */
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
    value = "io.upm.acceptance.node.support.ProxiedSet#hasProxysql",
    disabledReason = "only with PROXYSQL or PROXYSQL_IMAGE")
@interface NeedsProxysql {}
