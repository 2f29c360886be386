package io.throughline.mapstore.feature.events;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.codec.MapEvictCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapEvictMessageTask;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.access.NoticeMessage;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;

/** Takes the notices of resilient clients, from their connections and from within this member. Thread-safe. */
public final class DirectEvents implements Feature {

    /** A client repeats a notice until it is answered. A write that has been forgotten by then is heard twice. */
    private static final Duration REMEMBERED_FOR = Duration.ofMinutes(2);

    private static final int MOST_REMEMBERED = 50_000;

    private final MemberCore core;
    private final Set<Long> published = Collections.newSetFromMap(Caffeine.newBuilder()
            .expireAfterWrite(REMEMBERED_FOR)
            .maximumSize(MOST_REMEMBERED)
            .executor(Runnable::run)
            .<Long, Boolean>build()
            .asMap());

    public DirectEvents(MemberCore core) {
        this.core = core;
    }

    @Override
    public void install() {
        core.patches().install(Patch.DIRECT_EVENTS, hooks -> {
            hooks.messages().add(ClientMessages.Stage.NOTICES, this::taskFor);
            NoticeMessage.Sender sender =
                    notice -> NoticeOperation.invoke(core.member().engine(), notice);
            core.member().hazelcast().getUserContext().put(NoticeMessage.ATTRIBUTE, sender);
        });
    }

    @Override
    public MapFeature forMap(MapWiring map) {
        return new MapNotices(core, map, published);
    }

    /** A malformed message throws, and Hazelcast then closes its connection. */
    private MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        return message.getMessageType() == NoticeMessage.TYPE
                ? new Task(message, connection)
                : next.create(message, connection);
    }

    /** Hazelcast checks its login, and encodes its answer, as those of an evict. */
    private final class Task extends MapEvictMessageTask {

        private final NoticeMessage notice;

        Task(ClientMessage message, Connection connection) {
            super(message, core.member().engine().getNode(), connection);
            this.notice = NoticeMessage.decode(message);
        }

        @Override
        protected MapEvictCodec.RequestParameters decodeClientMessage(ClientMessage message) {
            MapEvictCodec.RequestParameters evict = new MapEvictCodec.RequestParameters();
            evict.name = notice.map();
            return evict;
        }

        @Override
        protected Operation prepareOperation() {
            return new NoticeOperation(notice);
        }
    }
}
