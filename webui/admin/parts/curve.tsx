// Line chart of months or days: this year solid, last year thin and grey, the forecast dotted. The pointer and
// the arrow keys show the figures of one point, and screen readers also get all figures as a list.
import { VisuallyHidden } from "@mantine/core";
import { useElementSize } from "@mantine/hooks";
import { type KeyboardEvent, type PointerEvent, useId, useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { buildCurvePath, type ChartValues, listAxisTicks, placeChartLines } from "#words/chart.ts";
import { formatRoundMoney } from "#words/format.ts";
import classes from "./curve.module.css";

export interface CurvePoint extends ChartValues {
  /** The text below the axis, such as "janv.". Leave it out for points that need none. */
  readonly label?: string | undefined;
  /** The point's full name, such as "Janvier 2027". */
  readonly name: string;
  /** The name of the same point one year earlier. */
  readonly nameBefore?: string | undefined;
  /**
   * The total so far of a month that is not over. It is not part of the solid line, and is drawn as a ring if
   * the month has no forecast.
   */
  readonly soFar?: number | undefined;
}

interface CurveProps {
  /** The chart's name for screen readers. */
  readonly title: string;
  readonly points: readonly CurvePoint[];
  /** Money is given in ten-thousandths of the currency unit. */
  readonly unit: "money" | "count";
  /** Set for a running total. The line then spans the whole width, and only its last point is marked. */
  readonly isCumulative?: boolean;
  readonly height?: number;
}

const margin = { top: 8, bottom: 24 };
/** The average width of a character of the axis labels, in pixels. */
const characterWidth = 7.2;
const cent = 100;

export function Curve({ title, points, unit, isCumulative = false, height = 208 }: CurveProps) {
  const { ref, width } = useElementSize<HTMLDivElement>();
  const [active, setActive] = useState<number>();
  const describe = usePointFigures(unit);
  const gradient = useId();
  const { ticks, formatTick, lowest, left, step, xOf, yOf } = useScales(
    { points, unit, isCumulative, height },
    width,
  );
  const lines = placeChartLines(points, (index, value) => [xOf(index), yOf(value)]);
  const lastFinished = points.findLastIndex(({ value }) => value !== undefined);
  const current = active ?? Math.max(0, lastFinished);
  const currentPoint = points[current];

  const activate = (index: number): void => setActive(Math.min(points.length - 1, Math.max(0, index)));
  const followPointer = ({ clientX, currentTarget }: PointerEvent): void =>
    activate(Math.round((clientX - currentTarget.getBoundingClientRect().left - xOf(0)) / step));
  const followKey = (event: KeyboardEvent): void => {
    const moves = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity };
    if (event.key === "Escape") setActive(undefined);
    if (!Object.hasOwn(moves, event.key)) return;
    event.preventDefault();
    activate(current + moves[event.key as keyof typeof moves]);
  };

  return (
    <div className={classes.curve}>
      <div
        ref={ref}
        className={classes.plot}
        style={{ height }}
        role="slider"
        tabIndex={0}
        aria-label={title}
        aria-valuemin={0}
        aria-valuemax={Math.max(0, points.length - 1)}
        aria-valuenow={current}
        aria-valuetext={currentPoint && toSentence(describe(currentPoint))}
        onPointerDown={followPointer}
        onPointerMove={followPointer}
        onPointerLeave={({ pointerType }) => pointerType === "mouse" && setActive(undefined)}
        onFocus={() => setActive((index) => index ?? current)}
        onBlur={() => setActive(undefined)}
        onKeyDown={followKey}
      >
        {width > left && (
          <svg width={width} height={height} aria-hidden="true">
            <linearGradient id={gradient} x2="0" y2="1">
              <stop stopOpacity={0.15} />
              <stop offset="1" stopOpacity={0.01} />
            </linearGradient>
            {ticks.map((tick) => (
              <g key={tick}>
                <path className={classes.grid} d={`M${left} ${Math.round(yOf(tick)) + 0.5}H${width}`} />
                <text x={left - 8} y={yOf(tick) + 4} textAnchor="end">
                  {formatTick(tick)}
                </text>
              </g>
            ))}
            {placeLabels(points, xOf, { left, width }, isCumulative ? lastFinished : undefined).map(
              ({ index, x, label }) => (
                <text
                  key={index}
                  x={x}
                  y={height - 4}
                  textAnchor="middle"
                  className={index === (isCumulative ? lastFinished : active) ? classes.strong : undefined}
                >
                  {label}
                </text>
              ),
            )}
            {lines.value.length > 1 && (
              <path
                fill={`url(#${gradient})`}
                d={`${buildCurvePath(lines.value)}V${yOf(0)}H${lines.value[0]?.[0]}Z`}
              />
            )}
            {active !== undefined && (
              <path className={classes.grid} d={`M${xOf(active)} ${margin.top}V${yOf(lowest)}`} />
            )}
            {(["before", "forecast", "value"] as const).map((line) => (
              <path key={line} data-line={line} d={buildCurvePath(lines[line])} />
            ))}
            {points.map(({ name, value, before, soFar, forecast }, index) => (
              <g key={name}>
                {soFar !== undefined && forecast === undefined && (
                  <circle className={classes.unfinished} cx={xOf(index)} cy={yOf(soFar)} r={3.5} />
                )}
                {before !== undefined && (index === active || lines.before.length === 1) && (
                  <circle className={classes.before} cx={xOf(index)} cy={yOf(before)} r={4.5} />
                )}
                {value !== undefined && (!isCumulative || index === lastFinished || index === active) && (
                  <circle cx={xOf(index)} cy={yOf(value)} r={index === active ? 5.5 : 4.5} />
                )}
              </g>
            ))}
          </svg>
        )}
        {active !== undefined && currentPoint && (
          <Tip figures={describe(currentPoint)} x={xOf(active)} width={width} />
        )}
      </div>
      <VisuallyHidden component="ul" aria-label={title}>
        {points.map((point) => (
          <li key={point.name}>{toSentence(describe(point))}</li>
        ))}
      </VisuallyHidden>
    </div>
  );
}

