package io.throughline.torture.history;

/** The three answers that a client can get. */
public enum AnswerKind {
    OK,
    /** Nothing was stored, and nothing will be. */
    REFUSED,
    /** It may have taken effect, or may still do so for a while. */
    UNKNOWN
}
