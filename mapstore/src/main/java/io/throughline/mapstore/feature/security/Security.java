package io.throughline.mapstore.feature.security;

import com.github.benmanes.caffeine.cache.Ticker;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.codec.ContinuousQueryAddListenerCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.internal.nio.Connection;
import io.micrometer.core.instrument.Gauge;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.ConnectionNeeds;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.feature.security.Sessions.Session;
import io.throughline.mapstore.grants.Grants;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.transport.Transport;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.mapstore.internal.MemberSecurity.Login;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets only users into a member, and only as far as PostgreSQL's grants go (docs/operations/security.md).
 *
 * <p><b>Invariant.</b> No request of a client runs unless its connection has logged in and its user has the right.
 *
 * <p><b>Why it holds.</b> Hazelcast makes every task through {@link ClientMessages}, whose first link is this feature. Speed-ups that
 * answer without running a task still ask that chain for it. The link is in place before the member accepts connections, or the member
 * does not start. A type of message that {@link MessageRules} lacks is refused. Members' own traffic is {@link Transport}'s concern.
 */
public final class Security implements Feature, MemberSecurity {

    private static final int WAITING_CHECKS = 200;
    private static final long REVIEW_MILLIS = 1_000;

    private final MemberCore core;
    private final Transport transport;
    private final Users users;
    private final Sessions sessions;
    private final SecurityLog log;
    private final Answers answers;
    private final Passwords passwords;
    private final RequestCheck requests = new RequestCheck();
    private final Map<MemberShard, ModeRecorder> recorders = new ConcurrentHashMap<>();
    private final ExecutorService watches = Executors.newCachedThreadPool(Daemons.named("throughline-grants"));
    private final ExecutorService checks = new ThreadPoolExecutor(
            ConnectionNeeds.FOR_LOGINS,
            ConnectionNeeds.FOR_LOGINS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_CHECKS),
            Daemons.named("throughline-logins"));

    public Security(MemberCore core, Transport transport) {
        this.core = core;
        this.transport = transport;
        this.sessions = new Sessions(transport.settings(), this::user);
        this.users = new Users(core, transport.settings(), sessions::review);
        this.log = new SecurityLog(core.meters(), core.refusals());
        this.answers = new Answers(core.member().engine());
        this.passwords = new Passwords(new PostgresLogin(core.config(), users)::check, checks, Ticker.systemTicker());
    }

    Users users() {
        return users;
    }

    private @Nullable User user(String name) {
        return users.named(name);
    }

    @Override
    public void install() {
        ClientLogins logins = new ClientLogins(this, transport, users, sessions, log, answers);
        ClientMessages.Link link = (message, connection, next) -> {
            Session session = sessions.of(connection);
            if (session == null) {
                return logins.taskFor(message, connection, next);
            }
            MessageTask repeat = logins.taskForRepeat(session, message, connection, next);
            return repeat == null ? taskFor(session, message, connection, next) : repeat;
        };
        if (!core.patches().install(Patch.SECURITY, hooks -> {
            hooks.messages().add(ClientMessages.Stage.SECURITY, link);
            hooks.lists().filterWith(this::mayOpen);
        })) {
            throw new StartRefusedException(
                    core.config().file()
                            + " has the block security, but this Hazelcast does not let Throughline check its clients. Use Hazelcast 5.7.0");
        }
        core.member().hazelcast().getUserContext().put(KEY, this);
        core.member().engine().getLocalMember().setAttribute(ATTRIBUTE, "1");
    }

    private MessageTask taskFor(
            Session session, ClientMessage message, Connection connection, MessageTaskFactory next) {
        User user = session.user();
        if (user == null) {
            return next.create(message, connection);
        }
        String denial = requests.denial(user, message);
        if (denial == null) {
            return message.getMessageType() == ContinuousQueryAddListenerCodec.REQUEST_MESSAGE_TYPE
                    ? new QueryCacheListener(message, answers.engine().getNode(), connection, session)
                    : ListenerPredicate.guard(
                            message,
                            next.create(requests.withoutForbiddenProxies(user, message), connection),
                            answers.engine().getSerializationService());
        }
        return (Answers.Task) () -> answers.fail(
                message,
                connection,
                log.denial(user.name(), new RefusedException(ErrorCode.ACCESS_DENIED, denial, null)));
    }

    /** A client opens what is listed. For a reliable topic, a cache or a map with a Near Cache, that takes a request which could be denied. */
    private boolean mayOpen(Connection connection, String service, String name) {
        Session session = sessions.of(connection);
        if (session == null) {
            return false;
        }
        User user = session.user();
        return user == null || requests.mayOpen(user, name, service);
    }

    @Override
    public void attach(MemberShard attached) {
        ShardGrants shard = users.grantsOf(attached);
        attached.add(shard);
        attached.add(recorders.computeIfAbsent(
                attached,
                _ -> new ModeRecorder(
                        attached.pool(),
                        CommitGuard.of(core.config()),
                        () -> settings().mode())));
        Gauge.builder("throughline.grants.age", shard, grants -> grants.age().toMillis() / 1e3)
                .baseUnit("seconds")
                .description("Time since this member last read the shard's grants")
                .tag("shard", shard.name())
                .register(core.meters());
    }

    @Override
    public void beforeRouting(Placement next) {
        users.follow(next);
        recorders.keySet().retainAll(core.shards());
    }

    @Override
    public void start() {
        new SecurityMeters(this).bindTo(core.meters());
        watches.execute(this::followSettings);
    }

    private void followSettings() {
        PeriodicTask task = new PeriodicTask("reviews the clients' connections", watches::isShutdown);
        AtomicReference<SecurityConfig> applied = new AtomicReference<>(settings());
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Thread.sleep(REVIEW_MILLIS);
            } catch (InterruptedException closed) {
                return;
            }
            task.run(() -> {
                transport.settings().readAgain();
                // A member that the others turn away must not speak for the grid.
                if (core.member().isAdmitted() && core.membership().hearsMajority()) {
                    recorders.values().forEach(ModeRecorder::record);
                }
                if (!settings().equals(applied.get())) {
                    users.update();
                    applied.set(settings());
                }
                sessions.review();
            });
        }
    }

    @Override
    public SecurityConfig settings() {
        return transport.settings().current();
    }

    @Override
    public MemberSecurity.Status status() {
        return new MemberSecurity.Status(
                settings().mode(), sessions.unprotected(), transport.plainMembers(), transport.certificatesEnd());
    }

    @Override
    public CompletableFuture<Login> logIn(String name, String password, InetAddress from) {
        return users.readSoon()
                .thenCompose(read -> check(name, password, from))
                .exceptionally(failure -> new Verdict(Login.UNCHECKED, failure.toString()))
                .thenApply(verdict -> {
                    log.login(user(name), from, verdict);
                    return verdict.login();
                });
    }

    /** Only the names of users reach PostgreSQL. */
    private CompletableFuture<Verdict> check(String name, String password, InetAddress from) {
        if (!users.areKnown()) {
            return CompletableFuture.completedFuture(
                    new Verdict(Login.UNCHECKED, "this member has not read the grants of every shard yet"));
        }
        if (user(name) == null) {
            return refused("it names no role that has LOGIN and CONNECT, has not expired, and inherits from "
                    + UserGroup.USERS.role(
                            core.config().database().credentials().user()) + " on every shard");
        }
        // PostgreSQL's protocol would end the password at a NUL.
        return password.isEmpty() || password.indexOf('\0') >= 0
                ? refused("the password is empty or has a NUL")
                : passwords.check(name, password, from);
    }

    private static CompletableFuture<Verdict> refused(String detail) {
        return CompletableFuture.completedFuture(new Verdict(Login.REFUSED, detail));
    }

    @Override
    public void require(String name, Right right, @Nullable String map) {
        User user =
                Objects.requireNonNullElseGet(user(name), () -> new User(name, Grants.NONE, core.config(), List.of()));
        String missing = map == null ? user.lacks(right) : user.lacksOnMap(right, map);
        if (missing != null) {
            RefusedException denial = new RefusedException(
                    ErrorCode.ACCESS_DENIED,
                    "user '" + name + "' may not " + right.name().toLowerCase(Locale.ROOT)
                            + (map == null
                                    ? " the grid. "
                                    : " map '" + SecurityLog.shown(map) + "'. " + user.doubtAboutName(map))
                            + missing,
                    null);
            log.denial(name, denial);
            throw denial;
        }
    }

    @Override
    public void close() {
        watches.shutdownNow();
        checks.shutdownNow();
    }
}
