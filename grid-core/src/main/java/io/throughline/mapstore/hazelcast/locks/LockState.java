package io.throughline.mapstore.hazelcast.locks;

/**
 * The state of a lock. Its text is the fence alone while it is free, and otherwise all components with commas between them. Immutable.
 *
 * @param fence that of the current or the last holder
 * @param session the holder's session, or empty
 * @param hold tells the acquisitions of one session apart
 * @param wanted whether another process has waited for long
 */
record LockState(long fence, String session, long hold, int count, boolean wanted) {

    static LockState free(long fence) {
        return new LockState(fence, "", 0, 0, false);
    }

    /** @throws IllegalArgumentException if the text has another form */
    static LockState parse(String text) {
        String[] fields = text.split(",", -1);
        LockState lock = fields.length != 5
                ? free(Long.parseLong(text))
                : new LockState(
                        Long.parseLong(fields[0]),
                        fields[1],
                        Long.parseLong(fields[2]),
                        Integer.parseInt(fields[3]),
                        fields[4].equals("1"));
        if (lock.fence < 0 || !lock.text().equals(text)) {
            throw new IllegalArgumentException("its lock is malformed");
        }
        return lock;
    }

    String text() {
        return isFree()
                ? Long.toString(fence)
                : fence + "," + session + "," + hold + "," + count + (wanted ? ",1" : ",0");
    }

    boolean isFree() {
        return session.isEmpty();
    }

    boolean isHeldBy(String bySession, long byHold) {
        return session.equals(bySession) && hold == byHold;
    }

    LockState without(String endedSession) {
        return session.equals(endedSession) ? free(fence) : this;
    }

    /** Gives a free lock to the caller. A held one stays with its holder. */
    LockState requestedBy(String bySession, long byHold, boolean urgently) {
        return isFree()
                ? new LockState(Math.incrementExact(fence), bySession, byHold, 1, false)
                : new LockState(fence, session, hold, count, wanted || (urgently && !session.equals(bySession)));
    }

    LockState withCount(int newCount) {
        return newCount == 0 ? free(fence) : new LockState(fence, session, hold, newCount, wanted);
    }
}
