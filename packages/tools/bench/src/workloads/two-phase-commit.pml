/*
 * Two-phase commit for SPIN, action by action like `packedTwoPhaseCommit` in the fixtures of the explorer,
 * and with the same bits. `spin -DN=7` sets the number of resource managers, at most 10.
 *
 * One process takes every action as one `d_step`. So it has a single control state, and SPIN stores no state that the
 * TypeScript model lacks.
 */

#define WORKING 0
#define PREPARED 1
#define COMMITTED 2
#define ABORTED 3
#define OPEN 0

/* A bit field needs a plain number as its width. */
#if N <= 8
unsigned managers : 16;  /* two bits per manager */
unsigned heardFrom : 8;  /* one bit per manager */
unsigned messages : 10;  /* "prepared" of each manager, then "abort" and "commit" */
#else
unsigned managers : 20;
unsigned heardFrom : 10;
unsigned messages : 12;
#endif
unsigned coordinator : 2;

#define ALL ((1 << N) - 1)
#define ABORT (1 << N)
#define COMMIT (2 << N)

#define IS_WORKING(i) ((managers & (3 << (2 * i))) == WORKING)
#define BECOME(i, value) managers = (managers & ~(3 << (2 * i))) | (value << (2 * i))

/* The lower bit of each manager that has decided. 349525 is 0101... in binary. */
#define DECIDED ((managers >> 1) & 349525)
#define IS_INCONSISTENT ((DECIDED & managers) != 0 && (DECIDED & ~managers) != 0)

#define MANAGER(i) \
  :: d_step { coordinator == OPEN && (messages & (1 << i)) -> heardFrom = heardFrom | (1 << i) } \
  :: d_step { IS_WORKING(i) -> BECOME(i, PREPARED); messages = messages | (1 << i) } \
  :: d_step { IS_WORKING(i) -> BECOME(i, ABORTED) } \
  :: d_step { (messages & COMMIT) -> BECOME(i, COMMITTED) } \
  :: d_step { (messages & ABORT) -> BECOME(i, ABORTED) }

active proctype twoPhaseCommit() {
  do
  /* Nobody commits what another aborts. As a guard, the invariant is evaluated once per state and adds no step. */
  :: d_step { IS_INCONSISTENT -> assert(false) }
  :: d_step { coordinator == OPEN && heardFrom == ALL -> coordinator = 1; messages = messages | COMMIT }
  :: d_step { coordinator == OPEN -> coordinator = 2; messages = messages | ABORT }
  MANAGER(0)
#if N > 1
  MANAGER(1)
#endif
#if N > 2
  MANAGER(2)
#endif
#if N > 3
  MANAGER(3)
#endif
#if N > 4
  MANAGER(4)
#endif
#if N > 5
  MANAGER(5)
#endif
#if N > 6
  MANAGER(6)
#endif
#if N > 7
  MANAGER(7)
#endif
#if N > 8
  MANAGER(8)
#endif
#if N > 9
  MANAGER(9)
#endif
  od
}
