package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.security.ICredentialsFactory;
import com.hazelcast.security.PasswordCredentials;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.internal.MemberSecurity;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The name and the password with which a Hazelcast client logs in to the members. Thread-safe. */
public final class ClientLogin {

    private final HazelcastClientInstanceImpl client;
    private final Credentials credentials;

    private ClientLogin(HazelcastClientInstanceImpl client, Credentials credentials) {
        this.client = client;
        this.credentials = credentials;
    }

    /** Returns null for a member, and for a client without a user's name. */
    public static @Nullable ClientLogin of(HazelcastInstance hazelcast) {
        if (!(hazelcast instanceof HazelcastClientProxy proxy)) {
            return null;
        }
        // The ClientConfig would not do, because the application may have changed it for its next client.
        ICredentialsFactory factory =
                proxy.client.getClusterDiscoveryService().current().getCredentialsFactory();
        if (!(factory.newCredentials() instanceof PasswordCredentials first) || first.getName() == null) {
            return null;
        }
        Secret password =
                new Secret(passwordOf(first), () -> passwordOf((PasswordCredentials) factory.newCredentials()));
        return new ClientLogin(proxy.client, new Credentials(first.getName(), password));
    }

    private static String passwordOf(PasswordCredentials credentials) {
        return Objects.requireNonNullElse(credentials.getPassword(), "");
    }

    /** The password follows the client's credentials factory, if it has one. */
    public Credentials credentials() {
        return credentials;
    }

    public boolean reachesMembers() {
        return !client.getConnectionManager().getActiveConnections().isEmpty();
    }

    /** Tells whether members without Throughline's security have taken this login, as those of Hazelcast Enterprise do. */
    public boolean isForeign() {
        Set<Member> members = client.getCluster().getMembers();
        return !members.isEmpty()
                && members.stream().allMatch(member -> member.getAttribute(MemberSecurity.ATTRIBUTE) == null);
    }
}
