// Chooses a round maximum for a chart axis, so that its labels are easy to read.

const multipliers = [1, 2, 4, 5, 10] as const;

/** Rounds up to 1, 2, 4 or 5 times a power of ten: 7 → 10, 38 → 40, 412 → 500. */
export function roundUpAxisMax(max: number): number {
  const power = 10 ** Math.floor(Math.log10(max));
  return (multipliers.find((multiplier) => multiplier * power >= max) ?? 10) * power;
}
