package io.rollcall.client.internal.transport;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.loop.Loop;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Clock, random numbers, threads and network of a {@link RegistryClient}. With simulated parts, the same client runs in
 * a simulator. {@link RegistryClient#start(ClientSettings)} uses the real ones.
 *
 * @param loop runs everything that changes the client's state
 * @param clock time of day, for versions of the instance and the age of a snapshot
 * @param random used on the loop, for the order of servers and the jitter of delays
 * @param randomOfCaller returns a generator that the calling thread may use; called for each choice
 * @param transport sends requests to the servers
 * @param background writes the snapshot, and runs actions attached to the stages of look-ups; must allow two tasks at
 *     once
 * @param callbacks runs listeners, subscribers and actions attached to all other stages, one at a time
 * @param closing runs once, at the end of {@link RegistryClient#close}
 */
public record ClientEnvironment(
        Loop loop,
        InstantSource clock,
        RandomGenerator random,
        Supplier<RandomGenerator> randomOfCaller,
        RegistryTransport transport,
        Executor background,
        Executor callbacks,
        Runnable closing) {}
