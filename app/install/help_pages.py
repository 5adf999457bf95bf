#!/usr/bin/env python3
"""Man pages and shell completion, from what the commands say of themselves.

usage: help_pages.py SAMSA OUT_DIR
"""
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field


@dataclass
class Option:
    names: list[str]  # "-b", "--bootstrap-server"
    argument: str  # "" for a flag
    choices: list[str]
    text: str
    many: bool = False


@dataclass
class Command:
    path: list[str]  # ["cluster", "up"]
    summary: str = ""
    usage: str = ""
    examples: list[str] = field(default_factory=list)
    positionals: list[tuple[str, str]] = field(default_factory=list)  # (name, text)
    takes_file: bool = False
    options: list[Option] = field(default_factory=list)
    subcommands: list[Command] = field(default_factory=list)

    @property
    def name(self) -> str:
        return " ".join(["samsa", *self.path])


def help_text(samsa: str, path: list[str]) -> str:
    run = subprocess.run([samsa, "help", *path], capture_output=True, text=True, check=False,
                         env={**os.environ, "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen"})
    if run.returncode != 0 or not run.stdout.strip():
        sys.exit(f"help_pages: '{samsa} help {' '.join(path)}' failed: {run.stderr.strip()}")
    return run.stdout


def entries(lines: list[str]) -> list[list[str]]:
    """Two columns: what is named, and its text, which may begin on the next line."""
    found = []
    for line in lines:
        if re.match(r"^ {2,8}\S", line):
            parts = re.split(r" {2,}", line.strip(), maxsplit=1)
            found.append([parts[0], parts[1] if len(parts) > 1 else ""])
        elif found and line.strip():
            found[-1][1] = (found[-1][1] + " " + line.strip()).strip()
    return found


def option_of(head: str, text: str) -> Option:
    names, _, rest = head.partition(" ")
    rest = rest.replace("REQUIRED", "").strip()
    many = rest.endswith("...")
    rest = rest.removesuffix("...").strip()
    choices = re.search(r"\{([^}]*)\}", rest)
    argument = "" if rest.startswith(("Excludes:", "Needs:")) else re.split(r"[:\s]", rest)[0]
    kind = re.search(r":(FILE|TIME|SIZE)\b", rest)
    if kind:
        argument = kind.group(1)
    return Option(names.split(","), argument, choices.group(1).split(",") if choices else [], text, many)


def read_command(samsa: str, path: list[str]) -> Command:
    command = Command(path)
    section = "summary"
    blocks: dict[str, list[str]] = {}
    for line in help_text(samsa, path).splitlines():
        if line.startswith("Usage:"):
            command.usage, section = line.removeprefix("Usage:").strip(), "after usage"
        elif line.startswith("Exit codes:"):
            break
        elif re.match(r"^Commands to .*:$", line):  # `samsa cluster` groups its verbs by task.
            section = "Subcommands"
        elif re.match(r"^(Positionals|Options|Subcommands|Examples):$", line.strip()) or line.startswith("[Option Group"):
            section = "Options" if line.startswith("[") else line.strip(" :")
        elif section == "Options" and line.strip().startswith("[Exactly"):
            continue
        elif section not in ("summary", "after usage") and line and not line.startswith(" "):
            section = "Options" if line.endswith(":") else "tail"  # A group of options has a heading of its own.
        else:
            blocks.setdefault(section, []).append(line)
    command.summary = " ".join(line.strip() for line in blocks.get("summary", []) if line.strip())
    command.examples = [line.strip() for line in blocks.get("Examples", []) if line.strip()]
    for head, text in entries(blocks.get("Positionals", [])):
        command.positionals.append((head.split(" ")[0], text))
        command.takes_file |= "FILE" in head.partition(" ")[2]
    for head, text in entries(blocks.get("Options", [])):
        if head.startswith("-"):
            command.options.append(option_of(head, text))
    command.subcommands = [Command([*path, head], text) for head, text in entries(blocks.get("Subcommands", []))]
    command.subcommands = [read_command(samsa, sub.path) for sub in command.subcommands]
    return command


def read_all(samsa: str) -> tuple[str, list[Command]]:
    overview = help_text(samsa, ["commands"])
    names = []
    for match in re.finditer(r"^ +samsa ([a-z][a-z-]*)", overview, re.M):
        if match.group(1) not in names:
            names.append(match.group(1))
    return overview, [read_command(samsa, [name]) for name in names]


# --- man pages -------------------------------------------------------------------------------------------------------
def roff(text: str) -> str:
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return "\\&" + text if text[:1] in ".'" else text


def option_lines(options: list[Option]) -> list[str]:
    lines = []
    for option in options:
        names = ", ".join(f"\\fB{roff(name)}\\fR" for name in option.names)
        argument = "|".join(option.choices) or option.argument
        shown = f" \\fI{roff(argument)}\\fR" if argument else ""
        lines += [".TP", names + shown + (" ..." if option.many else ""), roff(option.text)]
    return lines


