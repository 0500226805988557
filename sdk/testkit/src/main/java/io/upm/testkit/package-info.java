/** The TCK: the contract that every plugin must meet, as tests that the plugin's own build runs. */
@NullMarked
package io.upm.testkit;

import org.jspecify.annotations.NullMarked;
