// Checks within a page, for the walk through every page.
export const isSettled = () =>
  document.querySelector(".mantine-Skeleton-root, .mantine-Loader-root, [aria-busy=true]") === null;
/** Follows a link without loading the page's script again. */
export const goTo = async (path) => {
  history.pushState(null, "", path);
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
};
export const isStillIn = (scheme) => {
  if (document.documentElement.dataset.mantineColorScheme !== scheme) return false;
  getComputedStyle(document.body).color;
  return document.getAnimations().length === 0;
};
/** Movements that end are over: colours amid one are nobody's to judge. */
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
/** Labels that end in the midst of a word: of buttons, tabs, heads of columns and chosen values. Titles and names may end in an ellipsis. */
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
export const hasWorker = () => navigator.serviceWorker.controller !== null;
export const hasPictures = () =>
  [...document.querySelectorAll("section img")].every(({ naturalWidth }) => naturalWidth > 300);
/** So many documents show their first page, drawn. */
export const hasFirstPages = (count) =>
  [...document.querySelectorAll("article img")].filter(
    ({ complete, naturalWidth }) => complete && naturalWidth > 100,
  ).length >= count;
/** Controls smaller than a thumb: a box to tick has its label, too; a field its frame; a link within a sentence is as high as its line. */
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
/** Counts what fingers and mice press from here on. */
export const countPresses = () => {
  globalThis.presses = 0;
  addEventListener("pointerdown", () => (globalThis.presses += 1), true);
};
export const pressesSoFar = () => globalThis.presses;
/** The field of this label takes what is typed. */
export const isTypedInto = (label) =>
  document.activeElement?.labels?.[0]?.textContent?.startsWith(label) ?? false;
/** Paths that the browser would show without the box. */
export const keptPaths = async () => {
  const shelves = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
  const kept = await Promise.all(shelves.map((shelf) => shelf.keys()));
  return kept.flat().map(({ url }) => new URL(url).pathname);
};
/** Coverage of an icon's corner (0 to 255), and the distance from the middle, as a share of its side, at which its drawing ends. */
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
/** Messages that are on the device: asked of a service worker. */
export const shownMessages = async () =>
  (await registration.getNotifications()).map(({ title, body }) => `${title}: ${body}`);
/** Data of a drag from the desktop: one text file. */
export const draggedFile = ({ name, text }) => {
  const transfer = new DataTransfer();
  transfer.items.add(new File([text], name));
  return transfer;
};
