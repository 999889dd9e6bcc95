package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.format.EurekaXml;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Encoding and decoding of one instance. */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class CodecBenchmark extends MicroBenchmark {
    private final Instance instance = new Fleet(1, 1).instance(0);
    private final byte[] json = EurekaJson.registration(instance);
    private final byte[] xml = EurekaXml.instance(new RegisteredInstance(
            instance,
            new Registration(
                    InstanceStatus.UNKNOWN,
                    Fleet.DIRTY,
                    Fleet.DIRTY,
                    0,
                    Fleet.DIRTY,
                    Fleet.DIRTY,
                    ActionType.ADDED,
                    false)));
    private final EncodedInstance encoded = EncodedInstance.of(instance);

    @Benchmark
    public RegisteredInstance readRegistrationJson() {
        return EurekaJson.readRegistration(json, Fleet.DIRTY);
    }

    @Benchmark
    public RegisteredInstance readRegistrationXml() {
        return EurekaXml.readRegistration(xml, Fleet.DIRTY);
    }

    /** Encodes and hashes the instance, as each registration does once. */
    @Benchmark
    public EncodedInstance encodeStatement() {
        return EncodedInstance.of(instance);
    }

    @Benchmark
    public Instance decodeStatement() {
        return encoded.instance();
    }
}
