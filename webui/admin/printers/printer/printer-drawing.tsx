// Generic drawings of devices. Only what a printer reports is coloured: a jammed sheet, an open door, an empty
// tray and its toners.
import type { CurrentAlertView, PrinterView } from "#features/printers/routes/printers.ts";
import classes from "./printer-drawing.module.css";
import { listToners, tonerColorOf } from "./printer-state.tsx";

/** `x` runs along the front, `y` towards the back, and `z` upwards. */
type Corner = readonly [x: number, y: number, z: number];

const project = ([x, y, z]: Corner): string =>
  `${(x * 0.98 + y * 0.87).toFixed(1)},${(x * 0.18 - y * 0.49 - z).toFixed(1)}`;

const Face = ({ kind, corners }: { readonly kind: string; readonly corners: readonly Corner[] }) => (
  <polygon className={classes[kind]} points={corners.map(project).join(" ")} />
);

const frontOf = (x: number, z: number, width: number, height: number, y = 0): Corner[] => [
  [x, y, z],
  [x + width, y, z],
  [x + width, y, z + height],
  [x, y, z + height],
];

const topOf = ([x, y, z]: Corner, width: number, depth: number): Corner[] => [
  [x, y, z],
  [x + width, y, z],
  [x + width, y + depth, z],
  [x, y + depth, z],
];

const sideOf = ([x, y, z]: Corner, depth: number, height: number): Corner[] => [
  [x, y, z],
  [x, y + depth, z],
  [x, y + depth, z + height],
  [x, y, z + height],
];

function Block({ at, size, kind }: { readonly at: Corner; readonly size: Corner; readonly kind?: string }) {
  const [x, y, z] = at;
  const [width, depth, height] = size;
  return (
    <>
      <Face kind={kind ?? "front"} corners={frontOf(x, z, width, height, y)} />
      <Face kind={kind ?? "side"} corners={sideOf([x + width, y, z], depth, height)} />
      <Face kind={kind ?? "top"} corners={topOf([x, y, z + height], width, depth)} />
    </>
  );
}

const width = 30;
const depth = 16;
const trayHeight = 6.5;
const maxTrays = 4;

export const isTrayEmpty = ({ state, level }: NonNullable<PrinterView["paperLevels"]>[number]): boolean =>
  state === "empty" || level === 0;

export interface DrawingMark {
  readonly cause: CurrentAlertView["cause"];
  readonly letter: string;
  readonly isUrgent: boolean;
}

interface MarksProps {
  readonly marks: readonly DrawingMark[];
  /** Where the letter of each cause stands, and the path of its line from there. */
  readonly places: Partial<Record<DrawingMark["cause"], readonly [at: Corner, line: string] | false>>;
}

const Marks = ({ marks, places }: MarksProps) =>
  marks.map(({ cause, letter, isUrgent }) => {
    const place = places[cause];
    if (!place) return null;
    return (
      <g
        key={letter}
        className={classes.mark}
        data-urgent={isUrgent}
        transform={`translate(${project(place[0])})`}
      >
        <path d={`M0 0${place[1]}`} fill="none" />
        <circle r={2.5} />
        <text transform="scale(0.22)">{letter}</text>
      </g>
    );
  });

interface Props {
  readonly printer: PrinterView;
  readonly size: number;
  readonly copies?: boolean;
  readonly marks?: readonly DrawingMark[];
}

