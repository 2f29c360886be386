package io.throughline.mapstore.hazelcast.correction.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastOverloadException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.spi.impl.operationservice.OperationService;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GivenKeysTest {

    /** Whoever has called {@code loadAll} waits until it has ended. */
    @Test
    void a_load_that_hazelcast_does_not_even_begin_has_ended() {
        OperationService overloaded = (OperationService) Proxy.newProxyInstance(
                OperationService.class.getClassLoader(),
                new Class<?>[] {OperationService.class},
                (self, method, arguments) -> {
                    throw new HazelcastOverloadException("too many invocations");
                });
        List<Data> keys = List.of(new HeapData(new byte[8]));
        AtomicInteger ended = new AtomicInteger();
        new GivenKeys(overloaded, "kv", 1, ended::incrementAndGet).load(keys);
        assertThat(ended).hasValue(1);
    }
}
