package io.throughline.member.console;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.io.Serializable;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs on another member and brings its {@link MemberFigures} back as JSON, which members of other versions can read. */
final class AskFigures implements Callable<byte[]>, HazelcastInstanceAware, Serializable {

    private static final long serialVersionUID = 1L;

    private final long since;
    private transient @Nullable HazelcastInstance hazelcast;

    /** @param since time of the latest sample that is known here */
    AskFigures(long since) {
        this.since = since;
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance instance) {
        hazelcast = instance;
    }

    @Override
    public byte[] call() throws IOException {
        HazelcastInstance member = hazelcast;
        Object own = member == null ? null : member.getUserContext().get(OwnFigures.class.getName());
        if (own instanceof OwnFigures figures) {
            return Json.MAPPER.writeValueAsBytes(figures.since(since));
        }
        throw new IllegalStateException("this member has no figures yet");
    }
}
