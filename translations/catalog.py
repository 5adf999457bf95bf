#!/usr/bin/env python3
"""Keeps the .ts files of this folder.

    catalog.py update                     reads the sources again, and keeps the translations that still apply
    catalog.py check [--list] [FILE...]   reports missing translations; fails only on broken ones
    catalog.py pack FILE OUT              writes what lrelease should compile
"""
import argparse
import collections
import dataclasses
import pathlib
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from collections.abc import Iterable, Iterator
from xml.sax.saxutils import escape

FOLDER = pathlib.Path(__file__).resolve().parent
PLURAL_FORMS = {"en": 2, "de": 2, "zh_CN": 1}
ANY_CONTEXT = "*"  # models/base/language.cpp looks here if a text's own context has no translation.
ENGLISH_CONTEXTS = {"CommandLine"}
# Qt parses these, and shows them with the language's own names for the keys.
SHORTCUT = re.compile(r"(?:(?:Ctrl|Alt|Shift|Meta)\+)+\S+|F\d+|Del|/")
PLACEHOLDER = re.compile(r"%L?(?:\d\d?|n)")
LITERAL = re.compile(r"</?[a-z]+\b[^<>]*>|`[^`]+`|\{\{(?:[^{} ]+\}\})?|(?<![\w-])--[a-z]+(?:-[a-z]+)*", re.ASCII)
MNEMONIC = re.compile(r"(?<!&)&[^\s&]")


@dataclasses.dataclass(frozen=True)
class Message:
    context: str
    source: str
    note: str = ""  # The disambiguation of tr().
    is_plural: bool = False
    forms: tuple[str, ...] = ()  # Empty if it has no translation.


def path_of(language: str, folder: pathlib.Path = FOLDER) -> pathlib.Path:
    return folder / f"samsa_{language}.ts"


def language_of(path: pathlib.Path) -> str:
    return path.stem.removeprefix("samsa_")


def read(path: pathlib.Path) -> list[Message]:
    messages = []
    for context in ET.parse(path).iter("context"):
        for element in context.iter("message"):
            is_plural = element.get("numerus") == "yes"
            parts = element.findall("translation/numerusform" if is_plural else "translation")
            forms = tuple(part.text or "" for part in parts)
            messages.append(Message(context.findtext("name") or "", element.findtext("source") or "",
                                    element.findtext("comment") or "", is_plural, forms if any(forms) else ()))
    return messages


def write(path: pathlib.Path, language: str, messages: Iterable[Message]) -> None:
    """Sorts the messages, so that moving code does not change the file."""
    contexts = collections.defaultdict(list)
    for message in messages:
        contexts[message.context].append(message)
    lines = ['<?xml version="1.0" encoding="utf-8"?>', "<!DOCTYPE TS>", f'<TS version="2.1" language="{language}">']
    for name, members in sorted(contexts.items()):
        lines += ["<context>", f"  <name>{escape(name)}</name>"]
        for message in sorted(members, key=lambda each: (each.source, each.note)):
            forms = [escape(form) for form in message.forms] or [""] * PLURAL_FORMS[language]
            text = "".join(f"<numerusform>{form}</numerusform>" for form in forms) if message.is_plural else forms[0]
            plural = ' numerus="yes"' if message.is_plural else ""
            note = f"<comment>{escape(message.note)}</comment>" if message.note else ""
            state = "" if message.forms else ' type="unfinished"'
            lines += [f"  <message{plural}><source>{escape(message.source)}</source>{note}",
                      f"    <translation{state}>{text}</translation></message>"]
        lines.append("</context>")
    path.write_text("\n".join([*lines, "</TS>", ""]), encoding="utf-8")


def problems(message: Message, language: str) -> Iterator[str]:
    if not message.forms:
        return
    expected = PLURAL_FORMS[language] if message.is_plural else 1
    if len(message.forms) != expected or not all(form.strip() for form in message.forms):
        yield f"it needs {expected} form(s), none of them empty"
        return
    if SHORTCUT.fullmatch(message.source) and message.forms[0] != message.source:
        yield "shortcuts are not translated"
    wanted = set(PLACEHOLDER.findall(message.source))
    for index, form in enumerate(message.forms):
        found = set(PLACEHOLDER.findall(form))
        # A singular may spell its number out. QString::arg() cannot skip %1, because it would then fill %2.
        optional = {"%n", "%Ln"} if index == 0 and expected > 1 else set()
        if not wanted - optional <= found <= wanted:
            yield f"it has the placeholders {sorted(found)} instead of {sorted(wanted)}"
        if set(LITERAL.findall(form)) != set(LITERAL.findall(message.source)):
            yield f"its markup, code and options must be exactly {sorted(set(LITERAL.findall(message.source)))}"
        if len(MNEMONIC.findall(form)) != len(MNEMONIC.findall(message.source)):
            yield "it must mark as many keys with & as the source does"
        if form.count("\n") != message.source.count("\n"):
            yield "it must have as many lines as the source"
        if message.is_plural and re.search(r"\w\((?:s|es|ies|e|n|en|er)\)", form):
            yield "a plural form must be written out, without an ending in parentheses"


def english_plurals(source: str) -> tuple[str, str]:
    """Makes "%n broker" and "%n brokers" of "%n broker(s)"."""
    one = source.replace("(s)", "").replace("(es)", "").replace("y(ies)", "y")
    many = source.replace("y(ies)", "ies").replace("(s)", "s").replace("(es)", "es")
    for mark, (singular, plural) in {"(has)": ("has", "have"), "(is)": ("is", "are")}.items():
        one, many = one.replace(mark, singular), many.replace(mark, plural)
    return one, many


