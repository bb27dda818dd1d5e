/* chain.py with SIZE writes. The head's inbox holds the acknowledgements. */
#define N 4
chan inbox[N] = [SIZE] of { byte };
byte entries[N * SIZE], length[N], acked;
hidden byte k, value;
inline check() {
  for (k : 1 .. length[N - 1]) { assert(entries[(N - 1) * SIZE + k - 1] == entries[k - 1]) };
  assert(acked <= length[N - 1])
}
inline store(entry) {
  entries[_pid * SIZE + length[_pid]] = entry;
  length[_pid]++;
  inbox[(_pid + 1) % N] ! (_pid + 1 < N -> entry : 0);
  check()
}
active proctype head() {
  do
  :: d_step { length[0] < SIZE -> store(1) }
  :: d_step { length[0] < SIZE -> store(2) }
  :: d_step { inbox[0] ? _ -> acked++; check() }
  od
}
active [N - 1] proctype replica() {
  do
  :: d_step { inbox[_pid] ? value -> store(value) }
  od
}
