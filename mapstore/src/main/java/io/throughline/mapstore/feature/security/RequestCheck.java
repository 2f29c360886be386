package io.throughline.mapstore.feature.security;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.ForwardFrameIterator;
import com.hazelcast.client.impl.protocol.codec.ClientCreateProxiesCodec;
import com.hazelcast.client.impl.protocol.codec.MapEvictCodec;
import com.hazelcast.client.impl.protocol.codec.builtin.StringCodec;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.topic.impl.TopicService;
import com.hazelcast.transaction.impl.xa.XAService;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.feature.security.MessageRules.Rule;
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.access.EvictionMessage;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides whether a user may send a request. It reads names with Hazelcast's own codecs, and deserializes nothing. Immutable. */
final class RequestCheck {

    /** Every resilient client reports its fallbacks on this topic. */
    private static final String FALLBACKS_TOPIC = "throughline-fallbacks";

    /** What Hazelcast puts before the name of a cache, and before the name of a reliable topic's ringbuffer. */
    private static final Pattern INTERNAL_PREFIX = Pattern.compile("^(/hz/|_hz_rb_)");

    /** Clients name a query cache by a random UUID. */
    private static final Pattern QUERY_CACHE_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Rule OPENING = new Rule("ClientCreateProxy", Right.READ, MessageRules.Subject.PROXY);

    private final MessageRules rules = new MessageRules();

    /**
     * Returns the text of the denial, or null if the request may run.
     *
     * @throws RuntimeException if the request is malformed. Hazelcast then closes the connection.
     */
    @Nullable
    String denial(User user, ClientMessage request) {
        Rule rule = rules.of(request.getMessageType());
        if (rule == null) {
            return "user '" + user.name() + "' has sent a message of type 0x"
                    + Integer.toHexString(request.getMessageType())
                    + ", for which this member knows no right. Use a call of Hazelcast 5.7.";
        }
        if (user.isAdministrator()) {
            return null;
        }
        ForwardFrameIterator frames = request.frameIterator();
        frames.next();
        return switch (rule.subject()) {
            case NONE -> text(user, rule, rule.right(), "", "", user.lacks(rule.right()));
            case MAP -> onMap(user, rule, StringCodec.decode(frames));
            case INDEXED_MAP -> onIndex(user, rule, StringCodec.decode(frames));
            case EVICTED_MAP -> onEviction(user, rule, StringCodec.decode(frames), request);
            case NOTICED_MAP -> onNotice(user, rule, StringCodec.decode(frames));
            case STRUCTURE -> onStructure(user, rule, StringCodec.decode(frames));
            case PROXY -> onProxy(user, rule, StringCodec.decode(frames), StringCodec.decode(frames));
            case QUERY_CACHE -> onQueryCache(user, rule, StringCodec.decode(frames), StringCodec.decode(frames));
        };
    }

    /**
     * After a restart of the grid, a client creates all its proxies again with one request, and does nothing else until that succeeds. One
     * revoked map must not lock it out, so that request only loses the names that the user may not read. Other requests stay as they are.
     */
    ClientMessage withoutForbiddenProxies(User user, ClientMessage request) {
        if (request.getMessageType() != ClientCreateProxiesCodec.REQUEST_MESSAGE_TYPE) {
            return request;
        }
        ClientMessage allowed =
                ClientCreateProxiesCodec.encodeRequest(ClientCreateProxiesCodec.decodeRequest(request).stream()
                        .filter(proxy -> mayOpen(user, proxy.getKey(), proxy.getValue()))
                        .toList());
        allowed.setConnection(request.getConnection());
        return allowed.setCorrelationId(request.getCorrelationId());
    }

    boolean mayOpen(User user, String name, String service) {
        return onProxy(user, OPENING, name, service) == null;
    }

