// Tests that the stream which a screen follows outlives changes to its terminal, and ends with the screen's link.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { until } from "../support/box-process.ts";
import { startHall } from "../support/hall.ts";

const params = { terminal: "hall" };

async function followScreen(t: TestContext) {
  const { box } = await startHall(t);
  const { token } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", { params });
  const linked = await fetch(new URL("/api/v1/kiosk", box.ready.http), {
    method: "POST",
    headers: { "content-type": "application/json", "quoin-csrf": "kiosk" },
    body: JSON.stringify({ token }),
  });
  const headers = { cookie: linked.headers.getSetCookie()[0]?.split(";")[0] ?? "" };
  const { body } = await fetch(new URL("/api/v1/kiosk/live", box.ready.http), { headers });
  const stream = { text: "", hasEnded: false };
  const read = async (): Promise<void> => {
    for await (const bytes of body ?? []) stream.text += Buffer.from(bytes).toString();
    stream.hasEnded = true;
  };
  // The box breaks the connection when it stops.
  read().catch(() => undefined);
  const showCard = () =>
    box.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: "C0FFEE" } });
  return { box, stream, showCard };
}

test("a screen misses no sign-in and no sign-out after its terminal was changed", async (t) => {
  const { box, stream, showCard } = await followScreen(t);
  await box.client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "annex" },
    body: { uri: `folder:${box.data}-annex` },
  });
  for (const printers of [["hall", "annex"], ["annex"], ["hall"]]) {
    await showCard();
    await box.client.call("PUT /api/v1/terminals/{terminal}", { params, body: { printers } });
  }
  // The end of the stream shows that everything has arrived.
  await box.client.call("DELETE /api/v1/terminals/{terminal}", { params });
  await until("the end of the stream", async () => stream.hasEnded || undefined);
  const states = [...stream.text.matchAll(/"screen":\{"state":"(idle|list)"/g)].map(([, state]) => state);
  assert.deepEqual(
    states.filter((state, index) => state !== states[index - 1]),
    ["idle", "list", "idle", "list", "idle", "list", "idle"],
  );
});

test("a screen that was unlinked is not sent the next person", async (t) => {
  const { box, stream, showCard } = await followScreen(t);
  const { screens } = await box.client.call("GET /api/v1/terminals/{terminal}/screens", { params });
  for (const { id: screen } of screens)
    await box.client.call("DELETE /api/v1/terminals/{terminal}/screens/{screen}", {
      params: { ...params, screen },
    });
  await showCard();
  await until("the end of the stream, or her name", async () =>
    stream.hasEnded || stream.text.includes("Amélie") ? true : undefined,
  );
  assert.doesNotMatch(stream.text, /Amélie/);
});
