package io.throughline.mapstore.statement;

/**
 * What a member gives one try of a batch to take along.
 *
 * @param number under which the batch lists itself among the {@link CommittedBatches}
 * @param toBegin by then, the batch must have reached its writer's row
 * @param toLock by then, it must have locked all its rows
 */
public record BatchTicket(long number, Cutoff toBegin, Cutoff toLock) {

    /** For a batch that is not listed, and may arrive at any time. */
    public static final BatchTicket NONE = new BatchTicket(0, new Cutoff(Long.MAX_VALUE), new Cutoff(Long.MAX_VALUE));

    /** Returns a ticket that the shard rejects. */
    public BatchTicket expired() {
        return new BatchTicket(number, new Cutoff(0), toLock);
    }

    public boolean isListed() {
        return number > 0;
    }
}
