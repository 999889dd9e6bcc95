package io.rollcall.client.model.internal;

import io.rollcall.client.model.RegisteredInstance;
import java.util.List;

/** The instances of one application, in the order of the answer. Its name is in upper case. */
public record Application(String name, List<RegisteredInstance> instances) {
    public Application {
        instances = List.copyOf(instances);
    }
}
