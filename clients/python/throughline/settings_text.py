"""A settings file's bytes as text, and its messages as text that can be seen."""

import codecs
import re
import unicodedata


def decoded(content: bytes) -> str:
    """UTF-8, or UTF-16 where its mark says so. Raises ValueError with the line that is neither."""
    utf_16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    encoding = "utf-16" if utf_16 else "utf-8-sig"
    try:
        text = content.decode(encoding)
    except UnicodeDecodeError as error:
        line = len(_lines(error.object[: error.start].decode(encoding, "ignore")))
        raise ValueError(
            f"line {line} isn't {'UTF-16' if utf_16 else 'UTF-8'} text; save the file as UTF-8, or convert it,"
            " by iconv -f WINDOWS-1252 -t UTF-8 for example"
        ) from error
    if "\0" in text:
        raise ValueError("it has zero bytes, as UTF-16 without a byte order mark does; save the file as UTF-8")
    return text


def _lines(text: str) -> list[str]:
    return re.split("\r\n|\r|\n", text)


def first_false_space(text: str) -> str:
    """What to add where YAML isn't valid: such a space is a letter to it, and shows its effect lines below."""
    for number, line in enumerate(_lines(text), start=1):
        read = re.sub("(^| )#.*", "", line)
        if shown(read) != read:
            return f"; line {number} has a character that only looks like a space: {shown(read.strip())}"
    return ""


def shown(message: str) -> str:
    """With the characters named that look like a space or like nothing, such as the no-break spaces of web pages."""
    return "".join(f"<U+{ord(character):04X}>" if _is_hidden(character) else character for character in message)


def _is_hidden(character: str) -> bool:
    return character != " " and unicodedata.category(character) in ("Zs", "Cf")
