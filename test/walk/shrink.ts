// Leaves out the steps that a fault does not need.
import { isReading } from "./routes.ts";
import { isRequest, type Step } from "./steps.ts";

/**
 * `stillFails` replays steps at a new site, and is asked at most `maxReplays` times. `statuses` are those of the
 * first run: readings and refused requests seldom matter, so they go first, all at once.
 */
export async function shrink(
  steps: readonly Step[],
  statuses: ReadonlyMap<number, number>,
  stillFails: (steps: readonly Step[]) => Promise<boolean>,
  maxReplays: number,
): Promise<readonly Step[]> {
  let kept = steps;
  let replays = 0;
  const keepIfFailing = async (fewer: readonly Step[]): Promise<boolean> => {
    if (fewer.length === kept.length || replays++ >= maxReplays || !(await stillFails(fewer))) return false;
    kept = fewer;
    return true;
  };
  const isIdle = (step: Step): boolean =>
    (isRequest(step) && isReading(step.route)) || (statuses.get(step.n) ?? 0) >= 400;
  const text = JSON.stringify(steps);
  const isNamed = ({ n }: Step): boolean => text.includes(`"<${n}.`);
  await keepIfFailing(kept.filter((step) => step === steps.at(-1) || !isIdle(step) || isNamed(step)));
  for (let size = Math.ceil(kept.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let end = kept.length; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      await keepIfFailing(kept.toSpliced(start, end - start));
    }
  return kept;
}
