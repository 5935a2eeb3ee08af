// Makes a double click or a double tap count once. By the second click, the first may have put another row, a
// drawer's backdrop or the next step's button under the pointer, so no single button can guard against it.

/** A second click selects a word in a field, and takes a tick back. */
const fields = "input, select, textarea";
const ticks = "[type=checkbox], [type=radio], [aria-pressed], [aria-checked]";
const controls = `${fields}, button, a[href], summary, label, [role=option], .mantine-Overlay-root`;
/** Marks a button that people press several times on purpose, such as a stepper's, or the element around it. */
const repeatable = "[data-repeats]";

/** Safari reports every tap as a first click, so taps are paired by their time and distance. */
const doubleTap = { ms: 400, px: 24 };

let firstControl: Element | null = null;
let hasFirstActed = false;
let lastTap: PointerEvent | undefined;
/** Undefined unless the latest press was a finger's. */
let isSecondTap: boolean | undefined;

/** Notes that a request is being sent. A tick that saves at once is then not taken back by the second click. */
export const noteAction = (): void => void (hasFirstActed = true);

function findControl({ target }: Event): Element | null {
  const control = target instanceof Element ? target.closest(controls) : null;
  return (control instanceof HTMLLabelElement && control.control) || control;
}

/** A click that comes from the keyboard has no count. */
const isSecondClick = ({ detail }: MouseEvent): boolean => detail > 0 && (isSecondTap ?? detail > 1);

function mayRepeat(control: Element | null): boolean {
  if (control !== firstControl) return false;
  if (!control || control.closest(repeatable)) return true;
  return control.matches(ticks) ? !hasFirstActed : control.matches(fields);
}

function filterClick(event: MouseEvent): void {
  const control = findControl(event);
  if (!isSecondClick(event)) {
    // A label passes its click on to its field, which does not begin another double click.
    if (event.type === "mousedown") [firstControl, hasFirstActed] = [control, false];
  } else if (!mayRepeat(control)) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }
}

function pairTaps(event: PointerEvent): void {
  const { pointerType, timeStamp, clientX, clientY } = event;
  if (pointerType !== "touch") isSecondTap = undefined;
  else if (event.type === "pointerup") lastTap = event;
  else
    isSecondTap =
      lastTap !== undefined &&
      timeStamp - lastTap.timeStamp < doubleTap.ms &&
      Math.hypot(clientX - lastTap.clientX, clientY - lastTap.clientY) < doubleTap.px;
}

/** Drops the second click before any other listener sees it. Its `mousedown` would move the focus. */
export function ignoreSecondClicks(): void {
  for (const type of ["pointerdown", "pointerup"] as const) addEventListener(type, pairTaps, true);
  for (const type of ["mousedown", "click"] as const) addEventListener(type, filterClick, true);
}
