// Keeps track of whose etcd is the leader. etcd's API announces no election, so the watch asks: often after a
// sign of one, and seldom while the leader stays.

export interface LeaderWatch {
  /** The node whose etcd is the leader, as of the last answer. */
  leader(): string | undefined;
  /** Returns a signal that aborts when the current leader steps down. */
  reign(): AbortSignal;
  /** Asks now and several times soon, since etcd logs an election before its API shows the result. */
  expectChange(): void;
  close(): void;
}

/** The pause between two questions starts here and doubles. */
const firstPauseMs = 50;
/** Shorter than an election. */
const maxLeaderlessPauseMs = 300;
/** An etcd that hangs gives no sign, and is noticed only by a question. */
const maxPauseMs = 3_000;

export function watchLeader(
  askLeader: () => Promise<string | undefined>,
  clock: { after(ms: number, act: () => void): () => void },
): LeaderWatch {
  let leader: string | undefined;
  let reign = new AbortController();
  let pauseMs = firstPauseMs;
  let isAsking = false;
  let isClosed = false;
  let cancel = (): void => undefined;
  const ask = async (): Promise<void> => {
    if (isAsking || isClosed) return;
    cancel();
    const before = leader;
    isAsking = true;
    leader = await askLeader().catch(() => undefined);
    isAsking = false;
    if (before !== undefined && before !== leader) {
      reign.abort();
      reign = new AbortController();
    }
    pauseMs = Math.min(pauseMs, leader === undefined ? maxLeaderlessPauseMs : maxPauseMs);
    if (!isClosed) cancel = clock.after(pauseMs, () => void ask());
    pauseMs *= 2;
  };
  void ask();
  return {
    leader: () => leader,
    reign: () => reign.signal,
    expectChange: () => {
      pauseMs = firstPauseMs;
      void ask();
    },
    close: () => {
      isClosed = true;
      cancel();
    },
  };
}
