/** UPM's own accounts in the file realm, and the rotation of the administrator's password. */
@NullMarked
package io.upm.plugin.elasticsearch.account;

import org.jspecify.annotations.NullMarked;
