package io.throughline.mapstore.internal;

/**
 * Something about a grid that was looked at.
 *
 * @param subject whose it is: a server, a member, a file
 * @param check what was looked at, a word that stays the same: {@code clock}, {@code disk}
 * @param text what was found; where it isn't well, with what follows and the way out
 * @param unchecked what could not be checked, such as "the members' patches"; empty if the check was made
 */
public record Finding(Level level, String subject, String check, String text, String unchecked) {

    public Finding(Level level, String subject, String check, String text) {
        this(level, subject, check, text, "");
    }

    public Finding withoutCheckOf(String what) {
        return new Finding(level, subject, check, text, what);
    }

    public boolean checked() {
        return unchecked.isEmpty();
    }

    /** What follows from it. */
    public enum Level {
        BREAKS_PROMISE,
        /** It weakens security or backups, or will stop the grid unless somebody acts. */
        WARNING,
        COSTS_SPEED,
        FINE
    }
}
