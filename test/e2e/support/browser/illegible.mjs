// Runs inside a page and reports text that is too small, off screen, cut off or overlapped. It must be
// self-contained.

/** Lists the problems. `text` and `touch` are the minimum font size and touch target size, in px. */
export function illegible({ text, touch }) {
  /** @type {string[]} */
  const problems = [];
  const { innerWidth, innerHeight } = window;
  const root = document.documentElement;
  if (root.scrollHeight > innerHeight || root.scrollWidth > innerWidth) problems.push("the page scrolls");
  for (const each of document.querySelectorAll("button, input")) {
    if (each.getClientRects().length === 0) continue;
    const { width, height, left, top, right, bottom } = each.getBoundingClientRect();
    const name = each.getAttribute("aria-label") ?? each.textContent ?? "";
    if (Math.round(width) < touch || Math.round(height) < touch)
      problems.push(`too small to touch: ${name} ${width}×${height}`);
    if (each.scrollHeight > each.clientHeight + 1) problems.push(`does not fit its button: ${name}`);
    if (left < 0 || top < 0 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5)
      problems.push(`beyond the edge: ${name}`);
  }
  for (const each of document.querySelectorAll("#root *")) {
    const own = [...each.childNodes].some(
      (node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? "").trim() !== "",
    );
    const shown = own && each.getClientRects().length > 0 && each.offsetWidth > 1;
    if (shown && Number.parseFloat(getComputedStyle(each).fontSize) < text)
      problems.push(`too small to read: ${each.textContent}`);
    const { overflowY, webkitLineClamp } = getComputedStyle(each);
    if (
      overflowY === "hidden" &&
      // Skip clamped text, which ends in an ellipsis on purpose.
      webkitLineClamp === "none" &&
      each.offsetHeight > 1 &&
      each.scrollHeight > each.clientHeight + 2 &&
      !/nowrap/.test(getComputedStyle(each).whiteSpace)
    )
      problems.push(`cut off: ${each.tagName}.${each.className}`);
  }
  const texts = [...document.querySelectorAll("#root *")].flatMap((each) => {
    const own = [...each.childNodes].find(
      (node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? "").trim() !== "",
    );
    // Skip elements behind the terminal's help, which are meant to be covered.
    if (!own || each.closest("[inert]") || each.offsetWidth < 2 || getComputedStyle(each).clipPath !== "none")
      return [];
    const range = document.createRange();
    range.selectNodeContents(each);
    const { top, bottom, left, right } = range.getBoundingClientRect();
    // Elements that are scrolled out of their list do not count as overlapping.
    const list = each.closest("ul, [class*=rows], [class*=told]")?.getBoundingClientRect();
    return [
      {
        each,
        left,
        right,
        top,
        bottom: Math.min(bottom, list?.bottom ?? bottom),
        name: each.textContent ?? "",
      },
    ];
  });
  for (const [place, one] of texts.entries())
    for (const other of texts.slice(place + 1))
      if (
        !one.each.contains(other.each) &&
        Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2 &&
        Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 4 &&
        getComputedStyle(one.each).overflowX !== "hidden"
      )
        problems.push(`one over the other: ${one.name} / ${other.name}`);
  return problems;
}
