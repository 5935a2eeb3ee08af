// A breadth-first model checker: it explores every state of a small model, and reports the first invalid one
// with the shortest path to it.

export interface Model<State> {
  readonly start: State;
  /** Returns the possible next steps, each with a readable name. */
  moves(state: State): Iterable<readonly [string, State]>;
  /** Returns why this state violates an invariant, or undefined. */
  wrong(state: State): string | undefined;
  /** Called for states without further steps. Returns why the model must not end there, or undefined. */
  unfinished?(state: State): string | undefined;
}

export interface Exploration {
  readonly states: number;
  readonly violation?: { readonly what: string; readonly way: readonly string[] };
}

/** Exploration gives up beyond this many states, because the model is too large. */
const maxStates = 3_000_000;

export function explore<State>(model: Model<State>): Exploration {
  const seen = new Map<string, { readonly from: string; readonly by: string } | undefined>();
  const queue = [JSON.stringify(model.start)];
  seen.set(queue[0] as string, undefined);
  for (let next = 0; next < queue.length; next++) {
    const key = queue[next] as string;
    const state = JSON.parse(key) as State;
    let count = 0;
    const wrong = model.wrong(state);
    if (wrong !== undefined) return { states: seen.size, violation: { what: wrong, way: pathTo(key, seen) } };
    for (const [by, after] of model.moves(state)) {
      count++;
      const reached = JSON.stringify(after);
      if (seen.has(reached)) continue;
      seen.set(reached, { from: key, by });
      queue.push(reached);
    }
    const unfinished = count === 0 ? model.unfinished?.(state) : undefined;
    if (unfinished !== undefined)
      return { states: seen.size, violation: { what: unfinished, way: pathTo(key, seen) } };
    if (seen.size > maxStates) throw new Error(`more than ${maxStates} states: not exhaustive`);
  }
  return { states: seen.size };
}

function pathTo(
  key: string,
  seen: ReadonlyMap<string, { readonly from: string; readonly by: string } | undefined>,
): string[] {
  const way: string[] = [];
  for (let at = seen.get(key); at; at = seen.get(at.from)) way.unshift(at.by);
  return way;
}
