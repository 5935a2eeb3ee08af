// Typed fakes that have only what a test needs, and fail when the code under test uses anything else.
import assert from "node:assert/strict";
import type { Accounting } from "#accounting.ts";
import type { Answer, Query, QueryName } from "#state/queries.ts";

/** `await` and `isRefusal` look for these on any value. */
const probes = new Set(["then", "refused"]);

/** Stands in for a `T`. Reading a part that was not given throws; give one that is absent as `undefined`. */
export function partial<T>(parts: NoInfer<{ readonly [K in keyof T]?: T[K] | undefined }> & object): T {
  return new Proxy(parts, {
    get: (target, name) =>
      name in target || typeof name === "symbol" || probes.has(name)
        ? Reflect.get(target, name)
        : assert.fail(`the fake with { ${Object.keys(target).join(", ")} } has no ${name}`),
  }) as T;
}

type Answers = { readonly [N in QueryName]?: (query: Query<N>) => Answer<N> };

/** Answers the given queries. The rest go to `others`, and throw without it. */
export function answerQueries(answers: Answers, others?: Pick<Accounting, "query">): Accounting["query"] {
  return <N extends QueryName>(query: Query<N>): Answer<N> => {
    const answer: Answers[N] = answers[query.name as N];
    if (answer) return answer(query);
    return others ? others.query(query) : assert.fail(`the fake has no answer to the query ${query.name}`);
  };
}
