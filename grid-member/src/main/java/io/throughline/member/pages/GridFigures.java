package io.throughline.member.pages;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Fetches the figures of the whole grid, which every member serves (docs/operations/console.md). Stateless. */
public final class GridFigures {

    private GridFigures() {}

    /**
     * Asks one member after the other until one answers.
     *
     * @throws IOException if none does, with each one's reason
     */
    public static JsonNode ask(List<MemberPages> members) throws IOException {
        List<String> failures = new ArrayList<>();
        for (MemberPages member : members) {
            try {
                return member.json(MemberPages.FIGURES);
            } catch (IOException | IllegalArgumentException e) {
                failures.add(member + " (" + e.getMessage() + ")");
            }
        }
        throw new IOException("no member answers" + (failures.isEmpty() ? "" : ": " + String.join(", ", failures)));
    }
}
