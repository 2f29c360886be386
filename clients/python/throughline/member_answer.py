"""What a member's error says about an operation. Members put their code into the message, in any language."""

import re
from dataclasses import dataclass
from enum import Enum, auto

from hazelcast.errors import HazelcastSerializationError

from throughline.attempt import TYPE_ID
from throughline.errors import RefusedError, ThroughlineError, UnknownOutcomeError

_CODED = re.compile(r"\[(REFUSED|UNKNOWN) ([A-Z_]+)\] ([^\n]*)")

_REFUSALS = frozenset(
    {
        "KEY_TYPE",
        "KEY_INVALID",
        "VALUE_TYPE",
        "VALUE_TOO_LARGE",
        "VALUE_TEXT_INVALID",
        "VALUE_JSON_INVALID",
        "ENVELOPE_INVALID",
        "ROW_DAMAGED",
        "SCHEMA_MISSING",
        "EXPIRY_UNSUPPORTED",
        "MAP_INTERCEPTED",
        "ROW_CHANGED",
        "ACCESS_DENIED",
    }
)
_REFUSALS_BY_ONE_MEMBER = frozenset({"DATABASE_REFUSED", "OVERLOADED", "SHARD_UNAVAILABLE", "NOT_REPLICATED", "MAP_OUT_OF_SERVICE"})

_OUT_OF_REACH = frozenset({"SHARD_UNAVAILABLE", "WRITE_TIMEOUT", "OVERLOADED"})
# A member's OVERLOADED says this if its own heap is short. That is no trouble of the shard, unlike a full queue.
_SHORT_HEAP = "Slow down and try again, or give the members a larger heap."
_STILL_OPEN = " Another try of this write got no answer, so it may be stored, now or later."


class Kind(Enum):
    REFUSED = auto()
    """Nothing was stored, and the shard would say the same."""
    REFUSED_BY_THIS_MEMBER = auto()
    """This member has stored nothing; one that was asked before it, and moved the partition to it, may have."""
    WRITTEN = auto()
    """It has been written before."""
    LATE = auto()
    """Its deadline was no good; the member is well."""
    LOCKED = auto()
    """Another session has locked the row; this member has stored nothing, and is well."""
    AHEAD = auto()
    """This client's clock was ahead, so nothing was stored, and no copy could be sealed out with such a deadline."""
    ALTERED = auto()
    """A trigger or a rule has skipped or changed it. The shard could not tell that from a later write."""
    ASK_THE_SHARD = auto()
    """The shard itself has to say."""


# Whatever the outcome before it says.
_OF_CODES = {
    "ATTEMPT_REPEATED": Kind.WRITTEN,
    "ATTEMPT_OVERTAKEN": Kind.LATE,
    "CLOCK_SKEW": Kind.AHEAD,
    "WRITE_ALTERED": Kind.ALTERED,
}


@dataclass(frozen=True)
class MemberAnswer:
    kind: Kind
    code: str
    story: str

    @staticmethod
    def of(error: Exception) -> MemberAnswer:
        found = _CODED.search(str(error))
        if found:
            outcome, code, story = found.groups()
            heap_is_short = code == "OVERLOADED" and _SHORT_HEAP in story
            return MemberAnswer(Kind.ASK_THE_SHARD if heap_is_short else _kind(outcome, code), code, story)
        # Another serialization error may have come after the store, from a backup say.
        if isinstance(error, HazelcastSerializationError) and str(TYPE_ID) in str(error):
            story = (
                f"a member can't open the envelope of an attempt ({str(error).splitlines()[0]}). Nothing was stored."
                " Give every member the mapstore jar of this release."
            )
            return MemberAnswer(Kind.REFUSED, "ENVELOPE_INVALID", story)
        return MemberAnswer(Kind.ASK_THE_SHARD, "", str(error))

    @property
    def is_denial(self) -> bool:
        return self.kind is Kind.REFUSED and self.code == "ACCESS_DENIED"

    @property
    def is_lasting(self) -> bool:
        """Whether it refuses the write itself, so that neither waiting nor another way to the shard would help."""
        return self.kind is Kind.REFUSED or (self.kind is Kind.REFUSED_BY_THIS_MEMBER and self.code == "DATABASE_REFUSED")

    def kept_through(self, direct: BaseException) -> BaseException:
        """Returns the failure of the direct write that came after this answer.

        If that only says that the shard was out of reach, a lasting refusal takes its place, with the direct write's outcome.
        """
        if not (self.is_lasting and isinstance(direct, ThroughlineError) and direct.code in _OUT_OF_REACH):
            return direct
        unknown = UnknownOutcomeError(self.code, self.story.replace(" Nothing was stored.", "") + _STILL_OPEN)
        kept = self.refusal() if isinstance(direct, RefusedError) else unknown
        kept.__cause__ = direct
        return kept

    def refusal(self) -> RefusedError:
        return RefusedError(self.code, self.story)


def says_refused(error: Exception) -> bool:
    found = _CODED.search(str(error))
    return found is not None and found.group(1) == "REFUSED"


def _kind(outcome: str, code: str) -> Kind:
    """Later releases may have codes that this one doesn't know: the shard knows best."""
    if code in _OF_CODES:
        return _OF_CODES[code]
    if outcome == "REFUSED" and code == "ROW_LOCKED":
        return Kind.LOCKED
    if outcome == "REFUSED" and code in _REFUSALS:
        return Kind.REFUSED
    if outcome == "REFUSED" and code in _REFUSALS_BY_ONE_MEMBER:
        return Kind.REFUSED_BY_THIS_MEMBER
    return Kind.ASK_THE_SHARD
