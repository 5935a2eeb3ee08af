// Runs inside a page on a phone: picks the next control to tap, watches the tap, and lists what went wrong. The whole
// file is loaded into the page, so its functions may call each other. It imports nothing.

/** Lists, menus and popovers. */
const floating = "[data-position]:is([role=presentation], [role=menu], [role=dialog])";
const messages = "[role=alert], .mantine-InputWrapper-error";
const closers = ".mantine-Drawer-close, .mantine-Modal-close";
/** These open a picker of the system, which is not part of the page. */
const pickers = "select, [type^=date], [type=time], [type=month], [type=color]";
/** A control may shift by this many pixels, for example when it gets a border. */
const slack = 3;
/** The height of the console's top bar. */
const topBar = 64;
/** A page that never comes to rest is judged as it is, after ten seconds or more. */
const maxRounds = 300;

/** What is open, from the bottom to the top, each with the control that opened it. */
let layers = [];
/** The tap that is being watched. */
let tap;
/** Counts the taps. The controls that appeared last are tapped first. */
let turn = 0;
const turnByControl = new WeakMap();

const boxOf = (element) => element.getBoundingClientRect();
const isShown = (element) =>
  element.checkVisibility({ visibilityProperty: true }) && element.getClientRects().length > 0;
const listShown = (selector, scope = document) => [...scope.querySelectorAll(selector)].filter(isShown);
const pageWidth = () => Math.max(document.documentElement.scrollWidth, innerWidth);
const topScope = () => layers.at(-1)?.element ?? document.body;

function nameOf(element) {
  const text = element.ariaLabel ?? element.labels?.[0]?.textContent ?? element.placeholder ?? "";
  return (text || element.textContent || element.title).trim().slice(0, 50);
}

/** A switch or a segment hides its input, and is tapped on its label. */
const surfaceOf = (control) =>
  control.matches("input") && (boxOf(control).width < 2 || getComputedStyle(control).opacity === "0")
    ? (control.labels?.[0] ?? control.parentElement)
    : control;

const listControls = (scope) =>
  listShown(
    "a[href], button, summary, input:not([type=file]), select, textarea, [role=option]",
    scope,
  ).filter(
    (each) =>
      !each.matches(":disabled, [data-combobox-disabled], [inert] *") && boxOf(surfaceOf(each)).width > 1,
  );

/** Returns the middle of an element's first line, and what a finger would meet there. */
function probe(element) {
  const { x, y, width, height } = element.getClientRects()[0] ?? boxOf(element);
  const point = { x: x + width / 2, y: y + Math.min(height / 2, 24) };
  return { ...point, met: document.elementFromPoint(point.x, point.y) };
}

const listAncestors = ({ parentElement }) =>
  parentElement ? [parentElement, ...listAncestors(parentElement)] : [];
/** A script can scroll what hides its overflow, and a finger cannot. */
const isCutOff = (element) =>
  listAncestors(element).some(
    (each) => each.scrollLeft > slack && getComputedStyle(each).overflowX === "hidden",
  );

/** Scrolls a control as low on the screen as it can be tapped, where a list has the least room. */
function reach(control) {
  const surface = surfaceOf(control);
  let found;
  for (const block of ["end", "center", "start"]) {
    surface.scrollIntoView({ block, inline: block === "end" ? "nearest" : "end", behavior: "instant" });
    found = probe(surface);
    if (isCutOff(surface)) break;
    if (surface.contains(found.met) || found.met?.closest("label")?.control === control) return found;
  }
  const why = found.met ? `is covered by “${nameOf(found.met) || found.met.className}”` : "is off the screen";
  return { fault: `“${nameOf(control)}” ${isCutOff(surface) ? "is cut off" : why}` };
}

function isOnScreen(element) {
  const { left, top, right, bottom } = boxOf(element);
  return left >= -1 && top >= -1 && right <= screen.width + 1 && bottom <= visualViewport.height + 1;
}

/** A message is in sight if nothing covers its first line, nor its last where the screen has room for both. */
function isInSight(message) {
  const { x, top, bottom, width } = boxOf(message);
  return [top + 6, Math.min(bottom - 6, top + innerHeight / 2)].every((y) =>
    message.contains(document.elementFromPoint(x + width / 2, y)),
  );
}

