/* The design `termination` on SIZE nodes, at most five: one d_step for each handler. */
#define N SIZE
bit act[N] = 1, black[N], left[N] = 1, work[N*N];
short count[N];
bit announced, flying, has = 1, tblack = 1; byte at; short total;
inline forward(i) {
  if
  :: has && !flying && at == i && !act[i] ->
     if
     :: i != 0 -> total = total + count[i]; tblack = tblack | black[i]; at = i - 1; flying = 1
     :: i == 0 && !tblack && !black[0] && total + count[0] == 0 -> announced = 1; has = 0; total = 0
     :: else -> total = 0; tblack = 0; at = N - 1; flying = 1
     fi;
     black[i] = 0
  :: else
  fi
}
#define W(j) :: d_step { j < N && j != _pid && act[_pid] && left[_pid] -> left[_pid] = 0; count[_pid]++; work[_pid*N+j%N] = 1 }
#define R(j) :: d_step { j < N && work[(j%N)*N+_pid] -> work[(j%N)*N+_pid] = 0; act[_pid] = 1; count[_pid]--; black[_pid] = 1 }
hidden byte k;
inline check() {
  if :: announced -> for (k : 0 .. N-1) { assert(!act[k]) }; for (k : 0 .. N*N-1) { assert(!work[k]) }; skip :: else fi
}
active [N] proctype node() {
end: do
  W(0) W(1) W(2) W(3) W(4)
  R(0) R(1) R(2) R(3) R(4)
  :: d_step { act[_pid] -> act[_pid] = 0; forward(_pid); check(); skip }
  :: d_step { flying && at == _pid -> flying = 0; forward(_pid); check(); skip }
  od
}
