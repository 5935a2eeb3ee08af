// Functions that the check of double clicks runs inside a page. What they have chosen is kept in `globalThis.twice`.

/** Fills the empty fields that a button of the page may be waiting for. */
export const fillFields = ({ password, day }) => {
  const waiting = [...document.querySelectorAll("[type=submit], button:disabled")];
  const parts = waiting.flatMap((button) => button.closest("form, [role=dialog], section") ?? []);
  const byType = { password, date: day, email: "twice@school.invalid", url: "https://nowhere.invalid" };
  const empty =
    "input:not([type=checkbox], [type=radio], [type=file], [type=search], [type=hidden]), textarea";
  for (const field of parts.flatMap((part) => [...part.querySelectorAll(empty)])) {
    if (field.value !== "" || field.readOnly || field.disabled || field.type === "time") continue;
    const text = field.localName === "textarea" ? "login\ntwice" : "twice";
    const value = byType[field.type] ?? (/decimal|numeric/.test(field.inputMode) ? "1" : text);
    // React ignores a value that was set through the element's own property.
    Reflect.set(Object.getPrototypeOf(field), "value", value, field);
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
};

/**
 * Chooses a button of the topmost layer whose name is not among the `pressed`, and says where it is. A form's own
 * button comes first, and of a list only the first row counts.
 */
export const chooseButton = (pressed) => {
  const layer = [...document.querySelectorAll("[role=dialog], [role=menu]")].findLast((each) =>
    each.checkVisibility(),
  );
  const title = layer?.querySelector("h2")?.textContent.split(" ", 2).join(" ");
  const nameOf = (button) => {
    const label = (button.ariaLabel ?? button.labels?.[0]?.textContent ?? button.textContent).replace(
      /\d+/g,
      "0",
    );
    const words = label.trim().split(/\s+/, button.ariaLabel ? 1 : 3);
    return [title, words.join(" ")].filter(Boolean).join(" > ");
  };
  const parts = layer ? [layer] : [...document.querySelectorAll("main, main + footer")];
  const candidates = "button, tbody [type=checkbox]:not(:checked), [role=switch]";
  const buttons = parts
    .flatMap((part) => [...part.querySelectorAll(candidates)])
    .filter(
      (each) =>
        !each.matches(
          ":disabled, thead *, tr + tr *, .mantine-CloseButton-root, [data-repeats], [data-repeats] *",
        ) &&
        !each.matches("[tabindex='-1']:not([role=menuitem])") &&
        !pressed.includes(nameOf(each)),
    );
  const first = buttons.filter((each) => each.matches("form [type=submit]"));
  for (const button of [...first, ...buttons.toReversed()]) {
    const shown = button.matches("[role=switch]") ? button.closest("label") : button;
    shown.scrollIntoView({ block: "center" });
    const box = shown.getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    if (!shown.contains(document.elementFromPoint(x, y))) continue;
    globalThis.twice = { button, shown };
    return {
      isInLayer: layer !== undefined,
      button: { name: nameOf(button), x, y, selectsRow: button.matches("tbody input:not([role])") },
    };
  }
  return { isInLayer: layer !== undefined };
};

/** Notes the control, if any, that the next click reaches instead of the chosen button. */
export const watchNextClick = () => {
  const { twice } = globalThis;
  const note = ({ target }) => {
    const hit = target.closest(
      "button, a[href], label, input, summary, [role=option], .mantine-Overlay-root",
    );
    if (hit && !twice.shown.contains(hit) && hit.control !== twice.button)
      twice.otherHit = hit.ariaLabel ?? (hit.textContent || hit.className);
  };
  document.addEventListener("click", note, { capture: true, once: true });
};
export const readOtherHit = () => globalThis.twice?.otherHit;

/** Returns where the chosen button is, if it can be pressed again. */
export const locateButton = () => {
  const { button, shown } = globalThis.twice ?? {};
  if (!button?.isConnected || button.disabled) return undefined;
  shown.scrollIntoView({ block: "center" });
  const box = shown.getBoundingClientRect();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  return shown.contains(document.elementFromPoint(x, y)) ? { x, y } : undefined;
};

/** Clicks the chosen button twice before the page can render. A switch would only be switched back. */
export const clickTwiceAtOnce = () => {
  const { button } = globalThis.twice;
  if (button.localName === "button") for (const _ of [1, 2]) button.click();
};

/** Chooses the second row of the page's `n`th list that has controls in its rows, and returns the texts of both rows. */
export const chooseRow = (n) => {
  const controls = "button, [type=checkbox], tr a[href]";
  const isRow = (each) =>
    each?.querySelector(controls) && each.textContent.trim() !== "" && each.checkVisibility();
  const isAlike = (a, b) => a.localName === b.localName && a.className === b.className;
  const rows = [...document.querySelectorAll("main :is(tr, li, div, article)")].filter((row) => {
    const above = row.previousElementSibling;
    const isSecond =
      above &&
      isAlike(above, row) &&
      !(above.previousElementSibling && isAlike(above.previousElementSibling, row));
    return (
      isSecond &&
      isRow(row) &&
      isRow(above) &&
      above.getBoundingClientRect().bottom <= row.getBoundingClientRect().top + 1
    );
  });
  const row = rows[n];
  // The pointer cannot reach a list below an open drawer.
  if (!row || document.querySelector("[aria-modal=true]")) return undefined;
  row.scrollIntoView({ block: "center" });
  globalThis.twice = { row, above: row.previousElementSibling };
  return { text: row.textContent, textAbove: row.previousElementSibling.textContent };
};

/** Returns a point in the chosen row, unless it is gone, and whether the row above it is still there. */
export const locateRow = () => {
  const { row, above } = globalThis.twice;
  const { x, y } = row.getBoundingClientRect();
  return row.isConnected
    ? { x: Math.round(x) + 8, y: Math.round(y) + 8, hasAbove: above.isConnected }
    : undefined;
};
