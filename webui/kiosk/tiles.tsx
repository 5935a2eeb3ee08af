// The tiles that fill a screen's body. Those for which it has no room go on further pages.
import { type Icon, IconCheck, IconChevronDown, IconChevronLeft, IconChevronUp } from "@tabler/icons-react";
import { Children, type ReactNode, useContext, useEffect, useLayoutEffect, useRef, useState } from "react";
import { Heading, KeyBadge, TouchButton } from "./controls.tsx";
import { HasKeypadContext, usePress } from "./input/keys.ts";
import type { KioskTouch } from "./screens.ts";
import tiles from "./tiles.module.css";
import { useWording } from "./wording.ts";

/** Where nobody can touch the arrows, pages turn by themselves, as on a two-line display. */
const pageMs = 4_000;

interface TilesProps {
  /** "wide" is two columns, except on the smallest screen. */
  readonly columns?: "one" | "two" | "wide";
  readonly isTall?: boolean;
  readonly children: ReactNode;
}

export function Tiles({ columns = "one", isTall = false, children }: TilesProps) {
  const { say } = useWording();
  const cells = Children.toArray(children);
  const { grid, rows, perPage } = useRoom();
  // The tile that was last touched or turned to stays in sight when a notice takes room away.
  const [anchor, setAnchor] = useState(0);
  const pages = Math.max(1, Math.ceil(cells.length / perPage));
  const page = Math.min(Math.floor(anchor / perPage), pages - 1);
  const turnsAlone = useContext(HasKeypadContext) && navigator.maxTouchPoints === 0 && pages > 1;
  useEffect(() => {
    if (!turnsAlone) return;
    const timer = window.setInterval(() => {
      if (!grid.current?.parentElement?.matches(":hover, :focus-within"))
        setAnchor(((page + 1) % pages) * perPage);
    }, pageMs);
    return () => window.clearInterval(timer);
  }, [turnsAlone, grid, page, pages, perPage]);
  return (
    <div className={tiles.pages}>
      <div ref={grid} className={tiles.grid} data-columns={columns} data-tall={isTall}>
        {cells.map((cell, index) => (
          <div
            // biome-ignore lint/suspicious/noArrayIndexKey: a cell is nothing but its place
            key={index}
            hidden={Math.floor(index / perPage) !== page}
            onPointerDown={() => setAnchor(index)}
          >
            {cell}
          </div>
        ))}
      </div>
      {pages > 1 && (
        <div className={tiles.arrows} data-flat={rows === 1}>
          <IconKey
            icon={IconChevronUp}
            label={say("kiosk.list.previous")}
            disabled={page === 0}
            repeats
            act={() => setAnchor((page - 1) * perPage)}
          />
          {rows > 2 && <span>{`${page + 1}/${pages}`}</span>}
          <IconKey
            icon={IconChevronDown}
            label={say("kiosk.list.next")}
            disabled={page === pages - 1}
            repeats
            act={() => setAnchor((page + 1) * perPage)}
          />
        </div>
      )}
    </div>
  );
}

/** Measures how many tiles the grid has room for. A grid that is not laid out shows them all. */
function useRoom() {
  const grid = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState({ rows: 1, perPage: Number.MAX_SAFE_INTEGER });
  useLayoutEffect(() => {
    const element = grid.current;
    if (!element?.clientHeight) return;
    const measure = (): void => {
      const { gridAutoRows, gridTemplateColumns } = getComputedStyle(element);
      const rows = Math.max(1, Math.floor(element.clientHeight / Number.parseFloat(gridAutoRows)));
      setRoom({ rows, perPage: rows * gridTemplateColumns.split(" ").length });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return { grid, ...room };
}

interface TileProps {
  /** What a touch sends to the box, or else does on the page. */
  readonly act: string | KioskTouch | (() => void);
  readonly label: ReactNode;
  readonly note?: ReactNode;
  readonly price?: string | undefined;
  /** An icon, a mark or a picture before the text. */
  readonly lead?: ReactNode;
  /** The keypad key that does the same, if `act` is not that key. */
  readonly badge?: string | undefined;
  readonly isChosen?: boolean | undefined;
  readonly disabled?: boolean;
}

export function Tile({ act, label, note, price, lead, badge, isChosen, disabled = false }: TileProps) {
  const press = usePress();
  const key = typeof act === "string" ? act : badge;
  return (
    <TouchButton
      className={tiles.tile}
      aria-pressed={isChosen}
      disabled={disabled}
      onClick={typeof act === "function" ? act : () => press(act)}
    >
      {key !== undefined && <KeyBadge of={key} />}
      {lead}
      <span className={tiles.lines}>
        <b dir="auto">{label}</b> {note && <span>{note}</span>}
      </span>{" "}
      {price !== undefined && <strong>{price}</strong>}
    </TouchButton>
  );
}

/** Several keys in the frame of one tile: the values of an option, or a document and its options. */
export const TileGroup = ({
  kind = "values",
  children,
}: {
  readonly kind?: "values" | "document" | "held";
  readonly children: ReactNode;
}) => (
  <div className={tiles.group} data-kind={kind}>
    {children}
  </div>
);

/** The tick of a chosen tile. It is round where only one can be chosen. */
export const Mark = ({ isRound = false }: { readonly isRound?: boolean }) => (
  <span className={tiles.mark} data-round={isRound} aria-hidden>
    <IconCheck stroke={3} />
  </span>
);

interface IconKeyProps {
  readonly icon: Icon;
  readonly label: string;
  readonly act: () => void;
  readonly disabled?: boolean;
  readonly repeats?: boolean;
}

export const IconKey = ({ icon: Picture, label, act, disabled = false, repeats = false }: IconKeyProps) => (
  <TouchButton
    className={tiles.iconKey}
    aria-label={label}
    disabled={disabled}
    repeats={repeats}
    onClick={act}
  >
    <Picture aria-hidden />
  </TouchButton>
);

interface TitleBarProps {
  readonly title: string;
  readonly note?: string;
  /** By default, going back is the * key. */
  readonly back?: () => void;
  /** A key at the end of the bar. */
  readonly children?: ReactNode;
}

export function TitleBar({ title, note, back, children }: TitleBarProps) {
  const { say } = useWording();
  const press = usePress();
  return (
    <div className={tiles.titleBar}>
      <TouchButton className={tiles.back} onClick={back ?? (() => press("*"))}>
        <IconChevronLeft aria-hidden />
        {say("kiosk.back")}
      </TouchButton>
      <Heading quiet>
        <bdi>{title}</bdi>
      </Heading>
      {note && <p>{note}</p>}
      {children}
    </div>
  );
}