export function PrinterDrawing({ printer, size, copies, marks = [] }: Props) {
  const { paperLevels = [], alerts = [] } = printer;
  const reported = paperLevels.filter(({ state }) => state !== "other").slice(0, maxTrays);
  const emptyTrays = reported.length === 0 ? [false] : reported.map(isTrayEmpty);
  const reasons = [...printer.reasons, ...alerts.flatMap((alert) => alert.reasons)];
  const isCopier = copies || reported.length > 1;
  const height = emptyTrays.length * trayHeight + 13;
  const fullHeight = height + (isCopier ? 13 : 0);
  return (
    <svg
      className={classes.drawing}
      data-offline={alerts[0]?.cause === "offline"}
      width={size}
      height={size}
      viewBox={`-12 ${-37 - fullHeight / 2} 70 70`}
      aria-hidden="true"
    >
      <Face kind="floor" corners={topOf([-2, -3, 0], width + 6, depth + 5)} />
      <Block at={[0, 0, 0]} size={[width, depth, height]} />
      {emptyTrays
        .map((isEmpty, index) => ({ isEmpty, z: 1 + (emptyTrays.length - 1 - index) * trayHeight }))
        .reverse()
        .map(({ isEmpty, z }) => (
          <g key={z}>
            {isEmpty ? (
              <Block at={[1, -6, z]} size={[width - 2, 6, trayHeight - 1]} kind="empty" />
            ) : (
              <Face kind="front" corners={frontOf(1, z, width - 2, trayHeight - 1)} />
            )}
            <Face kind={isEmpty ? "empty" : "side"} corners={frontOf(11, z + 3, 8, 1, isEmpty ? -6 : 0)} />
          </g>
        ))}
      {listToners(printer).map((toner, index) => {
        const points = frontOf(3 + index * 2.2, height - 5, 1.6, 1.4)
          .map(project)
          .join(" ");
        return <polygon key={points} points={points} stroke="none" style={{ fill: tonerColorOf(toner) }} />;
      })}
      {isCopier ? (
        <>
          <Block at={[0, 4, height]} size={[width - 6, depth - 4, 6]} kind="dark" />
          <Block at={[width - 6, 0, height]} size={[6, depth, 6]} />
          <Block at={[-1, -0.5, height + 6]} size={[width + 1.5, depth + 1, 4]} />
          <Block at={[1, 1, height + 10]} size={[10, depth - 2, 3]} />
          <Face kind="screen" corners={frontOf(14, height + 2, 11, 6, -1.5)} />
        </>
      ) : (
        <>
          <Face kind="dark" corners={topOf([5, 3, height], width - 10, depth - 6)} />
          <Face kind="top" corners={topOf([7, 5, height + 0.8], width - 14, depth - 8)} />
          <Face kind="screen" corners={frontOf(20, height - 6, 7, 3.5)} />
        </>
      )}
      {reasons.some((reason) => /^(?:door|cover|interlock)-open/.test(reason)) && (
        <>
          <Face kind="dark" corners={sideOf([width, 2, height - 16], depth - 4, 14)} />
          <Face kind="fault" corners={frontOf(width, height - 16, 11, 14, depth - 2)} />
        </>
      )}
      {alerts.some(({ cause }) => cause === "jam") && (
        <path
          className={classes["fault"]}
          d={`M33 ${-height + 4}l7 -4l4 3.5l-1 3l4 4.5l-5 3l-2 3l-4.5 -6l1.5 -3zm4 4l3 -1l4 -3.5m-8.5 7.5l5 -2l1.5 5`}
        />
      )}
      <Marks
        marks={marks}
        places={{
          jam: [[53, 0, height + 9], "v8h-7"],
          paper: emptyTrays.includes(true) && [
            [-5, -6, (emptyTrays.length - emptyTrays.indexOf(true) - 0.5) * trayHeight],
            "h6",
          ],
          supply: listToners(printer).length > 0 && [[-7, 0, height - 6], "h9"],
        }}
      />
    </svg>
  );
}

const deviceShapes = {
  printer: (
    <>
      <Block at={[2, 0, 0]} size={[26, 16, 26]} />
      <Face kind="dark" corners={frontOf(5, 17, 20, 5)} />
    </>
  ),
  terminal: (
    <>
      <Block at={[8, 2, 0]} size={[16, 10, 3]} />
      <Block at={[0, 4, 5]} size={[32, 3, 22]} kind="dark" />
      <Face kind="screen" corners={frontOf(2, 7, 28, 18, 4)} />
    </>
  ),
  reader: (
    <>
      <Block at={[2, 0, 0]} size={[24, 16, 5]} />
      <Face kind="dark" corners={topOf([5, 3, 5], 18, 10)} />
      <Face kind="top" corners={frontOf(6, 10, 18, 12, 8)} />
    </>
  ),
  payment: (
    <>
      <Block at={[7, 0, 0]} size={[18, 12, 30]} />
      <Face kind="screen" corners={frontOf(10, 21, 12, 5)} />
      <Face kind="dark" corners={frontOf(11, 4, 10, 5)} />
    </>
  ),
  box: (
    <>
      <Block at={[0, 0, 2]} size={[28, 16, 8]} />
      <Face kind="screen" corners={topOf([9, 5, 10], 10, 6)} />
      <Face kind="dark" corners={frontOf(14, 5, 11, 2)} />
    </>
  ),
};

export const DeviceDrawing = ({
  kind,
  size = 48,
}: {
  readonly kind: keyof typeof deviceShapes;
  readonly size?: number;
}) => (
  <svg className={classes.drawing} width={size} height={size + 4} viewBox="-6 -42 56 56" aria-hidden="true">
    {deviceShapes[kind]}
  </svg>
);
