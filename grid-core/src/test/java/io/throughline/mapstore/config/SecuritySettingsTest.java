package io.throughline.mapstore.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.config.reader.LiveSecurity;
import io.throughline.mapstore.config.reader.SettingsFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecuritySettingsTest {

    @TempDir
    Path temp;

    private Path write(String security) {
        return new SettingsFolder(temp).yaml(SettingsFolder.SHORTEST + security);
    }

    @Test
    void an_empty_block_requires_everything_and_opens_no_file() {
        assertThat(new GridConfigReader().read(write("security: {}")).security())
                .isEqualTo(new SecurityConfig(
                        Mode.REQUIRE,
                        new SecurityConfig.Certificates(
                                temp.resolve("tls/ca.pem"),
                                temp.resolve("tls/member.pem"),
                                temp.resolve("tls/member.key"),
                                "throughline-member"),
                        List.of(),
                        List.of()));
    }

    @Test
    void a_member_follows_a_change_but_no_passing_state_no_mistake_and_no_missing_block() {
        Path file = write("security: {mode: accept}");
        LiveSecurity live = new LiveSecurity(file, Objects.requireNonNull(GridConfigReader.readSecurity(file)));
        write("security: {mode: require}");
        live.readAgain();
        assertThat(live.current().mode()).isEqualTo(Mode.ACCEPT);
        for (String text : List.of("security: {mode: require}", "security: {mode: acept}", "security: {", "")) {
            write(text);
            live.readAgain();
            live.readAgain();
            assertThat(live.current().mode()).isEqualTo(Mode.REQUIRE);
        }
    }

    @Test
    void a_network_has_exactly_the_addresses_that_begin_with_its_bits() throws IOException {
        Random random = new Random(56);
        for (int round = 0; round < 2_000; round++) {
            byte[] bytes = new byte[random.nextBoolean() ? 4 : 16];
            random.nextBytes(bytes);
            int prefix = random.nextInt(bytes.length * 8 + 1);
            AddressRange range = AddressRange.parse(
                            InetAddress.getByAddress(bytes).getHostAddress() + "/" + prefix)
                    .orElseThrow();
            int bit = random.nextInt(bytes.length * 8);
            bytes[bit / 8] ^= (byte) (0x80 >> (bit % 8));
            assertThat(range.contains(InetAddress.getByAddress(bytes)))
                    .as("%s, bit %d", range, bit)
                    .isEqualTo(bit >= prefix);
            assertThat(range.contains(InetAddress.getByAddress(new byte[20 - bytes.length])))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "10.1",
                "10.0.0.256",
                "010.0.0.1",
                "10.0.0.*",
                "10.0.0.0/33",
                "::1/129",
                "1:2",
                ":::",
                ""
            })
    void anything_else_is_no_address(String text) {
        assertThatThrownBy(() -> GridConfigReader.readSecurity(write("security: {plain-clients: ['" + text + "']}")))
                .hasMessageContainingAll("security.plain-clients[0]", "an IP address");
    }
}
