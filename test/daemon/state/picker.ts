// Picks among choices at random, in the same way for the same seed.
export type Pick = <T>(...choices: readonly T[]) => T;

export function createPicker(seed: number): Pick {
  let state = seed * 7_919;
  return (...choices) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)] as (typeof choices)[number];
  };
}
