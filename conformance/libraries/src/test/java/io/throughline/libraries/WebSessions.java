package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.Client;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.web.WebFilter;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import javax.servlet.http.HttpSession;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.FilterDef;
import org.apache.tomcat.util.descriptor.web.FilterMap;

/** hazelcast-wm in two web applications of one Tomcat, which share their sessions only through the map. */
final class WebSessions implements Library {

    private final Tomcat tomcat = new Tomcat();
    private final HttpClient browser = HttpClient.newHttpClient();
    private final Site site;

    WebSessions(HazelcastInstance hazelcast, Site site) throws LifecycleException {
        this.site = site;
        tomcat.setBaseDir(Path.of("target", "tomcat").toAbsolutePath().toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        deploy("/left", hazelcast);
        deploy("/right", hazelcast);
        tomcat.start();
    }

    private void deploy(String path, HazelcastInstance hazelcast) {
        FilterDef filter = new FilterDef();
        filter.setFilterName("sessions");
        filter.setFilterClass(WebFilter.class.getName());
        filter.addInitParameter("instance-name", hazelcast.getName());
        filter.addInitParameter("use-client", String.valueOf(hazelcast.getLocalEndpoint() instanceof Client));
        filter.addInitParameter("map-name", "web-sessions");
        filter.addInitParameter("sticky-session", "false");
        filter.addInitParameter("shutdown-on-destroy", "false");
        FilterMap mapping = new FilterMap();
        mapping.setFilterName("sessions");
        mapping.addURLPattern("/*");
        Context context = tomcat.addContext(path, null);
        context.addFilterDef(filter);
        context.addFilterMap(mapping);
        Tomcat.addServlet(context, "visits", new Visits()).addMapping("/*");
    }

    @Override
    public void firstUse() throws Exception {
        assertThat(visit("ada", "/left/")).isEqualTo(1);
        assertThat(visit("ada", "/right/")).isEqualTo(2);
        assertThat(visit("bob", "/left/")).isEqualTo(1);
    }

    @Override
    public void afterIdleSeconds() throws Exception {
        assertThat(visit("ada", "/left/")).isEqualTo(3);
        assertThat(visit("bob", "/right/logout")).isEqualTo(2);
    }

    @Override
    public void afterRestart(boolean stored) throws Exception {
        assertThat(visit("ada", "/right/")).isEqualTo(stored ? 4 : 1);
        assertThat(visit("bob", "/left/")).isEqualTo(1);
    }

    /** Returns the number of this visit. A user keeps the first cookie for good, even after a logout. */
    private int visit(String user, String path) throws IOException, InterruptedException {
        Path cookie = site.folder().resolve(user + ".cookie");
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + path));
        if (Files.exists(cookie)) {
            request.header("Cookie", Files.readString(cookie));
        }
        HttpResponse<String> response = browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        for (String header : response.headers().allValues("Set-Cookie")) {
            if (header.startsWith("hazelcast.sessionId=") && !Files.exists(cookie)) {
                Files.writeString(cookie, header.split(";")[0]);
            }
        }
        return Integer.parseInt(response.body());
    }

    @Override
    public void stop() throws LifecycleException {
        tomcat.stop();
        tomcat.destroy();
    }

    /** A member of its own process does not have this class. */
    private record Count(int visits) implements Serializable {}

    private static final class Visits extends HttpServlet {

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            HttpSession session = request.getSession();
            int visits = session.getAttribute("count") instanceof Count count ? count.visits() + 1 : 1;
            session.setAttribute("count", new Count(visits));
            if ("/logout".equals(request.getPathInfo())) {
                session.invalidate();
            }
            response.getWriter().print(visits);
        }
    }
}
