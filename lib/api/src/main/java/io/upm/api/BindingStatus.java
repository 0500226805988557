package io.upm.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * The reference to a connection Secret, as the Service Binding specification defines it for a
 * provisioned service.
 */
public record BindingStatus(@JsonPropertyDescription("Name of the Secret.") String name) {}