/** Says whether a link leads to another page, unlike one that opens a drawer. */
const leadsAway = (link) => link.pathname !== location.pathname || !/[?&](open|add|edit)=/.test(link.search);

/** Controls of one kind behave alike, so only the last of them is tapped. */
function kindOf(control) {
  const within = layers.at(-1)?.opener ?? (control.closest("header, nav") ? "" : location.pathname);
  if (control.matches("[role=option]")) return `${within} > option`;
  if (control.matches("a") && leadsAway(control)) return `${within} > link ${control.className}`;
  const cell = control.closest("tbody :is(td, th)");
  const label = nameOf(control).replace(control.closest("article")?.ariaLabel ?? "", "");
  const name = cell ? `${cell.cellIndex} ${control.className}` : label;
  return `${within} > ${control.type ?? ""} ${name.replace(/\d+/g, "0")}`;
}

/** Notes what has opened and closed. Returns the openers of what closed before all its controls were tapped. */
function updateLayers() {
  const open = listShown(`${floating}, [aria-modal=true]`);
  const closed = layers.filter(({ element }) => !open.includes(element));
  layers = layers.filter((layer) => !closed.includes(layer));
  for (const element of open)
    if (!layers.some((layer) => layer.element === element))
      layers.push({ element, opener: tap?.kind ?? "", field: tap?.anchor, isNew: true });
  return closed.slice(0, closed.findLastIndex(({ hasMore }) => hasMore) + 1).map(({ opener }) => opener);
}

/** Lists the controls to tap in the top layer, the most urgent first. A form's fields come before its buttons. */
function listUntapped(tapped) {
  const controls = listControls(topScope()).filter((each) => !each.matches(closers));
  for (const each of controls) if (!turnByControl.has(each)) turnByControl.set(each, turn);
  const rankOf = (each) => {
    if (!each.matches("button") || each.matches("[aria-expanded]")) return 0;
    return each.form && each.type === "submit" ? 1 : 2;
  };
  return controls
    .reverse()
    .filter((each) => !tapped.includes(kindOf(each)))
    .sort((a, b) => turnByControl.get(b) - turnByControl.get(a) || rankOf(a) - rankOf(b));
}

/** Waits until nothing has loaded, changed or moved for two frames. */
export async function waitForRest() {
  let hasChanged = true;
  const observer = new MutationObserver(() => (hasChanged = true));
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ["style"] });
  for (let round = 0; hasChanged && round < maxRounds; round++) {
    hasChanged = document.querySelector(".mantine-Skeleton-root:not([hidden] *)") !== null;
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  }
  observer.disconnect();
}

/** Starts watching a tap. The page is measured at every change, because a phone zooms out at the first wide layout. */
function watch(control, kind) {
  const anchor =
    (control.matches("[role=option]") && layers.at(-1)?.field) ||
    (control.closest(".mantine-Input-wrapper") ?? surfaceOf(control));
  const observer = new MutationObserver(() => (tap.widest = Math.max(tap.widest, pageWidth())));
  observer.observe(document, { subtree: true, childList: true, attributes: true });
  const [before, old, address] = [boxOf(anchor), listShown(messages), location.pathname];
  tap = { control, kind, anchor, before, old, address, observer, widest: 0, isReached: false };
}

/**
 * Scrolls to the next control whose kind is not among the `tapped`, and returns where to tap. When a layer has no more
 * of them it is closed. Returns nothing when the page has no more. With `isLeaving`, only closes what is open.
 */
export async function aim(tapped, isLeaving) {
  turn += 1;
  const layer = layers.at(-1);
  const [next, ...others] = isLeaving ? [] : listUntapped(tapped);
  if (layer) layer.hasMore = others.some((each) => kindOf(each) !== kindOf(next));
  const control = next ?? (layer && listShown(closers, layer.element)[0]);
  if (!control && !layer) return undefined;
  if (!control) {
    (layers.at(-2)?.element ?? document.body).dispatchEvent(new Event("touchstart", { bubbles: true }));
    await waitForRest();
    updateLayers();
    return { name: "", kind: `${layer.opener} > outside`, isStuck: isShown(layer.element) };
  }
  const found = await aimAt(control);
  return { ...found, isStuck: !next && !found.at };
}

