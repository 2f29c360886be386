package io.throughline.torture.model.batches;

import java.util.List;

/**
 * One row of a batch.
 *
 * @param put the number of the put that is sent
 * @param skipped the numbers of the other puts of its key that it stands for
 */
record Copy(int put, List<Integer> skipped, long id, long deadline, boolean seal, long forgottenFrom) {}
