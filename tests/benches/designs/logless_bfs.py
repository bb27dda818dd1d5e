"""The same transitions as logless.py, searched by plain CPython: python3 logless_bfs.py SERVERS TERMS VERSIONS"""
import sys
import time
from itertools import combinations

N, TERMS, VERSIONS = map(int, sys.argv[1:])
ALL = frozenset(range(N))

def put(s, i, n):
    return s[:i] + (n,) + s[i + 1:]

def successors(s):  # a server is (term, primary, members, (cterm, version))
    for i, (term, primary, members, stamp) in enumerate(s):
        for q in combinations(members, len(members) // 2 + 1):
            if term < TERMS and i in q and all(s[v][0] <= term and s[v][3] <= stamp for v in q):
                voted = tuple((term + 1, False) + n[2:] if v in q else n for v, n in enumerate(s))
                yield put(voted, i, (term + 1, True, members, (term + 1, stamp[1])))
        if (primary and stamp[1] < VERSIONS
                and 2 * sum(s[v][3] == stamp and s[v][0] == term for v in members) > len(members)):
            for v in ALL - {i}:
                yield put(s, i, (term, True, members ^ {v}, (stamp[0], stamp[1] + 1)))
        for j, b in enumerate(s):
            if not b[1] and stamp > b[3]:
                yield put(s, j, b[:2] + (members, stamp))
            if term > b[0]:
                yield put(s, j, (term, False) + b[2:])

todo = [((0, False, ALL, (0, 1)),) * N]
seen = set(todo)
for s in todo:
    terms = [n[0] for n in s if n[1]]
    assert len(terms) == len(set(terms))
    for t in successors(s):
        if t not in seen:
            seen.add(t)
            todo.append(t)
print(len(seen), "states", round(time.process_time(), 2), "s")
