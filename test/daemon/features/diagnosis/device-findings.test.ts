// Tests the problem reports ("findings") about devices: each fault is described in both languages, with its
// remedy.
import assert from "node:assert/strict";
import { test } from "node:test";
import { paymentFaultCodes } from "#devices/index.ts";
import type { DeviceCondition } from "#features/terminals/terminal-access.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

const faultyConditions: readonly (readonly [string, Omit<DeviceCondition, "name" | "kind">])[] = [
  ["device-absent", { state: "absent", fault: "gone", problem: "/dev/ttyUSB0" }],
  ["device-ambiguous", { state: "failed", fault: "ambiguous", problem: "/dev/hidraw0, /dev/hidraw1" }],
  ["device-not-allowed", { state: "failed", fault: "not-allowed", problem: "/dev/hidraw0" }],
  [
    "device-package",
    { state: "failed", fault: "library-missing", problem: "udevadm", debianPackage: "udev" },
  ],
  ["device-library", { state: "failed", fault: "library-missing", problem: "node-hid" }],
  ["device-address-closed", { state: "failed", fault: "address-closed", problem: "192.0.2.1:2379" }],
  ["device-failed", { state: "failed", fault: "broken", problem: "Inappropriate ioctl for device" }],
  ...paymentFaultCodes.map((fault) => [`device-${fault}`, { state: "failed", fault, problem: "3" }] as const),
];

test("each device fault has a message and a remedy with no unfilled placeholder", async () => {
  await using it = await startTestApi((box) => {
    box.status = {
      devices: [
        ...faultyConditions.map(([code, condition]) => ({
          name: `hall/${code}`,
          kind: "reader",
          ...condition,
        })),
        { name: "hall/good", kind: "keypad", state: "ready" },
      ],
    };
  });
  for (const language of ["fr", "en"]) {
    const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
      headers: { "accept-language": language },
    });
    const deviceFindings = json.findings.filter(({ code }: { code: string }) => code.startsWith("device-"));
    assert.deepEqual(
      deviceFindings.map(({ code, subject }: { code: string; subject: string }) => [code, subject]),
      faultyConditions.map(([code]) => [code, `hall/${code}`]),
    );
    for (const { sentence, remedy } of deviceFindings) {
      assert.doesNotMatch(`${sentence} ${remedy}`, /\{\w+\}/);
      assert.ok(sentence.includes("hall") && remedy.length > 10, sentence);
    }
    assert.match(deviceFindings[3].remedy, /apt install udev/);
  }
});

test("a reader on the network that is out of reach is not said to be unplugged", async () => {
  await using it = await startTestApi((box) => {
    box.status = {
      devices: [
        {
          name: "hall/network-line",
          kind: "reader",
          state: "absent",
          fault: "gone",
          problem: "192.0.2.7:4001",
        },
      ],
    };
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
    headers: { "accept-language": "en" },
  });
  const { sentence, remedy } = json.findings.find(({ code }: { code: string }) => code === "device-absent");
  assert.doesNotMatch(`${sentence} ${remedy}`, /plug/i);
  assert.match(remedy, /network/);
});
