// Keeps how far each running request on many items has got, so that its sender can ask.
import type { Core } from "#core.ts";
import { type Actor, identityOf } from "#domain/access/actor.ts";

interface Progress {
  readonly isPreview?: true;
  readonly done: number;
  readonly total: number;
}

interface Sender extends Pick<Progress, "isPreview"> {
  readonly by: Actor;
  readonly signal?: AbortSignal;
}

const running = new Set<{ readonly owner: string; progress?: Progress }>();

const ownerOf = ({ data }: Pick<Core, "data">, by: Actor): string => `${data} ${identityOf(by)}`;

/** Runs `work` with a context that takes its reports of progress. The first report after `signal` aborts throws. */
export async function withProgress<Context extends Core, Result>(
  core: Context,
  { by, signal, isPreview }: Sender,
  work: (core: Context) => Promise<Result>,
): Promise<Result> {
  const request: { readonly owner: string; progress?: Progress } = { owner: ownerOf(core, by) };
  const onProgress = (done: number, total: number): void => {
    request.progress = { done, total, ...(isPreview && { isPreview }) };
    core.onProgress?.(done, total);
    signal?.throwIfAborted();
  };
  running.add(request);
  try {
    return await work({ ...core, onProgress });
  } finally {
    running.delete(request);
  }
}

/** Returns the progress of the latest request that somebody has running at this box. */
export const findProgress = (core: Pick<Core, "data">, by: Actor): Progress | undefined =>
  [...running].findLast(({ owner }) => owner === ownerOf(core, by))?.progress;
