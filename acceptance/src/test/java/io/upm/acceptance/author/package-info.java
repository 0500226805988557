/** Tests of plugins that are created and built outside of this repository. */
package io.upm.acceptance.author;
