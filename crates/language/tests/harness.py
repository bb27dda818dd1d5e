"""Runs programs of the language in Python itself and prints what they leave, a line for each."""

import json
import sys
import warnings
from collections import namedtuple
from dataclasses import is_dataclass


def ranked(value):
    """Sorts sets as the language does: Python leaves their order open."""
    if isinstance(value, (bool, int)):
        return (0, int(value))
    if isinstance(value, str):
        return (1, value)
    if isinstance(value, tuple):
        return (2, [ranked(one) for one in value])
    if isinstance(value, frozenset):
        return (4, sorted(map(ranked, value)))
    if is_dataclass(value):
        return (5, [ranked(one) for one in vars(value).values()])
    return (3, 0)


def printed(value):
    if isinstance(value, set):
        return "{" + ", ".join(printed(one) for one in sorted(value, key=ranked)) + "}" if value else "set()"
    if isinstance(value, frozenset) and value:
        return f"frozenset({printed(set(value))})"
    if isinstance(value, list):
        return "[" + ", ".join(map(printed, value)) + "]"
    if isinstance(value, tuple):
        return "(" + ", ".join(map(printed, value)) + (",)" if len(value) == 1 else ")")
    if isinstance(value, dict):
        return "{" + ", ".join(printed(key) + ": " + printed(one) for key, one in value.items()) + "}"
    if isinstance(value, int) and value.bit_length() > 64:
        return "a large number"
    return repr(value)


class Node:
    pass


class Endless(Exception):
    """A loop that goes on for ever, which has a bound in the language."""


def counter(most):
    """Counts lines and looks at sizes, so that a loop over what it adds to ends."""
    left = most

    def count(frame, event, argument):
        nonlocal left
        left -= 1
        sizes = [len(one) for one in frame.f_locals.values() if isinstance(one, (list, set, dict))]
        if left < 0 or max(sizes, default=0) > 10_000:
            raise Endless
        return count

    return count


def load(source):
    """The global names of a program, given as a text or a tree."""
    my = Node()

    def declare(**fields):
        my.__dict__.update(fields)

    names = {"my": my, "me": 0, "disk": declare, "memory": declare, "print": lambda *values, sep=" ": None}
    exec(compile(source, "program", "exec"), names)
    for name, handler in list(names.items()):
        if name.startswith("on_") and name[3:] not in names:
            fields = handler.__code__.co_varnames[1 : handler.__code__.co_argcount]
            names[name[3:]] = namedtuple(name[3:], fields, defaults=handler.__defaults__)
    return names


def run(source):
    names = load(source)
    sys.settrace(counter(10_000))
    try:
        names["client_run"]((0, 1, 1, 0))
    except Exception as error:
        return "error: " + type(error).__name__
    finally:
        sys.settrace(None)
    return printed(names["my"].out)


def serve(answer):
    warnings.simplefilter("ignore", SyntaxWarning)
    for line in sys.stdin:
        print(json.dumps(answer(json.loads(line))), flush=True)


if __name__ == "__main__":
    serve(run)
