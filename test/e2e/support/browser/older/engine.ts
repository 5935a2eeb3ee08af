// The little that a test needs of a browser which Playwright cannot drive.
import type { Page } from "playwright-core";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Engine {
  open(url: string): Promise<unknown>;
  /** Returns the value of an expression, which must not be a promise. */
  evaluate<Value>(expression: string): Promise<Value>;
  resize(size: Size): Promise<unknown>;
  savePicture(path: string): Promise<unknown>;
}

export const toEngine = (page: Page): Engine => ({
  open: (url) => page.goto(url),
  evaluate: (expression) => page.evaluate(expression),
  resize: (size) => page.setViewportSize(size),
  savePicture: (path) => page.screenshot({ path }),
});
