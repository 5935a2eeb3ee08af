// Tests automatic release beside a printer that is dearer than another: the screen asks first, and says that the card answers.
import { test } from "node:test";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { readingMs, sameCardMs } from "../../daemon/terminals/states.ts";
import { isSweep } from "../runner/sweeps.ts";
import { needs } from "../setup/tools.ts";
import { printJob } from "./box-process.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { hall, pricedJobs, printed } from "./hall.ts";
import { screenAt } from "./kiosk-screen.ts";
import { amelieAt, tab } from "./portal-person.ts";

const skip = needs("chromium-headless-shell");

test("what costs less elsewhere is asked about, for one document and for several, and the card shown again says yes", {
  skip,
  timeout,
}, async (t) => {
  const { box, printer } = await hall(t);
  const { client, ready } = box;
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "dear" as never },
    body: { mono: 1_000, color: 4_000 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "upstairs" },
    body: { uri: printer.uri },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: printer.uri, price: "dear" as never },
  });
  const body = { mode: "pull" as const, printers: ["hall", "upstairs"] as never };
  await client.call("PUT /api/v1/queues/{queue}", { params: { queue: "school" }, body });
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { release: "automatic" },
  });
  // Signed in there, she is known by her address.
  const portal = await amelieAt(t, box, { size: "phone" });
  await tab(portal.page, "portal.to-print").waitFor();
  // An open portal draws every document that comes and goes.
  await portal.page.close();
  const visits = [
    { size: { width: 480, height: 320 }, titles: ["Rapport"], all: 1 },
    { size: { width: 800, height: 480 }, titles: ["Annexe", "Plan"], all: 3 },
    { size: { width: 390, height: 844 }, titles: ["Lettre"], all: 4 },
  ] as const;
  const { page, shows, resize, card } = await screenAt(t, box, { size: visits[0].size });
  for (const { size, titles, all } of isSweep ? visits : visits.slice(0, 2)) {
    await resize(size);
    for (const title of titles) await printJob(ready.ipp, testDocument(title), "amelie", title);
    await pricedJobs(box, titles.length);
    await card();
    await page.getByText("Imprimer ? Repassez votre carte.").waitFor();
    await shows(titles.length > 1 ? "2 documents à imprimer" : titles[0], `dearer-${size.width}`);
    // A card that comes back sooner is one that still lies on the reader, or says yes to what nobody has read.
    await systemClock.sleep(Math.max(sameCardMs, readingMs));
    await card();
    await printed(box, all);
    await page.getByRole("heading", { name: /Présentez votre carte/ }).waitFor();
  }
});
