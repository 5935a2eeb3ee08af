// Functions that browser tests run inside a page.
export const isSettled = () =>
  document.querySelector(".mantine-Skeleton-root, .mantine-Loader-root, [aria-busy=true]") === null;
/** Navigates within the app, without reloading the page's script. */
export const goTo = async (path) => {
  history.pushState(null, "", path);
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
};
export const isStillIn = (scheme) => {
  if (document.documentElement.dataset.mantineColorScheme !== scheme) return false;
  getComputedStyle(document.body).color;
  return document.getAnimations().length === 0;
};
/** Tells whether the middle of an element is in the window, with nothing in front of it. */
export const isInSight = (selector) => {
  const element = document.querySelector(selector);
  if (!element) return false;
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
};
/** Tells whether all finite animations have ended. Colour contrast cannot be judged during one. */
export const isAtRest = () =>
  document
    .getAnimations()
    .every(
      (each) =>
        each.playState !== "running" || each.effect.getComputedTiming().endTime === Number.POSITIVE_INFINITY,
    );
export const widerThanWindow = () => document.documentElement.scrollWidth - innerWidth;
export const linkedPaths = () => [...document.querySelectorAll("a[href]")].map(({ pathname }) => pathname);
export const linkedPages = () =>
  [...document.querySelectorAll("a[href]")].map(({ pathname, search }) => pathname + search);
/**
 * Presses a button whose label is not among the `pressed`, and returns that label. The last comes first, so a form is
 * gone through before what lies behind it. Of a table only the first row counts, which is also selected.
 */
export const pressNewButton = (pressed) => {
  const labelOf = (button) => (button.ariaLabel ?? button.textContent).replace(/\d+/g, "0");
  const button = [...document.querySelectorAll("button, tbody [type=checkbox]:not(:checked)")].findLast(
    (each) =>
      each.closest("main, [role=dialog], [role=menu]") &&
      !each.matches(":disabled, form [type=submit], thead *, tr + tr *, .mantine-CloseButton-root") &&
      each.checkVisibility() &&
      !pressed.includes(labelOf(each)),
  );
  const label = button && labelOf(button);
  button?.click();
  return label;
};
/**
 * Lists the truncated labels of buttons, tabs, column headers and selected values. Titles of documents and
 * names of people are allowed to be cut off, and are not listed.
 */
export const cutLabels = () =>
  [
    ...document.querySelectorAll(
      "button *, button, th, nav a, nav a *, label, legend, select, h1, h2, [class*=Badge-label]",
    ),
  ]
    .filter((each) => {
      const { overflowX, webkitLineClamp } = getComputedStyle(each);
      const isCut =
        overflowX !== "visible" && webkitLineClamp === "none" && each.scrollWidth > each.clientWidth + 1;
      return (
        isCut &&
        each.clientWidth > 1 &&
        each.textContent.trim() !== "" &&
        getComputedStyle(each).clipPath === "none"
      );
    })
    .map((each) => `cut: ${each.tagName} ${each.textContent.trim().slice(0, 60)}`);
/** Lists texts below 13 px, texts in capitals, and the filled buttons if there are more than `maxFilled`. */
export const listLookFaults = (maxFilled) => {
  const shown = [...document.querySelectorAll("main *")].filter((each) => each.checkVisibility());
  const texts = shown.filter(({ childNodes }) => [...childNodes].some(({ data }) => data?.trim()));
  const filled = shown.filter((each) =>
    each.matches(".mantine-Button-root:is([data-variant=filled], :not([data-variant]))"),
  );
  return Object.entries({
    small: texts.filter((each) => Number.parseFloat(getComputedStyle(each).fontSize) < 13),
    capitals: texts.filter((each) => getComputedStyle(each).textTransform === "uppercase"),
    filled: filled.length > maxFilled ? filled : [],
  }).flatMap(([fault, found]) => found.map(({ textContent }) => `${fault}: ${textContent.slice(0, 60)}`));
};
export const hasWorker = () => navigator.serviceWorker.controller !== null;
export const hasPictures = () =>
  [...document.querySelectorAll("section img")].every(({ naturalWidth }) => naturalWidth > 300);
/** Tells whether `count` documents show a rendered preview of their first page. */
export const hasFirstPages = (count) =>
  [...document.querySelectorAll("article img")].filter(
    ({ complete, naturalWidth }) => complete && naturalWidth > 100,
  ).length >= count;
/**
 * Lists the controls that are too small to touch. A checkbox is measured with its label, and a text field
 * with its frame. A link inside a sentence only needs to be as tall as the line of text.
 */
