// Changes the addresses of real boxes with real etcd, each in a network namespace, on a bridge of their own.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { addPerson, hallConfig, startBoxProcess } from "#test/e2e/support/box-process.ts";
import { type BoxPlan, controlBoxes, formCluster, until } from "#test/e2e/support/boxes.ts";
import { payIn, startAgain, waitUntilBack } from "#test/e2e/support/browser/drawer.ts";
import { namespaceLinks } from "#test/rig/namespaces.ts";
import { needs } from "#test/setup/tools.ts";

const options = { skip: needs("etcd", "root", "ip"), timeout: 1_200_000 };
const all = [0, 1, 2];

/** Starts three boxes that take their addresses from their interfaces, as an appliance does. */
async function startSite(t: TestContext, { voters, announce }: { voters: number; announce: boolean }) {
  const links = (await namespaceLinks()) ?? assert.fail("no namespaces");
  const plans: BoxPlan[] = [];
  const boxes = controlBoxes(plans);
  t.after(async () => {
    await boxes[Symbol.asyncDispose]();
    await links.close();
  });
  const hosts: string[] = [];
  for (const i of all) {
    const name = `box${i + 1}`;
    const plan = {
      config: `${hallConfig}box: { name: ${name} }\nlisten: { announce: ${announce} }\n`,
      under: (await links.place(i)).under,
      listen: { http: "0.0.0.0:7680", ipp: "0.0.0.0:7631" },
      env: {},
    };
    hosts.push(await links.readdress(i, i + 1));
    const box = await startBoxProcess(plan);
    plans.push({ ...plan, name, box, data: box.data });
  }
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await formCluster(boxes, voters);
  let balance = 50_000;

  /** Pays in at the first of these boxes. Only a majority can book that, so that all of them show it. */
  async function assertDecides(...running: number[]): Promise<void> {
    balance += 100;
    await until(() => payIn(boxes.at(running[0] ?? 0), 100, `to-${balance}`), "a payment is taken");
    for (const i of running) await waitUntilBack(boxes, i, balance);
  }

  return {
    boxes,
    hosts,
    assertDecides,
    /** Gives each box, by its index, the address that ends in that number. */
    async move(lastBytes: Readonly<Record<number, number>>): Promise<void> {
      for (const [i, last] of Object.entries(lastBytes))
        hosts[Number(i)] = await links.readdress(Number(i), last);
    },
    async assertReunited(): Promise<void> {
      for (const i of all)
        await boxes.waitForView(
          i,
          (view) =>
            view.boxes.every(
              ({ name, state, addresses }) =>
                state === "reached" &&
                addresses.join() === `${hosts[plans.findIndex((plan) => plan.name === name)]}:7443`,
            ),
          `all answer at ${hosts.join()}`,
        );
      await assertDecides(...all);
    },
  };
}

test(
  "voters that announce nothing keep their ledger through moves, swaps and power cuts",
  options,
  async (t) => {
    const { boxes, hosts, move, assertReunited, assertDecides } = await startSite(t, {
      voters: 3,
      announce: false,
    });

    // All move while they are off, so none can tell another.
    for (const i of all) await boxes.cutPower(i);
    await move({ 0: 11, 1: 12, 2: 13 });
    await startAgain(boxes, ...all);
    await boxes.waitForView(0, ({ linked }) => !linked, "it is cut off");
    await assert.rejects(boxes.at(0).quoin("cluster", "search", "no/address"));
    assert.deepEqual(await boxes.at(0).quoin("cluster", "search", hosts[1] ?? ""), {
      boxes: [{ name: "box2", address: `${hosts[1]}:7443` }, { name: "box3" }],
    });
    await boxes.at(0).quoin("cluster", "search");
    await boxes.cutPower(0);
    await startAgain(boxes, 0);
    await assertReunited();

    // Two move while they run, and then all take each other's addresses.
    await move({ 1: 22, 2: 23 });
    await assertReunited();
    await move({ 0: 22, 1: 23, 2: 11 });
    await assertReunited();

    for (const lost of all) {
      await boxes.cutPower(lost);
      await assertDecides(...all.filter((i) => i !== lost));
      await startAgain(boxes, lost);
    }
    await assertReunited();
    for (const i of all) await boxes.at(i).quoin("ledger", "verify");
    await boxes.waitForView(0, ({ mayFail }) => mayFail === 1, "one voter may fail");
  },
);

test("boxes find each other by their names, and an observer can then become a voter", options, async (t) => {
  const { boxes, move, assertReunited, assertDecides } = await startSite(t, { voters: 2, announce: true });
  await move({ 0: 2, 1: 1 });
  await assertReunited();
  await move({ 0: 31, 1: 32, 2: 33 });
  await assertReunited();
  await boxes.at(0).quoin("cluster", "promote", "box3");
  await boxes.waitForView(2, ({ mayFail }) => mayFail === 1, "one voter may fail");
  await boxes.cutPower(0);
  await assertDecides(2, 1);
});
