package io.upm.runtime.provision;

import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.ProvisionStatus;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A kind of object that declares something inside an engine.
 *
 * @param label the label of its calls
 * @param fieldManager the field manager of its status
 * @param factory creates an empty object
 * @param reader extracts an object's declaration
 * @param access provides what applications need to use it
 */
record ProvisionKind<R extends CustomResource<?, ProvisionStatus>>(
    Class<R> type,
    String label,
    String fieldManager,
    Supplier<R> factory,
    Function<R, Declaration> reader,
    ClientAccess access) {}
