// A result that answers a button may appear beyond the edge of a small screen.

/** A `ref` that scrolls its element into view when it appears. */
export const reveal = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: "center" });
