package io.throughline.cli.command.secure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.client.MemberProtection;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where {@code secure} has left the grid.
 *
 * @param mode that of throughline.yaml, or null without the block
 * @param next sentences about what is left to do
 */
record SecuringReport(ExitCode exitCode, @Nullable Mode mode, List<MemberProtection> members, List<String> next) {

    private boolean isSecure() {
        return SecuringStep.next(mode, members, false) == SecuringStep.DONE;
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("secure", isSecure()).put("mode", mode == null ? "off" : mode.key());
        for (MemberProtection member : members) {
            ObjectNode one = json.withArray("members")
                    .addObject()
                    .put("name", member.name())
                    .put("mode", member.stage())
                    .put("reason", member.silence())
                    .put("plainMembers", member.plainMembers())
                    .put("unprotectedClientCount", member.clientCount());
            member.clients().forEach(one.putArray("unprotectedClients")::add);
        }
        next.forEach(json.putArray("next")::add);
        return json;
    }

    void print(Screen screen) {
        for (MemberProtection member : members) {
            String open = member.mode() == null
                    ? member.silence()
                    : "unprotected connections: " + member.clientCount() + " of clients, " + member.plainMembers()
                            + " of members";
            screen.printRaw("%-12s %-8s %s"
                    .formatted(member.name(), member.stage(), open)
                    .strip());
            // A client chooses its own name.
            member.clients().forEach(client -> screen.printRaw("    " + client.replaceAll("\\p{Cc}", "?")));
        }
        screen.printRaw(
                isSecure()
                        ? "The grid is secure: every member requires TLS and a login."
                        : mode == Mode.REQUIRE
                                ? "Not every member has confirmed that it is secure."
                                : "The grid is not protected yet.");
        next.forEach(line -> screen.printRaw("- " + line));
    }
}
