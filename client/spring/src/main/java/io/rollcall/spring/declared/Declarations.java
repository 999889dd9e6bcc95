package io.rollcall.spring.declared;

import reactor.core.publisher.Flux;

/** One library's declarations of the services that the application calls. */
interface Declarations {
    /** Reads the current names. A name may occur more than once. */
    Flux<String> services();
}
