package io.throughline.admin.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.Right;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GrantReasonsTest {

    private static final List<Right> OPTIONS = List.of(Right.READ, Right.WRITE, Right.CLEAR, Right.PROCESS);

    /** What is stored between two commands. */
    private record Role(Set<String> held, String comment) {

        Role after(Consumer<GrantReasons> command) {
            RoleComment lines = new RoleComment(comment);
            GrantReasons reasons = new GrantReasons("kv", lines, held, held);
            command.accept(reasons);
            reasons.writeTo(lines);
            return new Role(reasons.privileges(), lines.text("mark"));
        }
    }

    @Test
    void adding_a_right_and_revoking_it_leaves_what_was_there_before() {
        Random random = new Random(69);
        for (int run = 0; run < 1_000; run++) {
            // A user of an earlier release has grants, and nothing that explains them.
            Role role = new Role(
                    random.nextBoolean()
                            ? Set.of()
                            : Set.copyOf(OPTIONS.get(random.nextInt(4)).privileges()),
                    "mark");
            for (int step = 0; step < 8; step++) {
                Right right = OPTIONS.get(random.nextInt(4));
                Role with = role.after(reasons -> reasons.add(UserRight.on(right, "kv")));
                boolean had = switch (right) {
                    case READ -> !role.held().isEmpty();
                    case PROCESS -> role.comment().contains("process");
                    default -> role.held().containsAll(right.privileges());
                };
                if (!had) {
                    assertThat(with.after(reasons -> reasons.revoke(right)).held())
                            .as("%s on %s", right, role)
                            .isEqualTo(role.held());
                }
                role = random.nextInt(3) > 0 ? with : role.after(reasons -> reasons.revoke(right));
            }
        }
    }

    @Test
    void a_reader_of_an_earlier_release_loses_delete_together_with_clear() {
        Role role = new Role(Set.of("SELECT", "DELETE", "TRUNCATE"), "mark");
        assertThat(role.after(reasons -> reasons.revoke(Right.CLEAR)).held()).containsExactly("SELECT");
    }
}