def example_lines(command: Command) -> list[str]:
    return [".PP", ".nf", *map(roff, command.examples), ".fi"] if command.examples else []


def page_head(title: str, summary: str) -> list[str]:
    return [f'.TH "{title.upper()}" "1" "" "Samsa" "User Commands"', ".SH NAME",
            f"{roff(title)} \\- {roff(summary[:1].lower() + summary[1:].rstrip('.'))}"]


def man_page(command: Command) -> str:
    lines = page_head("-".join(["samsa", *command.path]), command.summary.split(". ")[0])
    lines += [".SH SYNOPSIS", f"\\fB{roff(command.usage)}\\fR", ".SH DESCRIPTION", roff(command.summary)]
    for name, text in command.positionals:
        lines += [".TP", f"\\fI{roff(name)}\\fR", roff(text)]
    if command.options:
        lines += [".SH OPTIONS", *option_lines(command.options)]
    if command.examples:
        lines += [".SH EXAMPLES", *example_lines(command)]
    if command.subcommands:
        lines.append(".SH COMMANDS")
        for sub in command.subcommands:
            lines += [f".SS {roff(sub.usage)}", roff(sub.summary)]
            for name, text in sub.positionals:
                lines += [".TP", f"\\fI{roff(name)}\\fR", roff(text)]
            lines += option_lines([option for option in sub.options if "--help" not in option.names])
            lines += example_lines(sub)
    lines += [".SH SEE ALSO", "\\fBsamsa\\fR(1)"]
    return "\n".join(lines) + "\n"


def man_overview(overview: str, commands: list[Command]) -> str:
    lines = page_head("samsa", "desktop workbench for Apache Kafka")
    lines += [".SH DESCRIPTION", ".nf", *(roff(line) for line in overview.strip().splitlines()), ".fi", ".SH SEE ALSO",
              ", ".join(f"\\fBsamsa\\-{command.path[0]}\\fR(1)" for command in commands)]
    return "\n".join(lines) + "\n"


# --- completion ------------------------------------------------------------------------------------------------------
def flattened(commands: list[Command]) -> Iterator[Command]:
    for command in commands:
        yield command
        yield from flattened(command.subcommands)


def takes_local_cluster(command: Command) -> bool:
    if any("also for errors" in option.text for option in command.options):  # `samsa __complete` knows its arguments.
        return False
    return command.path[0] in ("cluster", "demo") and any("cluster" in text for _, text in command.positionals)


def long_names(option: Option) -> list[str]:
    return [name for name in option.names if name.startswith("--")]


def quoted(text: str) -> str:
    """Quotes for bash and zsh."""
    return "'" + text.replace("'", "'\\''") + "'"


def command_finder(commands: list[Command], word: str) -> list[str]:
    """The body of a loop, for bash and zsh, that appends the words that name the command to $command."""
    known = "|".join(f"' {' '.join(command.path)}'" for command in flattened(commands))
    return [f'    case "$command {word}" in', f'      {known}) command="$command {word}";;', "      *) break;;", "    esac"]


# The names of local clusters have no special characters. All other names come from `samsa __complete`, and no shell
# ever expands them.
CLUSTERS = "samsa cluster list --json 2>/dev/null | grep -o '\"name\": *\"[^\"]*\"' | cut -d'\"' -f4"

BASH_HEAD = """# bash completion for samsa; made from the commands' help
_samsa_words() { mapfile -t COMPREPLY < <(compgen -W "$1" -- "$word"); }
_samsa_files() { compopt -o filenames 2>/dev/null; mapfile -t COMPREPLY < <(compgen -f -- "$word"); }
_samsa_names() { mapfile -t COMPREPLY < <(samsa __complete "${COMP_LINE:0:COMP_POINT}" "$word" 2>/dev/null); }
# Offers what the function $1 finds, or the options in $2.
_samsa_argument() {
  [[ $word == -* ]] || "$1"
  ((${#COMPREPLY[@]})) || [[ $before == = ]] || _samsa_words "$2"
}
_samsa() {
  local word=$2 before=$3 command='' at
  for ((at = 1; at < COMP_CWORD; at++)); do"""


def bash(commands: list[Command]) -> str:
    lines = [BASH_HEAD, *command_finder(commands, "${COMP_WORDS[at]}"), "  done", "  COMPREPLY=()",
             '  case "$command:$before" in']
    for command in flattened(commands):
        for option in command.options:
            pattern = "|".join(f"' {' '.join(command.path)}:{name}'" for name in option.names)
            if option.choices:
                lines.append(f"    {pattern}) _samsa_words {quoted(' '.join(option.choices))}; return;;")
            elif option.argument:
                lines.append(f"    {pattern}) _samsa_{'files' if option.argument == 'FILE' else 'names'}; return;;")
    lines += ["  esac", '  case "$command" in',
              f"    '') _samsa_words '{' '.join(c.path[0] for c in commands)} --help --version';;"]
    for command in flattened(commands):
        words = " ".join([sub.path[-1] for sub in command.subcommands] +
                         [name for option in command.options for name in long_names(option)])
        if takes_local_cluster(command):
            action = f'_samsa_words "{words} $({CLUSTERS})"'
        elif command.subcommands:
            action = f"_samsa_words '{words}'"
        else:
            action = f"_samsa_argument _samsa_{'files' if command.takes_file else 'names'} '{words}'"
        lines.append(f"    ' {' '.join(command.path)}') {action};;")
    return "\n".join([*lines, "  esac", "}", "complete -F _samsa samsa", ""])


