package io.throughline.spring;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.NearCaches;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.hazelcast.access.ClientLogin;
import java.nio.file.Path;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.StringUtils;

/**
 * Makes the application a client or a member of the grid. Beans are destroyed in the reverse order of their making: those with
 * maps first, then the Hazelcast instance, with which a member hands its partitions over, and its connections to the shards last.
 */
@AutoConfiguration(
        // Which leave it at the instance that is made here: Boot 3's, and Boot 4's.
        beforeName = {
            "org.springframework.boot.autoconfigure.hazelcast.HazelcastAutoConfiguration",
            "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration"
        })
@EnableConfigurationProperties({ThroughlineProperties.class, LoginProperties.class})
@Import({GridHealth.Boot3.class, GridHealth.Boot4.class})
public class ThroughlineAutoConfiguration {

    /** Not made where the file or the shards are not as they should be; the exception says what to correct. */
    @Bean
    @ConditionalOnProperty(name = "throughline.mode", havingValue = "member")
    Throughline throughline(
            ThroughlineProperties properties,
            LoginProperties login,
            ObjectProvider<MeterRegistry> meters,
            ApplicationContext application) {
        HazelcastVersion.check();
        if (login.isGiven()) {
            throw new StartRefusedException(
                    "throughline.login is for clients. A member proves itself by its certificate and has every right. Remove those keys, or set throughline.mode to client.");
        }
        return Throughline.open(properties.file(), registry(meters))
                // Others have taken its place, and the instance ends: who supervises the application starts it again.
                .onFenced(reason -> AvailabilityChangeEvent.publish(application, LivenessState.BROKEN));
    }

    /**
     * @param memberSettings a bean of the application's own takes the place of the file
     * @param clientSettings likewise
     */
    @Bean(destroyMethod = "shutdown")
    @ConditionalOnMissingBean
    HazelcastInstance hazelcastInstance(
            ThroughlineProperties properties,
            LoginProperties login,
            ObjectProvider<Throughline> throughline,
            ObjectProvider<Config> memberSettings,
            ObjectProvider<ClientConfig> clientSettings,
            ApplicationContext application) {
        HazelcastVersion.check();
        Path file = properties.hazelcastSettings();
        boolean dropIn = properties.namesDropInGrid();
        BootSettings boot = new BootSettings(application, properties);
        return switch (properties.mode()) {
            case MEMBER -> {
                Throughline grid = throughline.getObject();
                properties.nearCache().forEach(grid::nearCache);
                yield dropIn
                        ? getOrEmbed(grid, memberSettings.getIfAvailable(boot::ofMember))
                        : grid.join(memberSettings.getIfAvailable(() -> HazelcastFile.ofMember(file)));
            }
            case CLIENT -> {
                ClientConfig settings =
                        clientSettings.getIfAvailable(() -> dropIn ? boot.ofClient() : HazelcastFile.ofClient(file));
                properties.nearCache().forEach(map -> NearCaches.enable(settings, map));
                SecureClient.of(login, properties.file()).prepare(settings);
                // As in Spring Boot, application contexts share a client that has a name.
                yield dropIn && StringUtils.hasText(settings.getInstanceName())
                        ? HazelcastClient.getOrCreateHazelcastClient(settings)
                        : HazelcastClient.newHazelcastClient(settings);
            }
        };
    }

    /** As in Spring Boot, application contexts share a member that has a name. */
    private static HazelcastInstance getOrEmbed(Throughline grid, Config settings) {
        String name = settings.getInstanceName();
        HazelcastInstance running = name == null ? null : Hazelcast.getHazelcastInstanceByName(name);
        return running == null ? grid.embed(settings) : running;
    }

    @Bean
    UnstoredMembers throughlineUnstoredMembers(
            ObjectProvider<HazelcastInstance> beans, ThroughlineProperties properties) {
        return new UnstoredMembers(beans, properties);
    }

    /** A login that nothing uses would leave the application with other rights than its settings say. */
    @Bean
    SmartInitializingSingleton throughlineLoginCheck(LoginProperties login, ObjectProvider<HazelcastInstance> beans) {
        return () -> {
            if (login.user() != null
                    && beans.stream()
                            .map(ClientLogin::of)
                            .noneMatch(used ->
                                    used != null && used.credentials().user().equals(login.user()))) {
                throw new StartRefusedException(
                        "throughline.login.user is " + login.user()
                                + ", but the application's HazelcastInstance has not logged in as that user."
                                + " Replace your HazelcastInstance bean with a ClientConfig bean, and share no instance name between users.");
            }
        };
    }

    /** Made where it is asked for: who uses Hazelcast's maps alone needs no connections to the shards. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    ResilientGrid resilientGrid(
            HazelcastInstance hazelcast, ThroughlineProperties properties, ObjectProvider<MeterRegistry> meters) {
        return ResilientGrid.open(hazelcast, properties.file(), registry(meters));
    }

    /** The global one where the application has none, or several and no first. */
    private static MeterRegistry registry(ObjectProvider<MeterRegistry> meters) {
        return meters.getIfUnique(() -> Metrics.globalRegistry);
    }
}
