// Computes the axis and the lines of a chart. The console and the PDF files both draw with it.

export type ChartPoint = readonly [x: number, y: number];

const maxSteps = 4;
const roundSteps = [1, 2, 5, 10];

/**
 * Returns round, evenly spaced axis values that include zero and every value. `unit` is the smallest step,
 * such as one page or one cent.
 */
export function listAxisTicks(values: readonly number[], unit: number): number[] {
  const highest = Math.max(unit, ...values);
  const lowest = Math.min(0, ...values);
  const roughStep = Math.max(unit, (highest - lowest) / maxSteps);
  const magnitude = 10 ** Math.floor(Math.log10(roughStep));
  const step = magnitude * (roundSteps.find((factor) => factor * magnitude >= roughStep) ?? 10);
  const first = Math.floor(lowest / step);
  return Array.from({ length: Math.ceil(highest / step) - first + 1 }, (_, i) => (first + i) * step);
}

const formatPoint = (x: number, y: number): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/**
 * Returns the SVG path of a smooth line through the points. Between two points the line never rises above or
 * falls below them, so it shows no value that did not occur.
 */
export function buildCurvePath(points: readonly ChartPoint[]): string {
  const slopeBetween = (a?: ChartPoint, b?: ChartPoint): number | undefined =>
    a && b ? (b[1] - a[1]) / (b[0] - a[0]) : undefined;
  const slopeAt = (i: number): number => {
    const left = slopeBetween(points[i - 1], points[i]);
    const right = slopeBetween(points[i], points[i + 1]);
    if (left === undefined || right === undefined) return left ?? right ?? 0;
    return left * right <= 0 ? 0 : (2 * left * right) / (left + right);
  };
  return points
    .map(([x, y], i) => {
      const previous = points[i - 1];
      if (!previous) return `M${formatPoint(x, y)}`;
      const third = (x - previous[0]) / 3;
      const leaving = formatPoint(previous[0] + third, previous[1] + third * slopeAt(i - 1));
      return `C${leaving} ${formatPoint(x - third, y - third * slopeAt(i))} ${formatPoint(x, y)}`;
    })
    .join("");
}

/** One month or day of a chart. A value that is not known is left out, and is never drawn as zero. */
export interface ChartValues {
  /** The value of a month or day that is over. */
  readonly value?: number | undefined;
  /** The value one year earlier. */
  readonly before?: number | undefined;
  readonly forecast?: number | undefined;
}

/** Places a chart's three lines. The forecast starts at the last finished point, so that the lines join. */
export function placeChartLines(
  values: readonly ChartValues[],
  place: (index: number, value: number) => ChartPoint,
): Record<keyof ChartValues, ChartPoint[]> {
  const placeLine = (line: keyof ChartValues): ChartPoint[] =>
    values.flatMap((each, i) => (each[line] === undefined ? [] : [place(i, each[line])]));
  const value = placeLine("value");
  const last = value.at(-1);
  const ahead = placeLine("forecast").filter(([x]) => !last || x > last[0]);
  return {
    value,
    before: placeLine("before"),
    forecast: last && ahead.length > 0 ? [last, ...ahead] : ahead,
  };
}