FISH_HEAD = """# fish completion for samsa; made from the commands' help
function __samsa_in
    set -l typed (commandline -opc)[2..]
    set -l length (count $argv)
    test "$typed[1..$length]" = "$argv"
end
function __samsa_after
    set -l typed (commandline -opc)[2..]
    test "$typed" = "$argv"
end
function __samsa_names
    samsa __complete (commandline -cp | string collect) 2>/dev/null | string replace -r -- '^--[^=]*=' ''
end
complete -c samsa -f"""


def fish(commands: list[Command]) -> str:
    def literal(text: str) -> str:
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'"

    lines = [FISH_HEAD]
    for command in flattened(commands):
        lines.append(f"complete -c samsa -n '__samsa_after {' '.join(command.path[:-1])}' -a {command.path[-1]} "
                     f"-d {literal(command.summary.split('. ')[0])}")
        inside = f"complete -c samsa -n '__samsa_in {' '.join(command.path)}'"
        if takes_local_cluster(command):
            lines.append(f"{inside} -a {literal('(' + CLUSTERS + ')')}")
        elif command.positionals:
            lines.append(f"{inside} -F" if command.takes_file else f"{inside} -a '(__samsa_names)'")
        for option in command.options:
            names = " ".join(f"-l {name[2:]}" if name.startswith("--") else f"-s {name[1:]}" for name in option.names)
            value = ""
            if option.choices:
                value = f" -x -a {literal(' '.join(option.choices))}"
            elif option.argument:
                value = " -r -F" if option.argument == "FILE" else " -x -a '(__samsa_names)'"
            lines.append(f"{inside} {names}{value} -d {literal(option.text)}")
    return "\n".join(lines) + "\n"


ZSH_HEAD = """#compdef samsa
# zsh completion for samsa; made from the commands' help
_samsa_names() {
  local -a names
  names=(${(f)"$(samsa __complete "${(j: :)words[1,CURRENT-1]} ${(q)${(Q)PREFIX}}" 2>/dev/null)"})
  compadd -a names
}
_samsa() {
  local command='' at
  local -a choices
  for ((at = 2; at < CURRENT; at++)); do"""


def zsh(commands: list[Command]) -> str:
    def described(name: str, text: str) -> str:
        return quoted(name.replace(":", "\\:") + ":" + text.split(". ")[0])

    lines = [ZSH_HEAD, *command_finder(commands, "${words[at]}"), "  done", '  case "$command:${words[CURRENT-1]}" in']
    for command in flattened(commands):
        for option in command.options:
            pattern = "|".join(f"' {' '.join(command.path)}:{name}'" for name in option.names)
            if option.choices:
                lines.append(f"    {pattern}) compadd -- {' '.join(option.choices)}; return;;")
            elif option.argument == "FILE":
                lines.append(f"    {pattern}) _files; return;;")
            elif option.argument:
                lines.append(f"    {pattern}) _samsa_names || _message {quoted(option.text)}; return;;")
    lines += ["  esac", '  case "$command" in',
              "    '') choices=(" + " ".join(described(c.path[0], c.summary) for c in commands) + ");;"]
    for command in flattened(commands):
        words = [described(sub.path[-1], sub.summary) for sub in command.subcommands]
        words += [described(name, option.text) for option in command.options for name in long_names(option)]
        names = ""
        if takes_local_cluster(command):
            names = f"; compadd -- $({CLUSTERS})"
        elif not command.subcommands:
            names = f"; [[ $PREFIX != -* || $PREFIX == *=* ]] && {'_files' if command.takes_file else '_samsa_names'} && return"
        lines.append(f"    ' {' '.join(command.path)}') choices=({' '.join(words)}){names};;")
    return "\n".join([*lines, "  esac", "  _describe 'samsa' choices", "}", '_samsa "$@"', ""])


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    samsa, out = sys.argv[1:]
    overview, commands = read_all(samsa)
    help_command = Command(["help"], "Print a page of the manual, or a command's help", positionals=[("PAGE", "")])
    completed = [*commands, help_command]
    files = {"man/samsa.1": man_overview(overview, commands), "completion/samsa.bash": bash(completed),
             "completion/samsa.fish": fish(completed), "completion/_samsa": zsh(completed)}
    for command in commands:
        files[f"man/samsa-{command.path[0]}.1"] = man_page(command)
    for name, text in files.items():
        path = os.path.join(out, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)


if __name__ == "__main__":
    main()