/** Scrolls to a control, starts watching it, and returns where to tap. */
export async function aimAt(control) {
  const [name, kind] = [nameOf(control), kindOf(control)];
  const { fault } = reach(control);
  if (fault) return { name, kind, fault };
  await waitForRest();
  const { x, y } = probe(surfaceOf(control));
  // A wide control is tapped left and right in turn, so that few taps have to wait in order not to count as double.
  const aside = surfaceOf(control).getClientRects()[0]?.width > 160 ? (turn % 2 ? 20 : -20) : 0;
  watch(control, kind);
  const { offsetLeft, offsetTop } = visualViewport;
  return { name, kind, at: { x: x + aside - offsetLeft, y: y - offsetTop } };
}

/** Says what to type into the tapped field, so that its list has choices or its form can be sent. */
export function findSample() {
  const { control } = tap;
  const isEmpty = control.matches(`:focus:read-write:not(${pickers})`) && control.value === "";
  if (!isEmpty || listShown("[role=option]").length > 0) return undefined;
  return /numeric|decimal/.test(control.inputMode) || control.type === "number" ? "1" : "am";
}

function listMessageFaults(wasRefused) {
  const shown = listShown(messages);
  const fresh = shown.filter((each) => !tap.old.includes(each));
  const isDue =
    wasRefused || (fresh.length > 0 && !layers.at(-1)?.isNew && !tap.control.matches(":read-write"));
  if (!isDue || location.pathname !== tap.address || shown.some(isInSight)) return [];
  return [fresh.length > 0 ? "its message is out of sight" : "it is refused without a message"];
}

/** Only a message may move the control, and only if the page cannot show the message with the control in its place. */
function listMoveFaults() {
  const { anchor, before, old, address } = tap;
  const { activeElement: focused } = document;
  // A form that unfolds in the page may lead to its first field, and a refused one to its mistake.
  const leadsOn = anchor.matches("button, a") && focused.matches("main :read-write, [aria-invalid=true]");
  if (!isShown(anchor) || location.pathname !== address || leadsOn) return [];
  const after = boxOf(anchor);
  const shift = Math.round(after.top - before.top);
  const isBeside = after.right < before.left + slack || after.left > before.right - slack;
  const scroller = anchor.closest("[aria-modal]") ?? document.scrollingElement;
  const { scrollTop, scrollHeight, clientHeight } = scroller;
  const couldHold = scrollTop + shift >= 0 && scrollTop + shift + clientHeight <= scrollHeight;
  const needsRoom = (message) => {
    const { top, bottom } = boxOf(message);
    const wouldShow = top - shift > topBar && bottom - shift < before.bottom;
    return !couldHold || !wouldShow || focused.matches("[aria-invalid=true]");
  };
  const added = listShown(messages).filter((each) => !old.includes(each));
  if (added.some(needsRoom)) return [];
  // A button that adds rows, such as "Show more", gives its place to them.
  if (anchor.matches("button") && shift > 0 && added.length === 0) return [];
  if (isBeside) return ["it moves sideways"];
  return Math.abs(shift) > slack ? [`it moves by ${shift} px`] : [];
}

/** Lists what lies beyond the screen, of all that is open. */
export const listOffScreen = () =>
  listShown(`${floating}, [aria-modal=true], [data-toast], [role=tooltip]`)
    .filter((each) => !isOnScreen(each))
    .map((each) => `“${nameOf(each)}” lies outside the screen`);

/** Ends the watch, and returns what the tap did wrong and what has to be opened again. */
export function judge(wasRefused) {
  tap.observer.disconnect();
  const reopen = updateLayers();
  const widest = Math.max(tap.widest, pageWidth());
  const { control, isReached } = tap;
  const hasList = layers.at(-1)?.isNew === true && layers.at(-1).element.matches("[role=presentation]");
  const faults = [
    ...(isReached ? [] : ["the tap misses it"]),
    ...(widest > screen.width ? [`the page becomes ${widest} px wide`] : []),
    ...(control.matches("input[readonly][aria-haspopup]") && !hasList ? ["no list opens"] : []),
    ...listMoveFaults(),
    ...listOffScreen(),
    ...listMessageFaults(wasRefused),
  ];
  const hasOpened = layers.at(-1)?.isNew === true || listShown("[data-toast]").length > 0;
  for (const layer of layers) layer.isNew = false;
  return { faults, reopen, hasOpened, hasKeyboard: hasList && control.matches(":focus:read-write") };
}

