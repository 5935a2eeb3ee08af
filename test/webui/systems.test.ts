// Tests that the add-a-printer page opens with the instructions for the reader's device.
import assert from "node:assert/strict";
import { test } from "node:test";
import { detectSystem } from "#webui/portal/devices/systems.ts";

test("the device type is detected from the browser, including an iPad that claims to be a Mac", () => {
  const mac =
    "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.0 Safari/605.1.15";
  const android =
    "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/142.0.0.0 Mobile Safari/537.36";
  const devices = [
    [mac, 0],
    [mac, 5],
    [android, 5],
    ["Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36", 10],
  ] as const;
  assert.deepEqual(
    devices.map(([userAgent, maxTouchPoints]) => detectSystem({ userAgent, maxTouchPoints })),
    ["mac", "ios", "android", "windows"],
  );
});
