/** Tests that the pages in {@code docs} match the product. */
package io.upm.acceptance.docs;