export const smallTargets = (least) => {
  const targetOf = (each) => {
    const boxes = [
      each.closest("[class*=Input-input]:not(input)") ?? each,
      ...(/^(checkbox|radio)$/.test(each.type) ? each.labels : []),
    ].map((one) => one.getBoundingClientRect());
    const left = Math.min(...boxes.map((box) => box.left));
    const top = Math.min(...boxes.map((box) => box.top));
    return {
      width: Math.max(...boxes.map((box) => box.right)) - left,
      height: Math.max(...boxes.map((box) => box.bottom)) - top,
    };
  };
  return [
    ...document.querySelectorAll(
      "button, a[href], summary, select, input:not([type=file]), label:has(input)",
    ),
  ]
    .filter(
      (each) =>
        each.getClientRects().length > 0 &&
        !each.closest("label")?.querySelector("input")?.isSameNode(each) &&
        !each.closest("p"),
    )
    .map((each) => ({ each, box: targetOf(each) }))
    .filter(({ box }) => box.width > 1 && (Math.round(box.width) < least || Math.round(box.height) < least))
    .map(
      ({ each, box }) =>
        `${each.tagName} ${each.getAttribute("aria-label") ?? each.textContent} ${box.width}×${box.height}`,
    );
};
/** Starts counting taps and clicks. */
export const countPresses = () => {
  globalThis.presses = 0;
  addEventListener("pointerdown", () => (globalThis.presses += 1), true);
};
export const pressesSoFar = () => globalThis.presses;
/** Whether at least `count` pictures whose address contains `part` have loaded. */
export const hasPicturesFrom = ([part, count]) =>
  [...document.images].filter(({ src, naturalWidth }) => src.includes(part) && naturalWidth > 0).length >=
  count;
/** Lists the paths that the browser has cached for offline use. */
export const keptPaths = async () => {
  const shelves = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
  const kept = await Promise.all(shelves.map((shelf) => shelf.keys()));
  return kept.flat().map(({ url }) => new URL(url).pathname);
};
/**
 * Returns two measurements of an icon: the opacity of its corner (0 to 255), and how far its drawing extends
 * from the centre, as a fraction of the icon's width.
 */
export const drawnIcon = async (src) => {
  const bitmap = await createImageBitmap(await (await fetch(src)).blob());
  const { width, height } = bitmap;
  const canvas = new OffscreenCanvas(width, height).getContext("2d");
  canvas.drawImage(bitmap, 0, 0);
  const pixels = new Uint32Array(canvas.getImageData(0, 0, width, height).data.buffer);
  const from = (at) => Math.hypot((at % width) - width / 2, Math.floor(at / width) - height / 2) / width;
  const reach = pixels.reduce(
    (most, pixel, at) => (pixel === pixels[0] ? most : Math.max(most, from(at))),
    0,
  );
  return { sizes: `${width}x${height}`, corner: pixels[0] >>> 24, reach };
};
export const headOf = () => ({
  viewport: document.querySelector("meta[name=viewport]").content,
  touchIcon: document.querySelector("link[rel=apple-touch-icon]").href,
  language: document.documentElement.lang,
});
/** Lists the notifications that are being shown. Runs in a service worker. */
export const shownMessages = async () =>
  (await registration.getNotifications()).map(({ title, body }) => `${title}: ${body}`);
/** Builds the drag data for one text file dragged from the desktop. */
export const draggedFile = ({ name, text }) => {
  const transfer = new DataTransfer();
  transfer.items.add(new File([text], name));
  return transfer;
};
/** Counts the page's elements, and the choices of its longest drop-down. */
export const countElements = () => ({
  elements: document.querySelectorAll("*").length,
  choices: Math.max(
    0,
    ...[...document.querySelectorAll("select, [role=listbox]")].map(
      (list) => list.querySelectorAll("option, [role=option]").length,
    ),
  ),
});
/** Returns the lines that a reader sees, with the examples in fields. Code that is offered for copying is left out. */
export const shownLines = () => {
  const examples = [...document.querySelectorAll("[placeholder]")].map(({ placeholder }) => placeholder);
  // biome-ignore lint/performance/useDomNodeTextContent: only the rendered text has the lines that a reader sees.
  const linesOf = (element) => element.innerText.split(/[\n\t]/);
  const code = [...document.querySelectorAll("code, pre")].flatMap(linesOf);
  return [...linesOf(document.body), ...examples].filter((line) => line && !code.includes(line));
};
