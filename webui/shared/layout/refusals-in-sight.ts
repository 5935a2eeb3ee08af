// Brings the message of a refused action into view. On a phone it often appears a screen away from the control that
// was pressed, or under a bar, and the tap would seem to have done nothing.
import type { QueryClient } from "@tanstack/react-query";

/** An alert that appears later than this has another cause. */
const renderWithinMs = 2_000;

/** Where the user last pressed. Forgotten once they scroll or type. */
let pressed: { readonly element: Element; readonly top: number } | undefined;

const listAlerts = (): Element[] => Array.from(document.querySelectorAll("[role=alert]"));

function isInSight(alert: Element): boolean {
  const { left, top, bottom, width } = alert.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => alert.contains(document.elementFromPoint(left + width / 2, y)));
}

/** Scrolls back what the alert has pushed away from under the finger, then as little as shows the alert. */
function reveal(alert: Element): void {
  // A form has already led to its invalid field.
  if (alert.clientHeight === 0 || document.activeElement?.matches("[aria-invalid=true]")) return;
  if (pressed?.element.clientHeight) {
    const { element, top } = pressed;
    (element.closest("[aria-modal]") ?? window).scrollBy(0, element.getBoundingClientRect().top - top);
  }
  for (const block of ["nearest", "center"] as const) if (!isInSight(alert)) alert.scrollIntoView({ block });
}

function watchForAlert(): void {
  const old = new Map(listAlerts().map((each) => [each, each.textContent]));
  const observer = new MutationObserver(() => {
    const alert = listAlerts().find((each) => old.get(each) !== each.textContent);
    if (!alert) return;
    observer.disconnect();
    requestAnimationFrame(() => reveal(alert));
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  setTimeout(() => observer.disconnect(), renderWithinMs);
}

export function keepRefusalsInSight(client: QueryClient): void {
  const notePress = ({ target }: Event): void => {
    const element = (target as Element).closest?.("button, label, .mantine-Input-wrapper");
    // A choice in a list belongs to the field that opened it.
    if (element) pressed = { element, top: element.getBoundingClientRect().top };
    else if (!(target as Element).closest?.("[role=option]")) pressed = undefined;
  };
  addEventListener("pointerdown", notePress, true);
  for (const type of ["touchmove", "wheel", "keydown"])
    addEventListener(type, () => (pressed = undefined), { capture: true, passive: true });
  client.getMutationCache().subscribe((event) => {
    if (event.type === "updated" && event.action.type === "error") watchForAlert();
  });
  // A search can be refused too. A list that fails to refresh is no answer to anything that the user did.
  client.getQueryCache().subscribe((event) => {
    if (event.type === "updated" && event.action.type === "error" && !event.query.state.data) watchForAlert();
  });
}