/** Scrolls the focused field above the keyboard, as a phone does. */
export const revealFocus = () => document.activeElement.scrollIntoView({ block: "nearest" });

/** Names the outermost elements that stick out of the screen. A bar of tabs only follows the page's width. */
function listTooWide(when) {
  if (pageWidth() <= screen.width) return [];
  const sticksOut = (each) =>
    boxOf(each).right > screen.width + 1 &&
    !each.closest("nav") &&
    listAncestors(each).every((parent) => getComputedStyle(parent).overflowX === "visible");
  const found = listShown("#root *").filter((each) => sticksOut(each) && !sticksOut(each.parentElement));
  // If no box sticks out, a text overflows its box.
  const overflows = (each) =>
    each.scrollWidth > each.clientWidth + 1 &&
    boxOf(each).left + each.scrollWidth > screen.width &&
    [each, ...listAncestors(each)].every((box) => getComputedStyle(box).overflowX === "visible");
  const widest =
    found.sort((a, b) => boxOf(b).right - boxOf(a).right)[0] ?? listShown("#root *").findLast(overflows);
  return [
    `${widest ? `“${nameOf(widest)}” (${widest.getAttribute("class")})` : "something"} widens the page${when}`,
  ];
}

/** Lists the words that are broken across lines, although they would fit on one line of a card. */
function listBrokenWords(when) {
  const broken = [];
  const range = document.createRange();
  const texts = document.createTreeWalker(topScope(), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { data, parentElement } = texts.currentNode;
    range.selectNode(texts.currentNode);
    if (range.getClientRects().length < 2 || boxOf(parentElement).width < 2) continue;
    for (const { 0: word, index } of data.matchAll(/(?<=^|\s)\p{L}{2,}(?=[,.]?(\s|$))/gu)) {
      range.setStart(texts.currentNode, index);
      range.setEnd(texts.currentNode, index + word.length);
      const parts = [...range.getClientRects()].filter(({ width }) => width > 0);
      const isBroken = parts.some(({ top }) => top > parts[0].top + parts[0].height / 2);
      if (isBroken && parts.reduce((sum, { width }) => sum + width, 0) < screen.width * 0.7)
        broken.push(`“${word}” (${parentElement.closest("[class]").className}) breaks in the middle${when}`);
    }
  }
  return broken;
}

/** Doubles the size of every text for the time of `measure`, as a phone's setting for large text does. */
function withLargeText(measure) {
  const elements = [...document.querySelectorAll("body, body *")].map((each) => ({
    style: each.style,
    own: each.style.fontSize,
    size: Number.parseFloat(getComputedStyle(each).fontSize),
  }));
  for (const { style, size } of elements) style.fontSize = `${2 * size}px`;
  const found = measure(" with large text");
  for (const { style, own } of elements) style.fontSize = own;
  return found;
}

/** Lists the faults of the top layer as it stands: every control must be within reach, and every word whole. */
export function inspect() {
  updateLayers();
  const scrolled = [document.scrollingElement, topScope()].map((each) => [each, each.scrollTop]);
  const measure = (when) => [...listTooWide(when), ...listBrokenWords(when)];
  const faults = [
    ...listControls(topScope()).flatMap((control) => reach(control).fault ?? []),
    ...measure(""),
    ...withLargeText(measure),
  ];
  for (const [each, top] of scrolled) each.scrollTop = top;
  return faults;
}

/** Notes whether a tap reaches its control, and keeps it from leaving the page. */
export function listenToTaps() {
  const intercept = (event) => {
    const { target, type } = event;
    if (!event.isTrusted) return;
    const link = target.closest("a[href]");
    if (!target.matches(pickers) && !(type === "click" && link && leadsAway(link))) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const noteTouch = ({ target }) => {
    tap.isReached = [surfaceOf(tap.control), tap.anchor].some((each) => each.contains(target));
  };
  addEventListener("pointerdown", noteTouch, true);
  for (const type of ["mousedown", "click"]) addEventListener(type, intercept, true);
}
