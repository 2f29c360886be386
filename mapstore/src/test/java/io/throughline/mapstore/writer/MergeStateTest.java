package io.throughline.mapstore.writer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MergeStateTest {

    private final MergeState mergeState = new MergeState();

    @Test
    void a_member_that_was_asked_for_nothing_goes_on_after_a_merge() {
        mergeState.mergeBegins();
        assertThat(mergeState.merging()).isTrue();
        assertThat(mergeState.mergeEnds()).isTrue();
        assertThat(mergeState.merging()).isFalse();
    }

    @Test
    void one_that_was_asked_ends_and_sends_nothing_more() {
        mergeState.use();
        mergeState.mergeBegins();
        assertThat(mergeState.mergeEnds()).isFalse();
        assertThat(mergeState.merging()).isTrue();
    }

    @Test
    void what_is_asked_during_the_merge_was_asked_of_the_earlier_identity() {
        mergeState.mergeBegins();
        mergeState.use();
        assertThat(mergeState.mergeEnds()).isFalse();
    }

    /** A member has two listeners if hazelcast.yaml names one and {@code Throughline.join} adds its own. */
    @Test
    void an_end_that_is_told_twice_is_one() {
        mergeState.mergeBegins();
        mergeState.mergeEnds();
        mergeState.use();
        assertThat(mergeState.mergeEnds()).isTrue();
    }
}
