package io.throughline.member.pages;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Fetches the figures of the whole grid, which every member serves (docs/operations/monitoring.md#the-data). Stateless. */
public final class GridFigures {

    private GridFigures() {}

    /**
     * Asks one member after the other until one answers.
     *
     * @throws IOException if none does, with each one's reason
     */
    public static JsonNode ask(List<MemberPages> members) throws IOException {
        List<String> failures = new ArrayList<>();
        boolean denied = false;
        for (MemberPages member : members) {
            try {
                return member.json(MemberPages.FIGURES);
            } catch (IOException | IllegalArgumentException e) {
                denied |= e instanceof MemberPages.Denied;
                failures.add(member + " (" + e.getMessage() + ")");
            }
        }
        if (denied) {
            throw new MemberPages.Denied("no member lets this caller in: " + String.join(", ", failures));
        }
        throw new IOException("no member answers" + (failures.isEmpty() ? "" : ": " + String.join(", ", failures)));
    }
}
