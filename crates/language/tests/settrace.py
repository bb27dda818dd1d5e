"""Compares traces with what `sys.settrace` sees, and prints the first difference of each, or an empty text."""

import ast
import sys
from types import SimpleNamespace

from harness import load, printed, serve

SIGNS = {" = ": " == ", "≠": "!=", "≤": "<=", "≥": ">=", "∈": "in", "∉": "not in", "⊆": "<=", "⊃": ">"}


def span(node):
    return (node.lineno, node.col_offset + 1, node.end_lineno, node.end_col_offset + 1)


class Probes(ast.NodeTransformer):
    """Makes the expressions at some spans report their values, which no trace event has."""

    def __init__(self, spans):
        self.spans, self.operands = spans, {}

    def visit(self, node):
        is_probed = isinstance(node, ast.expr) and span(node) in self.spans
        if is_probed and isinstance(node, ast.Compare) and len(node.ops) == 1:
            self.operands[span(node)] = [span(node.left), span(node.comparators[0])]
            self.spans.update(self.operands[span(node)])
        self.generic_visit(node)
        if not is_probed:
            return node
        return ast.copy_location(ast.Call(ast.Name("probe", ast.Load()), [ast.Constant(span(node)), node], []), node)


def record(tree):
    """The executed lines, each with the variables after it."""
    statements = [node for node in ast.walk(tree) if isinstance(node, ast.stmt)]
    # The innermost statement of each line: `walk` gives the outer ones first.
    heads = {line: node for node in statements for line in range(node.lineno, node.end_lineno + 1)}
    names, lines, stack = load(tree), [], []
    show = lambda values: {name: printed(value) for name, value in values.items()}
    fields = show(vars(names["my"]))

    def probe(at, value):
        stack[-1].probed[at] = (bool(value), printed(value))
        return value

    def begin(frame):
        statement = heads[frame.f_lineno]
        lines.append(SimpleNamespace(number=statement.lineno, depth=len(stack), probed={}, changes=[], value=None))
        lines[-1].statement, lines[-1].before = statement, show(frame.f_locals)
        stack.append(lines[-1])

    def trace(frame, event, argument):
        if frame.f_code.co_filename != "program" or frame.f_code.co_name.startswith("<"):
            return None
        # Python reports each line of a long statement, and from 3.12 on each turn of a comprehension.
        is_within = event == "line" and heads[frame.f_lineno] is stack[-1].statement
        if event == "exception" or is_within:
            return trace
        for name, new in show(vars(names["my"])).items():
            if new != fields[name]:
                stack[-1].changes.append((name, fields[name], new))
                fields[name] = new
        if event != "call":
            line = stack.pop()
            line.after, line.value = show(frame.f_locals), printed(argument)
            line.next = frame.f_lineno if event == "line" else None
        if event != "return":
            begin(frame)
        return trace

    names["probe"] = probe
    sys.settrace(trace)
    try:
        names["client_run"]((0, 1, 1, 0))
        return lines, False
    except Exception:
        return lines, True
    finally:
        sys.settrace(None)


def same(ours, theirs, what):
    assert ours == theirs, f"{what}: {ours} here, {theirs} in Python"


def compare_line(ours, line, operands):
    number, _, taken, value, variables, changes, conditions = ours
    statement, variables = line.statement, dict(variables)
    same(changes, line.changes, f"changes in {number}")
    same(variables, {name: line.after[name] for name in variables}, f"variables in {number}")
    changed = [name for name, new in line.after.items() if line.before.get(name) != new]
    # Of two names for one list, only the one in the statement is shown.
    same([name for name in changed if line.after[name] not in variables.values()], [], f"unreported in {number}")
    if isinstance(statement, ast.FunctionDef):
        same(variables, line.before, f"arguments in {number}")
    if isinstance(statement, ast.Return):
        same(value, line.value, f"result in {number}")
    if isinstance(statement, ast.Assign) and isinstance(statement.targets[0], ast.Name):
        same(value, line.after[statement.targets[0].id], f"value in {number}")
    if isinstance(statement, (ast.If, ast.For, ast.While)):
        same(taken, line.next == statement.body[0].lineno, f"branch in {number}")
    for at, holds, detail in conditions:
        same(holds, line.probed.get(at, [None])[0], f"condition at {at}")
        if at in operands:
            left, right = (line.probed[side][1] for side in operands[at])
            same((detail[: len(left) + 1], detail[-len(right) - 1 :]), (left + " ", " " + right), f"operands at {at}")
            for sign, operator in SIGNS.items():
                detail = detail.replace(sign, operator)
            assert "⊄" in detail or eval(detail), f"{detail} is false"


def compare(text):
    source, has_failed, ours = ast.literal_eval(text)
    probes = Probes({condition[0] for line in ours for condition in line[-1]})
    theirs, has_raised = record(ast.fix_missing_locations(probes.visit(ast.parse(source))))
    try:
        same(has_failed, has_raised, "failure")
        same([line[:2] for line in ours], [(line.number, line.depth) for line in theirs], "lines")
        for own, line in zip(ours[: len(ours) - has_failed], theirs):
            compare_line(own, line, probes.operands)
    except AssertionError as difference:
        return str(difference)
    return ""


serve(compare)
