// Waits for an amount of money on a page, so that a wrong amount fails as an assertion and not as a timeout.
import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { isDeadline } from "#test/runner/deadline.ts";

/**
 * Waits for an element that is found by its amount. At the timeout, a page that shows other amounts is wrong;
 * only a page that shows none may be late.
 */
export async function waitForAmount(locator: Locator): Promise<void> {
  try {
    await locator.waitFor();
  } catch (error) {
    if (!isDeadline(error)) throw error;
    const shown = await locator.page().locator("body").ariaSnapshot();
    if (!/\d[.,]\d\d\b/.test(shown)) throw error;
    // A page that has caught up in the meantime was only late.
    if ((await locator.count()) > 0) throw error;
    assert.fail(`the page does not show ${locator}, but:\n${shown}`);
  }
}
