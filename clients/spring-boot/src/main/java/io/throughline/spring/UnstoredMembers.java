package io.throughline.spring;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Reports members that the application or a library has started without Throughline, before the application takes requests. */
record UnstoredMembers(ObjectProvider<HazelcastInstance> beans, ThroughlineProperties properties)
        implements SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        // This creates lazy beans, so it comes first. On other grids they stay lazy, and a stock member may open its
        // store later.
        List<String> required = properties.namesDropInGrid()
                ? beans.stream().map(HazelcastInstance::getName).toList()
                : List.of();
        List<String> unstored = Hazelcast.getAllHazelcastInstances().stream()
                .filter(member -> Throughline.of(member).isEmpty())
                .map(HazelcastInstance::getName)
                .toList();
        if (unstored.isEmpty()) {
            return;
        }
        String message = "Throughline did not start the Hazelcast member " + String.join(", ", unstored)
                + ", so its maps are not stored unless its settings name a map store. Set throughline.mode to member, and replace your"
                + " HazelcastInstance bean with a Config bean. Give a library the instance name of that Config.";
        if (!required.isEmpty() && unstored.containsAll(required)) {
            throw new StartRefusedException(message);
        }
        LoggerFactory.getLogger(UnstoredMembers.class).warn("{}", message);
    }
}
