package io.throughline.spring;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientNetworkConfig;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.tls.GridTls;
import io.throughline.tls.client.TlsLoader;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives a client its login, and TLS with it. */
record SecureClient(LoginProperties login, @Nullable SecurityConfig grid) {

    /** A client may run without a usable throughline.yaml. */
    static SecureClient of(LoginProperties login, Path throughlineYaml) {
        try {
            return new SecureClient(login, GridConfigReader.readSecurity(throughlineYaml));
        } catch (GridConfigException unusable) {
            return new SecureClient(login, null);
        }
    }

    /** @throws StartRefusedException if a setting is missing, or no member lets the user in */
    void prepare(ClientConfig settings) {
        if (login.user() != null || login.password() != null) {
            settings.getSecurityConfig()
                    .setUsernamePasswordIdentityConfig(
                            given("user", login.user()), given("password", login.password()));
        }
        if (!settings.getSecurityConfig().hasIdentityConfig()) {
            if (login.isGiven() || (grid != null && grid.isRequired())) {
                throw new StartRefusedException(
                        "This grid needs a login. Set throughline.login.user and throughline.login.password.");
            }
            return;
        }
        boolean hasTls = settings.getClassLoader() instanceof TlsLoader;
        if (!hasTls && !login.isGiven() && grid == null) {
            return; // Nothing says that this login is meant for a secure grid.
        }
        if (!hasTls || login.authority() != null || login.memberName() != null) {
            enableTls(settings);
        }
        if (!settings.getConnectionStrategyConfig().isAsyncStart()) {
            tryLogin(settings);
        }
    }

    private static String given(String key, @Nullable String value) {
        if (value == null || value.isEmpty()) {
            throw new StartRefusedException(
                    "throughline.login." + key + " is missing or empty. A login needs a user and a password.");
        }
        return value;
    }

    private void enableTls(ClientConfig settings) {
        Path authority = login.authority() != null || grid == null
                ? login.authority()
                : grid.tls().authority();
        if (authority == null) {
            throw new StartRefusedException(
                    "throughline.login.authority is missing, and a password is never sent without TLS."
                            + " Name the certificate of the grid's authority, which is config/tls/ca.pem by default.");
        }
        String usualName =
                grid == null ? GridTls.DEFAULT_MEMBER_NAME : grid.tls().memberName();
        try {
            GridTls.enable(settings, authority, Objects.requireNonNullElse(login.memberName(), usualName));
        } catch (IllegalArgumentException unusable) {
            throw new StartRefusedException("throughline.login.authority: " + unusable.getMessage(), unusable);
        }
    }

    /**
     * Hazelcast repeats a refused login for ever. A time limit on the application's own client would also end it during a later outage, so
     * a second client tries first.
     */
    private void tryLogin(ClientConfig settings) {
        ClientConfig trial = new ClientConfig()
                .setClusterName(settings.getClusterName())
                .setNetworkConfig(new ClientNetworkConfig(settings.getNetworkConfig()))
                .setSecurityConfig(settings.getSecurityConfig())
                .setClassLoader(settings.getClassLoader());
        trial.getProperties().putAll(settings.getProperties());
        trial.getConnectionStrategyConfig()
                .getConnectionRetryConfig()
                .setClusterConnectTimeoutMillis(login.timeout().toMillis());
        try {
            HazelcastClient.newHazelcastClient(trial).shutdown();
        } catch (IllegalStateException notConnected) {
            throw new StartRefusedException(
                    "No member has let this application in within "
                            + login.timeout().toSeconds()
                            + " s (throughline.login.timeout). Check the user, the password and the authority, and that a member is running."
                            + " Hazelcast's warnings above give the cause.",
                    notConnected);
        }
    }
}
