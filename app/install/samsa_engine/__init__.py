"""The engine of Samsa: real Kafka clusters on this machine. pytest-samsa finds it here."""
import os
import signal
import sys


def program() -> str:
    """The path of `samsa`."""
    return os.path.join(os.path.dirname(os.path.abspath(__file__)), "bin", "samsa")


def main() -> None:
    """The command `samsa`."""
    for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores these, and a new program would inherit that.
        signal.signal(number, signal.SIG_DFL)
    os.execv(program(), ["samsa", *sys.argv[1:]])