/** Chooses the ticks of the vertical axis, and returns the functions that turn points and values into pixels. */
function useScales(
  { points, unit, isCumulative, height }: Required<Omit<CurveProps, "title">>,
  width: number,
) {
  const { language, currency, count } = useWords();
  const formatTick = (tick: number): string =>
    unit === "money" ? formatRoundMoney(language, tick, currency) : count(tick);

  const ticks = listAxisTicks(
    points.flatMap(({ value = 0, before = 0, forecast = 0, soFar = 0 }) => [value, before, forecast, soFar]),
    unit === "money" ? cent : 1,
  );
  const lowest = ticks[0] ?? 0;
  const highest = ticks.at(-1) ?? 1;
  const left = 10 + characterWidth * Math.max(...ticks.map((tick) => formatTick(tick).length));
  const step = (width - left) / Math.max(1, points.length - (isCumulative ? 1 : 0));
  const xOf = (index: number): number => left + step * (index + (isCumulative ? 0 : 0.5));
  const yOf = (value: number): number =>
    margin.top + ((height - margin.top - margin.bottom) * (highest - value)) / (highest - lowest);
  return { ticks, formatTick, lowest, left, step, xOf, yOf };
}

type PointFigures = readonly (readonly [name: string, figure: string])[];

/** Returns a function that lists what is known of a point, as pairs of a name and a figure. */
function usePointFigures(unit: CurveProps["unit"]): (point: CurvePoint) => PointFigures {
  const { say, money, count, language, currency } = useWords();
  const format = (value: number): string =>
    unit === "money" ? money(Math.round(value / cent) * cent) : count(Math.round(value));
  const formatEstimate = (value: number): string =>
    unit === "money" ? formatRoundMoney(language, value, currency) : format(value);
  return ({ name, nameBefore, value, soFar, forecast, before }) => [
    value === undefined && soFar !== undefined
      ? [say("curve.so-far", { name }), format(soFar)]
      : [name, value === undefined ? "" : format(value)],
    ...(forecast === undefined || value !== undefined
      ? []
      : [[say("curve.forecast"), formatEstimate(forecast)] as const]),
    ...(before === undefined ? [] : [[nameBefore ?? say("curve.before"), format(before)] as const]),
  ];
}

const toSentence = (figures: PointFigures): string => figures.flat().filter(Boolean).join(", ");

/** Places the labels below the axis, and drops those that would overlap. The label at `kept` always stays. */
function placeLabels(
  points: readonly CurvePoint[],
  xOf: (index: number) => number,
  { left, width }: { readonly left: number; readonly width: number },
  kept: number | undefined,
) {
  const labels = points.flatMap(({ label }, index) => {
    if (!label) return [];
    const half = (label.length * characterWidth) / 2;
    return [{ index, label, half, x: Math.min(width - half, Math.max(left + half - 8, xOf(index))) }];
  });
  const placed = labels.filter(({ index }) => index === kept);
  for (const label of labels)
    if (placed.every(({ x, half }) => Math.abs(x - label.x) >= half + label.half + 4)) placed.push(label);
  return placed;
}

/**
 * Tooltip with the figures of one point. It shifts with the point's position, so that it stays inside the
 * chart.
 */
function Tip({ figures, x, width }: { readonly figures: PointFigures; x: number; width: number }) {
  return (
    <div
      className={classes.tip}
      style={{ left: x, translate: `${(-100 * x) / width}%` }}
      data-tip
      aria-hidden
    >
      {figures.map(([name, figure]) => (
        <p key={name}>
          <span>{name}</span> <span>{figure}</span>
        </p>
      ))}
    </div>
  );
}

interface CurveLegendProps {
  readonly points: readonly CurvePoint[];
  /** The names of the solid and of the grey line, such as "2026-2027" and "2025-2026". */
  readonly now: string;
  readonly before: string;
}

/** Legend that names only the lines for which these points have values. */
export function CurveLegend({ points, now, before }: CurveLegendProps) {
  const { say } = useWords();
  const names = { value: now, forecast: say("curve.forecast"), before };
  return (
    <p className={classes.legend}>
      {(["value", "forecast", "before"] as const)
        .filter((line) => points.some((point) => point[line] !== undefined))
        .map((line) => (
          <span key={line} data-legend={line}>
            {names[line]}
          </span>
        ))}
    </p>
  );
}
