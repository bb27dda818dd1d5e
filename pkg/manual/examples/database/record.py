"""Runs concurrent transactions on PostgreSQL, and prints their history for `consensus-playground history`."""

import argparse
import json
import random
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

import psycopg  # pip install "psycopg[binary]==3.3.11"

CLIENTS, COMMITS_PER_CLIENT, KEYS = 4, 50, ["x", "y"]
TABLE = f"history_{uuid.uuid4().hex}"  # a new name, so that no table of yours is touched
printing = threading.Lock()


def transact(db: psycopg.Connection, value: str, steps: list[list[str | None]]) -> None:
    """Reads two keys and overwrites the second. Notes each step in `steps`."""
    keys = random.sample(KEYS, 2)
    with db.transaction():
        for key in keys:
            [(found,)] = db.execute(f"SELECT value FROM {TABLE} WHERE key = %s", [key])
            steps.append(["read", key, found])
        time.sleep(0.005)  # so that transactions overlap, however fast the database is
        steps.append(["write", keys[1], value])
        db.execute(f"UPDATE {TABLE} SET value = %s WHERE key = %s", [value, keys[1]])


def run_client(client: int, url: str, level: str) -> None:
    with psycopg.connect(url, autocommit=True) as db:
        db.isolation_level = psycopg.IsolationLevel[level.upper().replace("-", "_")]
        attempts = commits = 0
        while commits < COMMITS_PER_CLIENT:
            attempts += 1
            value = str(attempts * CLIENTS + client)  # unique, so that a read tells whose write it saw
            line = {"client": client, "do": "transaction", "steps": [], "call": time.perf_counter_ns() // 1000}
            try:
                transact(db, value, line["steps"])
                line |= {"return": time.perf_counter_ns() // 1000, "result": "ok"}
                commits += 1
            except (psycopg.errors.SerializationFailure, psycopg.errors.DeadlockDetected):
                line |= {"return": time.perf_counter_ns() // 1000, "result": "aborted"}
            finally:
                if "return" not in line:  # after any other error, all we know is that its write may have happened
                    line["steps"] = [step for step in line["steps"] if step[0] == "write"]
                with printing:
                    print(json.dumps(line), flush=True)


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("url", help="postgresql://USER@HOST:PORT/DATABASE")
parser.add_argument("level", choices=["read-committed", "repeatable-read", "serializable"])
args = parser.parse_args()
try:
    if not psycopg.conninfo.conninfo_to_dict(args.url).get("host"):  # the driver would choose a server by itself
        parser.error("the URL names no host; expected postgresql://USER@HOST:PORT/DATABASE")
    with psycopg.connect(args.url, autocommit=True) as admin:
        admin.execute(f"CREATE TABLE {TABLE} (key text PRIMARY KEY, value text)")
        try:
            admin.execute(f"INSERT INTO {TABLE} (key) SELECT unnest(%s::text[])", [KEYS])
            with ThreadPoolExecutor(CLIENTS) as pool:
                list(pool.map(lambda client: run_client(client, args.url, args.level), range(CLIENTS)))
        finally:
            admin.execute(f"DROP TABLE {TABLE}")
except psycopg.Error as error:
    parser.exit(1, f"{parser.prog}: {error}\n")