def setting_explanations(root: pathlib.Path) -> set[str]:
    """The engine knows no Qt, so lupdate cannot find these. They are what broker::settings::description() returns."""
    text = r'(?:"(?:[^"\\]|\\.)*"\s*)+'
    row = re.compile(rf'\{{"([\w.]+)",[^;]*?\b(?:ReadOnly|PerBroker|ClusterWide)\s*'
                     rf'(?:,\s*({text})(?:,\s*(?:{text}|\w+)\s*(?:,\s*"([\w.]+)")?)?)?\}}')
    rows = []
    for path in sorted((root / "embedded-broker/settings").glob("*_rows.cpp")):
        for name, literals, default_from in row.findall(path.read_text(encoding="utf-8")):
            explanation = re.sub(r"\\(.)", r"\1", "".join(re.findall(r'"((?:[^"\\]|\\.)*)"', literals)))
            rows.append((name, explanation, default_from, path.name))
    unexplained = {name for name, explanation, _, _ in rows if not explanation}
    found = {explanation for _, explanation, _, file in rows if explanation and file != "group_rows.cpp"}
    return found | {f"The default of {name} for topics. {explanation}"
                    for name, explanation, default_from, _ in rows if explanation and default_from in unexplained}


def extract(root: pathlib.Path, lupdate: str) -> list[Message]:
    with tempfile.TemporaryDirectory() as scratch:
        path = pathlib.Path(scratch, "sources.ts")
        run = subprocess.run([lupdate, "-silent", "-locations", "none", "-extensions", "cpp,h", "-I", root,
                              root / "ui", root / "models", root / "app", "-target-language", "en", "-ts", path],
                             capture_output=True, text=True, check=False)
        if run.returncode != 0:
            sys.exit(run.stderr)
        messages = read(path)
    return [*dict.fromkeys(messages + [Message("SettingGuide", each) for each in setting_explanations(root)])]


def is_wanted(message: Message, language: str) -> bool:
    if language == "en":
        return message.is_plural
    return message.context not in ENGLISH_CONTEXTS and not SHORTCUT.fullmatch(message.source)


def usual_forms(messages: Iterable[Message]) -> dict[tuple[str, str], Message]:
    """The most frequent translation of each source and note, whatever the context."""
    counts = collections.Counter(dataclasses.replace(each, context=ANY_CONTEXT) for each in messages if each.forms)
    return {(each.source, each.note): each for each, _ in reversed(counts.most_common())}


def carry_over(sources: list[Message], known: list[Message], language: str) -> Iterator[Message]:
    own = {dataclasses.replace(each, forms=()): each.forms for each in known}
    usual = usual_forms(known)
    for message in sources:
        if not is_wanted(message, language):
            continue
        forms = own.get(message, ())
        other = usual.get((message.source, message.note))
        # One or two words may mean something else in another context, so a translator has to look at them.
        if not forms and other and other.is_plural == message.is_plural:
            forms = other.forms if language == "en" or len(message.source.split()) > 2 else ()
        if not forms and language == "en":
            forms = english_plurals(message.source)
        yield dataclasses.replace(message, forms=forms)


def update(lupdate: str) -> None:
    sources = extract(FOLDER.parent, lupdate)
    for language in PLURAL_FORMS:
        path = path_of(language)
        write(path, language, list(carry_over(sources, read(path) if path.exists() else [], language)))


def check(paths: list[pathlib.Path], sources: list[Message] | None, list_missing: bool) -> int:
    """With `sources`, texts that are newer than the last update count as missing, too."""
    broken = 0
    for path in paths:
        messages = read(path)
        listed = {dataclasses.replace(each, forms=()) for each in messages}
        messages += [each for each in sources or [] if each not in listed and is_wanted(each, language_of(path))]
        missing = [each for each in messages if not each.forms]
        for message in missing if list_missing else []:
            print(f"{path.name}: {message.context}: {message.source!r} has no translation")
        for message in messages:
            for problem in dict.fromkeys(problems(message, language_of(path))):
                print(f"{path.name}: {message.context}: the translation of {message.source!r} is broken: {problem}")
                broken += 1
        print(f"{path.name}: {len(messages) - len(missing)} of {len(messages)} texts are translated")
    return 1 if broken else 0


def pack(path: pathlib.Path, out: pathlib.Path) -> None:
    """Leaves out missing and broken translations, which then stay English, and files the others once."""
    language = language_of(path)
    good = [each for each in read(path) if each.forms and not any(problems(each, language))]
    usual = usual_forms(good)
    # Tests load the English plurals with a plain QTranslator, which needs every context.
    own = [each for each in good if language == "en" or each.forms != usual[each.source, each.note].forms]
    write(out, language, [*usual.values(), *own])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--lupdate", default="/usr/lib/qt6/bin/lupdate", metavar="PATH")
    verbs = parser.add_subparsers(dest="verb", required=True)
    verbs.add_parser("update")
    checking = verbs.add_parser("check")
    checking.add_argument("--list", action="store_true", help="name each missing text")
    checking.add_argument("files", nargs="*", type=pathlib.Path)
    packing = verbs.add_parser("pack")
    packing.add_argument("file", type=pathlib.Path)
    packing.add_argument("out", type=pathlib.Path)
    arguments = parser.parse_args()
    if arguments.verb == "check":
        sources = None if arguments.files else extract(FOLDER.parent, arguments.lupdate)
        return check(arguments.files or [path_of(language) for language in PLURAL_FORMS], sources, arguments.list)
    if arguments.verb == "update":
        update(arguments.lupdate)
    else:
        pack(arguments.file, arguments.out)
    return 0


if __name__ == "__main__":
    sys.exit(main())
