// Adds to a jsdom window the browser's APIs that the pages use and jsdom lacks.
import type { DOMWindow } from "jsdom";
import { matchesMedia } from "./styles.ts";

const doNothing = (): void => {};

/** Nothing has a size here, so nothing is ever reported. */
class SilentObserver {
  readonly observe = doNothing;
  readonly unobserve = doNothing;
  readonly disconnect = doNothing;
}

export function addMissingApis(window: DOMWindow, locale: string): void {
  const noStyle = Object.assign(Object.create({ getPropertyValue: () => "" }), { display: "block" });
  Object.assign(window, {
    ResizeObserver: SilentObserver,
    PerformanceObserver: SilentObserver,
    BroadcastChannel: class extends EventTarget {
      readonly postMessage = doNothing;
      readonly close = doNothing;
    },
    TextDecoder,
    structuredClone,
    isSecureContext: true,
    scrollTo: doNothing,
    print: doNothing,
    getComputedStyle: () => noStyle,
    matchMedia: (query: string) => ({
      get matches(): boolean {
        return matchesMedia(query, { width: window.innerWidth, height: window.innerHeight });
      },
      addEventListener(_type: string, listener: (list: unknown) => void): void {
        window.addEventListener("resize", () => listener(this));
      },
      removeEventListener: doNothing,
    }),
  });
  Object.assign(window.Element.prototype, {
    scrollIntoView: doNothing,
    scrollTo: doNothing,
    // A drop-down hides itself if its field is not inside the window.
    getBoundingClientRect: () => new window.DOMRect(1, 1, 1, 1),
  });
  Object.defineProperties(window.document.documentElement, {
    clientWidth: { get: () => window.innerWidth },
    clientHeight: { get: () => window.innerHeight },
  });
  Object.assign(window.document, { fonts: new EventTarget(), execCommand: () => true });
  Object.defineProperties(window.navigator, { language: { value: locale }, languages: { value: [locale] } });
}
