package io.throughline.libraries;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import java.net.URI;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.hazelcast.HazelcastIndexedSessionRepository;

/** Spring Session's repository. Its type of session is not public, and is therefore a parameter here. */
final class SpringSessions<S extends Session> implements Library {

    private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

    /** The member deserializes these, and allowed-packages does not name them. */
    private static final List<Object> JDK_VALUES = List.of(new Timestamp(17), URI.create("/cart"));

    private final FindByIndexNameSessionRepository<S> sessions;
    private final List<String> events;

    private SpringSessions(FindByIndexNameSessionRepository<S> sessions, List<String> events) {
        this.sessions = sessions;
        this.events = events;
    }

    static Library open(HazelcastInstance hazelcast) {
        List<String> events = new CopyOnWriteArrayList<>();
        HazelcastIndexedSessionRepository repository = new HazelcastIndexedSessionRepository(hazelcast);
        repository.setApplicationEventPublisher(event -> {
            String user = ((AbstractSessionEvent) event).getSession().getAttribute(USER);
            events.add(user + " " + event.getClass().getSimpleName().replaceAll("Session|Event", ""));
        });
        repository.afterPropertiesSet();
        FindByIndexNameSessionRepository<? extends Session> sessions = repository;
        return new SpringSessions<>(sessions, events);
    }

    @Override
    public void firstUse() {
        for (String user : List.of("ada", "bob", "cy", "dee")) {
            S session = sessions.createSession();
            session.setAttribute(USER, user);
            sessions.save(session);
        }
        expectEvents("ada Created", "bob Created", "cy Created", "dee Created");

        // This session ends after its copy has left a grid's memory.
        S brief = sessionOf("dee");
        brief.setMaxInactiveInterval(Duration.ofSeconds(6));
        sessions.save(brief);
    }

    @Override
    public void afterIdleSeconds() {
        S updated = sessionOf("ada");
        updated.setAttribute("values", JDK_VALUES);
        sessions.save(updated);
        S renamed = sessionOf("bob");
        String oldId = renamed.getId();
        String newId = renamed.changeSessionId();
        sessions.save(renamed);
        sessions.deleteById(sessionOf("cy").getId());

        assertThat(sessions.findById(oldId)).isNull();
        assertThat(sessions.findByPrincipalName("bob")).containsOnlyKeys(newId);
        expectEvents("cy Deleted", "dee Expired");
    }

    @Override
    public void afterRestart(boolean stored) {
        assertThat(sessions.findByPrincipalName("bob")).hasSize(stored ? 1 : 0);
        assertThat(sessions.findByPrincipalName("cy")).isEmpty();
        assertThat(sessions.findByPrincipalName("dee")).isEmpty();
        if (stored) {
            S session = sessions.findById(sessionOf("ada").getId());
            assertThat(session.<Object>getAttribute("values")).isEqualTo(JDK_VALUES);
            sessions.deleteById(session.getId());
            expectEvents("ada Deleted");
        }
    }

    private S sessionOf(String user) {
        Map<String, S> found = sessions.findByPrincipalName(user);
        assertThat(found).as("the sessions of %s", user).hasSize(1);
        return found.values().iterator().next();
    }

    private void expectEvents(String... expected) {
        await().until(() -> events, seen -> seen.size() >= expected.length);
        assertThat(events).containsExactlyInAnyOrder(expected);
        events.clear();
    }
}
