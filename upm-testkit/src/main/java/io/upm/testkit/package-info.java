/** The TCK: the contract that every plugin must meet, as tests that the plugin's own build runs. */
@org.jspecify.annotations.NullMarked
package io.upm.testkit;
