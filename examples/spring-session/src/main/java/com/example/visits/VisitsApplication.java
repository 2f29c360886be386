package com.example.visits;

import jakarta.servlet.http.HttpSession;
import java.security.Principal;
import java.time.Instant;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts a user's visits behind a login form. Spring Boot sets up the form, the Hazelcast client and the session repository. */
@SpringBootApplication
@RestController
public class VisitsApplication {

    private final FindByIndexNameSessionRepository<?> sessions;

    VisitsApplication(FindByIndexNameSessionRepository<?> sessions) {
        this.sessions = sessions;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(VisitsApplication.class, arguments);
    }

    @GetMapping(path = "/", produces = "text/plain")
    String visit(Principal user, HttpSession session) {
        int visits = session.getAttribute("visits") instanceof Integer before ? before + 1 : 1;
        session.setAttribute("visits", visits);
        return "Hello, " + user.getName() + ". This is visit " + visits + ".";
    }

    /** Returns when each of the user's sessions began. */
    @GetMapping("/sessions")
    List<Instant> sessionsOf(Principal user) {
        return sessions.findByPrincipalName(user.getName()).values().stream()
                .map(Session::getCreationTime)
                .sorted()
                .toList();
    }
}
