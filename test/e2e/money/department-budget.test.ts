// Tests a department's quota at three real boxes. Every box shows each print. Users who print at the same
// time never exceed the quota, even while a box is cut off. Once that box is reconnected, they can use the
// whole quota.

import assert from "node:assert/strict";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { pagesPdf } from "#test/fixtures/pdf-documents.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";

/**
 * The department's page quota, large enough that each box gets at least ten pages set aside for offline use,
 * and some remain.
 */
const pages = isSweep ? 100 : 32;
const people = Array.from({ length: isSweep ? 30 : 12 }, (_, i) => `person${i + 1}`);
/** One-page documents per user; together they exceed the quota. */
const documents = isSweep ? 4 : 3;

interface Line {
  readonly used: number;
  readonly left: number;
  readonly aside: readonly { readonly box: string; readonly amount: number; readonly cutOff?: true }[];
}

const budget = async (site: Site, i: number): Promise<Line> => {
  const { lines } = (await site.sendWithRetries(i, "GET", "quotas/department/physics")) as {
    readonly lines: readonly Line[];
  };
  return lines[0] as Line;
};

/** Blocks a user's card at the first box, and returns the ms until the third box no longer knows it. */
async function blockCard(site: Site, login: string): Promise<number> {
  const path = `users/${login}/cards`;
  const isKnown = async (): Promise<boolean> =>
    ((await site.sendWithRetries(2, "GET", path)) as { readonly cards: readonly unknown[] }).cards.length > 0;
  await site.sendWithRetries(0, "POST", path, { number: "C0FFEE" });
  await until(isKnown, "the third box knows the card");
  await site.sendWithRetries(0, "POST", `${path}/remove`, { number: "C0FFEE" });
  const blockedAt = systemClock.monotonic();
  await until(async () => !(await isKnown()), "the third box refuses the card");
  return Math.round(systemClock.monotonic() - blockedAt);
}

async function furnish(site: Site): Promise<void> {
  await site.sendWithRetries(0, "PUT", "prices/default", { mono: 500, color: 2_000 });
  await site.sendWithRetries(0, "PUT", "printers/hall", { uri: site.printer.uri });
  await site.sendWithRetries(0, "PUT", "queues/school", {
    mode: "pull",
    printers: ["hall"],
    makeDefault: true,
  });
  await site.sendWithRetries(0, "PUT", "quotas/department/physics", { pages, span: "year" });
  for (const login of people)
    await site.sendWithRetries(0, "POST", "users", {
      login,
      name: login,
      limited: false,
      department: "physics",
    });
}

interface WaitingJob {
  readonly id: string;
  readonly title: string;
  readonly price?: number;
}

/** Lists the held jobs whose documents are stored at box `i`. */
async function waitingAt(site: Site, i: number): Promise<readonly WaitingJob[]> {
  const { body } = await site.sendRequest(i, "GET", "jobs?held=true&limit=500");
  return ((body?.["jobs"] ?? []) as readonly WaitingJob[]).filter(({ title }) => title.endsWith(`at ${i}`));
}

/** Has each user send their documents to their own box. */
async function send(site: Site): Promise<void> {
  const document = await pagesPdf([{}], { packed: false });
  const boxes = [...site.stations.keys()];
  await Promise.all(
    boxes.map(async (i) => {
      const theirs = people.filter((_, n) => n % boxes.length === i);
      for (let n = 0; n < documents; n++)
        for (const login of theirs) await printJob(site.at(i).ipp, document, login, `${login} ${n} at ${i}`);
    }),
  );
  for (const i of boxes) {
    const count = (documents * people.length) / boxes.length;
    await untilEqualInCluster(
      `box ${i} has priced all`,
      async () => (await waitingAt(site, i)).filter(({ price }) => price !== undefined).length,
      count,
    );
  }
}

/** Releases all documents concurrently: everyone's first document, then everyone's second, and so on. */
async function printAll(site: Site, round: string): Promise<void> {
  const releases = [...site.stations.keys()].map(async (i) => {
    const jobs = await waitingAt(site, i);
    const release = ({ id }: WaitingJob) =>
      site.sendRequest(i, "POST", `jobs/${id}/release`, {
        once: `${round} ${id}`.replaceAll(/\W/g, "-"),
        body: { printer: "hall" },
      });
    await Promise.all(jobs.map(release));
  });
  await Promise.all(releases);
}

test(`${people.length} users at three boxes never exceed their department's quota, even during an outage`, {
  skip: needs("etcd"),
  timeout: 400_000,
}, async (t) => {
  await using site = await Site.start({ boxes: 3, links: proxyLinks() });
  await site.formCluster(3);
  await furnish(site);
  await send(site);

  const [first] = await waitingAt(site, 0);
  await site.sendWithRetries(0, "POST", `jobs/${first?.id}/release`, { printer: "hall" }, "the-first-page");
  await untilEqualInCluster("the page comes out", () => site.printer.paper.length, 1);
  const printedAt = systemClock.monotonic();
  for (const i of [1, 2]) {
    await untilEqualInCluster(`box ${i} counts the page`, async () => (await budget(site, i)).used, 1);
    t.diagnostic(
      `box ${i + 1} counted the page ${Math.round(systemClock.monotonic() - printedAt)} ms after it came out at box 1`,
    );
  }

  t.diagnostic(
    `a card that was blocked at box 1 is gone at box 3 after ${await blockCard(site, "person1")} ms`,
  );

  for (const other of [0, 1]) {
    await site.links.cut(2, other);
    await site.links.cut(other, 2);
  }
  await untilEqualInCluster("the third box is cut off", async () => (await site.view(2))?.linked, false);
  await until(
    async () => (await budget(site, 0)).aside.some(({ box, cutOff }) => box === "box3" && cutOff),
    "the box that is cut off is named",
  );
  const { aside } = await budget(site, 0);
  t.diagnostic(`set aside: ${aside.map(({ box, amount }) => `${amount} for ${box}`).join(", ")}`);
  await printAll(site, "apart");
  const isQuiet = async (): Promise<boolean> => {
    const before = site.printer.paper.length;
    await systemClock.sleep(2_000);
    return site.printer.paper.length === before;
  };
  await until(isQuiet, "all that may come out is out");
  const apart = site.printer.paper.length;
  t.diagnostic(`${apart} pages came out while the line was cut`);
  assert.ok(apart <= pages, `${apart} pages`);

  await site.links.heal();
  await site.waitUntilConnected();
  let round = 0;
  await until(async () => {
    await printAll(site, `again ${round++}`);
    await until(isQuiet, "all that may come out is out");
    return site.printer.paper.length >= pages;
  }, "all its pages are printed");
  await printAll(site, "once more");
  await until(isQuiet, "nothing more comes out");
  assert.equal(site.printer.paper.length, pages);
  for (const i of [0, 1, 2]) {
    await untilEqualInCluster("all is counted", async () => (await budget(site, i)).used, pages);
    assert.equal((await budget(site, i)).left, 0);
  }
});
