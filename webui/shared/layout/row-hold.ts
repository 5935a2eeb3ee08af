// Keeps the row under the pointer at its place on the screen while the page around it changes.

export interface Hold {
  readonly list: HTMLElement;
  /** The move or the touch that began the hold. */
  readonly event: PointerEvent;
  /** No row gets lower than it was, and its gap is as high. */
  readonly heights: readonly number[];
}

/** How long rows stay frozen after the mouse last moved, or after a tap. Then the list returns to its true order. */
const mouseRestMs = 30_000;
const touchRestMs = 1_000;

export const listRows = (list: HTMLElement): HTMLElement[] => [...list.children] as HTMLElement[];

/** Calls `release` when the pointer leaves or the user turns to something else. Returns the function that ends the hold. */
export function holdRows({ list, event, heights }: Hold, release: () => void): () => void {
  const isTable = list.localName === "tbody";
  const height = isTable ? "height" : "min-height";
  const pinned: [HTMLElement, string][] = [];
  const pin = (element: HTMLElement, property: string, px: number): void => {
    element.style.setProperty(property, `${px}px`);
    pinned.push([element, property]);
  };
  let at = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const measure = () => ({ top: list.children[at]?.getBoundingClientRect().top ?? 0, scrollY });
  let before = measure();
  const remeasure = (): void => void (before = measure());
  const follow = ({ target, clientX, clientY, pointerType }: PointerEvent): void => {
    if (!isOver(list, clientX, clientY)) release();
    const index = listRows(list).findIndex((row) => row.contains(target as Node));
    if (index >= 0) at = index;
    remeasure();
    clearTimeout(timer);
    timer = setTimeout(release, pointerType === "touch" ? touchRestMs : mouseRestMs);
  };
  const keepHeights = (): void => {
    const rows = listRows(list);
    const isLower = (row: HTMLElement, n: number): boolean => row.offsetHeight + 1 < (heights[n] ?? 0);
    for (const row of rows.filter(isLower)) pin(row, height, heights[rows.indexOf(row)] ?? 0);
  };
  // What appears above the row, such as the bar of a selection, pushes the top of the page up instead.
  const keepPlace = (): void => {
    const pins = pinned.length;
    keepHeights();
    const now = measure();
    const hasShifted = Math.abs(now.top + now.scrollY - before.top - before.scrollY) >= 1;
    // Until a row was pinned the page was shorter, which may have scrolled it.
    if ((hasShifted || pinned.length > pins) && !list.closest("[role=dialog]")) {
      const goal = now.scrollY + now.top - before.top;
      const first = (isTable ? list.parentElement : list.firstElementChild) as HTMLElement;
      if (goal < 0) pin(first, "margin-top", (Number.parseFloat(first.style.marginTop) || 0) - goal);
      else makeScrollRoom(goal);
      scrollTo(scrollX, goal);
    }
    remeasure();
  };
  const leave = ({ target, type }: Event): void => {
    if (type === "keydown" || !list.contains(target as Node)) release();
  };
  keepHeights();
  follow(event);
  const observer = new MutationObserver(keepPlace);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  const listeners = Object.entries({
    pointermove: follow,
    scroll: remeasure,
    keydown: leave,
    focusin: leave,
  });
  for (const [type, listener] of listeners) addEventListener(type, listener as EventListener);
  return () => {
    observer.disconnect();
    clearTimeout(timer);
    for (const [type, listener] of listeners) removeEventListener(type, listener as EventListener);
    for (const [element, property] of pinned) element.style.removeProperty(property);
  };
}

let lengthened: HTMLElement | null = null;

/** Makes a short page long enough to be scrolled to `top`. */
function makeScrollRoom(top: number): void {
  lengthened = document.querySelector("main");
  if (lengthened)
    lengthened.style.minHeight = `${top + innerHeight - lengthened.getBoundingClientRect().top - scrollY}px`;
}

/** That room outlasts the hold, or the page would jump as the pointer leaves the list. */
export const freeScrollRoom = (): void => void lengthened?.style.removeProperty("min-height");

/** The space between two rows counts as part of the list. */
function isOver(list: HTMLElement, x: number, y: number): boolean {
  const ends = list.localName === "div" ? [list.firstElementChild, list.lastElementChild] : [list, list];
  const [first, last] = ends.map((end) => end?.getBoundingClientRect());
  return Boolean(first && last && x >= first.left && x <= first.right && y >= first.top && y <= last.bottom);
}