    /** Query caches and maps share one namespace of listeners, so destroying a query cache with a map's name would end that map's listeners. */
    private static @Nullable String onQueryCache(User user, Rule rule, String map, String id) {
        return QUERY_CACHE_ID.matcher(id).matches()
                ? onMap(user, rule, map)
                : "user '" + user.name() + "' may not use this query cache on map '" + SecurityLog.shown(map)
                        + "'. The id of a query cache must be a UUID.";
    }

    private static @Nullable String onProxy(User user, Rule rule, String name, String service) {
        if (service.equals(MapService.SERVICE_NAME)) {
            return onMap(user, rule, name);
        }
        if (service.equals(XAService.SERVICE_NAME) && name.equals(service) && rule.right() == Right.READ) {
            // A client's XAResource is a proxy too.
            return text(user, rule, Right.PROCESS, "service", name, user.lacks(Right.PROCESS));
        }
        return service.equals(TopicService.SERVICE_NAME) && name.equals(FALLBACKS_TOPIC)
                ? null
                : onStructure(user, rule, name);
    }

    /** Whoever may write or delete rows may drop their copies, as a resilient client does after a fallback. */
    private static @Nullable String onEviction(User user, Rule rule, String map, ClientMessage request) {
        GridMapConfig table = user.declarationOf(map);
        boolean onlyCopy = request.getMessageType() == EvictionMessage.TYPE
                || (request.getMessageType() == MapEvictCodec.REQUEST_MESSAGE_TYPE && CopyEviction.isMarked(request));
        if (table == null || (table.isPlain() && !onlyCopy)) {
            return onMap(user, rule, map);
        }
        return user.lacksOnMap(Right.DELETE, map) == null ? null : onMap(user, rule, Right.WRITE, map);
    }

    /** Only a writer may tell listeners of values. On a user's table, events only show the rows, so the right to delete is enough. */
    private static @Nullable String onNotice(User user, Rule rule, String map) {
        GridMapConfig table = user.declarationOf(map);
        return table != null && table.hasUserTable() && user.lacksOnMap(Right.DELETE, map) == null
                ? null
                : onMap(user, rule, map);
    }

    /** An index costs the writers of a map, so they decide. A read-only map has none, and belongs to its readers. */
    private static @Nullable String onIndex(User user, Rule rule, String map) {
        GridMapConfig table = user.declarationOf(map);
        UserTableConfig own = table == null ? null : table.userTable();
        return own != null && own.readOnly() ? onMap(user, rule, Right.READ, map) : onMap(user, rule, map);
    }

    private static @Nullable String onMap(User user, Rule rule, String map) {
        return onMap(user, rule, rule.right(), map);
    }

    private static @Nullable String onMap(User user, Rule rule, Right right, String map) {
        String missing = user.lacksOnMap(right, map);
        return missing == null ? null : text(user, rule, right, "map", map, user.doubtAboutName(map) + missing);
    }

    private static @Nullable String onStructure(User user, Rule rule, String name) {
        if (rule.call().equals("TopicPublish") && name.equals(FALLBACKS_TOPIC)) {
            return null;
        }
        String given = INTERNAL_PREFIX.matcher(name).replaceFirst("");
        return text(user, rule, rule.right(), "structure", given, user.lacksOnStructure(rule.right(), given));
    }

    private static @Nullable String text(
            User user, Rule rule, Right right, String kind, String name, @Nullable String missing) {
        if (missing == null) {
            return null;
        }
        // The protocol's names mislead: a put may travel as MapSet, and getMap as ClientCreateProxy.
        // But administrators' calls have so little in common that only the name says what was tried.
        String refused = right.privileges().isEmpty()
                ? "may not call " + rule.call()
                : "lacks the right '" + right.name().toLowerCase(Locale.ROOT) + "'";
        return "user '" + user.name() + "' " + refused
                + (kind.isEmpty() ? "" : " on " + kind + " '" + SecurityLog.shown(name) + "'") + ". " + missing;
    }
}
