// Tests real boxes that may not come back by themselves: both sides say why, a token readmits the box, and
// an administrator decides about the money that it took.

import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeJoinToken, joinCluster } from "#cluster/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import type { TestBox } from "../support/box-process.ts";
import { until } from "../support/boxes.ts";
import { signInDirectly, sizes, type Window } from "../support/browser/browser.ts";
import { addAdministrator, openConsole, params } from "../support/browser/console.ts";
import {
  assertBookedOnce,
  dayS,
  payIn,
  putAwayWithPayments,
  startAgain,
  startSchool,
  stopBoxes,
  waitForFinding,
  waitUntilBack,
} from "../support/browser/drawer.ts";

const options = { skip: needs("etcd", "faketime", "chromium-headless-shell"), timeout: 600_000 };

const runCommand = async ({ data }: TestBox, ...args: string[]): Promise<string> =>
  (await runQuoinInProcess([...args, "--data", data])).stdout;

async function waitForPayments(box: TestBox, count: number) {
  const list = async () => (await box.client.call("GET /api/v1/cluster/payments", {})).payments;
  await untilEqualInCluster("the payments that wait", async () => (await list()).length, count);
  return list();
}

async function checkScreen(window: Window, name: string): Promise<void> {
  await window.page.setViewportSize(sizes.phone);
  await window.picture(`${name}-phone`, true);
  await window.page.setViewportSize(sizes.desk);
  await window.picture(name, true);
  await window.assertAccessible();
}

test(
  "after a removed box rejoins the cluster, an administrator credits or dismisses each payment that it took offline",
  options,
  async (t) => {
    const { boxes } = await startSchool(t, 2, 1);
    await addAdministrator(boxes.at(0));
    await until(() => boxes.at(1).quoin("user", "show", params.login), "the box knows the administrator");
    const window = await openConsole(t, boxes.at(0), {}, "/admin/boxes");
    const { page } = window;
    await putAwayWithPayments(boxes, 1, [0], [10_000, 20_000]);
    await startAgain(boxes, 0);
    await until(
      () =>
        boxes.at(0).client.call("DELETE /api/v1/cluster/boxes/{box}", {
          params: { box: "box2" },
          query: { reason: "lost" },
        }),
      "it is removed",
    );
    await startAgain(boxes, 1);
    await assert.rejects(payIn(boxes.at(1), 500, "refused"), /takes no payments/);
    for (const i of [0, 1])
      for (const command of [["doctor"], ["status"], ["cluster", "status"]])
        assert.match(
          await runCommand(boxes.at(i), ...command),
          /box2 can't rejoin the cluster: it was removed/,
        );

    await signInDirectly(window, boxes.at(1), params.login);
    await page.goto(new URL("/admin/boxes", boxes.at(1).ready.http).href);
    await page.getByText(/n'encaisse plus\s:\sil a été retiré ou remplacé/).waitFor();
    await page.getByRole("button", { name: "Le réadmettre" }).waitFor();
    await checkScreen(window, "box-shut-out");
    await page.getByRole("button", { name: "Le réadmettre" }).click();
    await page.getByLabel("Jeton").fill(String((await boxes.at(0).quoin("cluster", "token"))["token"]));
    await checkScreen(window, "box-return");
    await page.getByRole("button", { name: "Rejoindre et redémarrer" }).click();
    await waitForPayments(boxes.at(0), 2);
    await waitUntilBack(boxes, 1, 50_000);
    assert.match(await waitForFinding(boxes.at(0), "payments-held"), /2 payments.*3\.00/);

    await signInDirectly(window, boxes.at(0), params.login);
    await page.goto(new URL("/admin/refunds/suspense", boxes.at(0).ready.http).href);
    await page
      .getByRole("group", { name: /^2,00/ })
      .getByRole("button", { name: "Classer sans suite" })
      .click();
    await page.getByLabel("Motif").fill("Déjà saisi à la main");
    await checkScreen(window, "box-payments");
    await page.getByLabel("Motif").press("Enter");
    await page.getByRole("group", { name: /^1,00/ }).getByRole("button", { name: "Créditer" }).click();
    await page.getByText("Rien n'est en attente.").waitFor();
    for (const i of [0, 1]) {
      await waitUntilBack(boxes, i, 60_000);
      await assertBookedOnce(boxes.at(i), [10_000, 20_000]);
    }
  },
);

test(
  "a box declared dead needs a token to rejoin after 400 days, and survives a crash while rejoining",
  options,
  async (t) => {
    const { clock, boxes } = await startSchool(t, 2, 1);
    await putAwayWithPayments(boxes, 1, [0], [10_000, 20_000]);
    await clock.jump(400 * dayS);
    await startAgain(boxes, 0);
    const holdings = { params: { box: "box2" }, query: { reason: "in repair" } };
    await until(
      () => boxes.at(0).client.call("DELETE /api/v1/cluster/boxes/{box}/holdings", holdings),
      "it is declared dead",
    );
    await startAgain(boxes, 1);
    for (const i of [1, 0]) assert.match(await waitForFinding(boxes.at(i), "box-dead"), /box2/);

    const { token } = await boxes.at(0).client.call("POST /api/v1/cluster/tokens", { body: {} });
    await boxes.at(1).client.call("POST /api/v1/cluster/membership", { body: { token } });
    await boxes.at(1).kill();
    await startAgain(boxes, 1);
    await boxes.at(1).kill();
    await startAgain(boxes, 1);
    const [first, second] = await waitForPayments(boxes.at(0), 2);
    assert.match(
      await runCommand(boxes.at(0), "cluster", "payments"),
      /amelie.*1\.00.*box2.*\n.*amelie.*2\.00/,
    );
    await boxes.at(0).quoin("cluster", "book", second?.id ?? "");
    await assert.rejects(boxes.at(0).quoin("cluster", "book", second?.id ?? ""), /payment-not-held/);
    await boxes.at(0).quoin("cluster", "dismiss", first?.id ?? "", "--reason", "entered by hand");
    for (const i of [1, 0]) {
      await waitUntilBack(boxes, i, 70_000);
      await assertBookedOnce(boxes.at(i), [10_000, 20_000]);
    }
  },
);

test(
  "a voting box that was declared dead rejoins its cluster with a join token, as a non-voting member",
  options,
  async (t) => {
    const { clock, boxes } = await startSchool(t, 3, 3);
    await putAwayWithPayments(boxes, 2, [0, 1], [10_000]);
    await clock.jump(400 * dayS);
    await startAgain(boxes, 0, 1);
    const holdings = { params: { box: "box3" }, query: { reason: "in repair" } };
    await until(
      () => boxes.at(0).client.call("DELETE /api/v1/cluster/boxes/{box}/holdings", holdings),
      "it is declared dead",
    );
    await startAgain(boxes, 2);
    assert.match(await waitForFinding(boxes.at(2), "box-dead"), /box3/);

    const { token } = await boxes.at(0).client.call("POST /api/v1/cluster/tokens", { body: {} });
    await boxes.at(2).client.call("POST /api/v1/cluster/membership", { body: { token } });
    const [payment] = await waitForPayments(boxes.at(0), 1);
    await boxes.at(0).quoin("cluster", "book", payment?.id ?? "");
    for (const i of [2, 0]) {
      await waitUntilBack(boxes, i, 60_000);
      await assertBookedOnce(boxes.at(i), [10_000]);
    }
    assert.equal((await boxes.view(2)).role, "observer");
  },
);

test(
  "a join token cannot replace a voting cluster member that is merely switched off",
  options,
  async (t) => {
    const { boxes } = await startSchool(t, 3, 3);
    const applicant = {
      node: boxes.at(2).ready.box,
      name: "box3",
      version: "1",
      level: ownFeatureLevel,
      addresses: [],
      returns: true,
      journalEnd: 0,
    };
    await stopBoxes(boxes, 2);
    await boxes.waitForView(0, (view) => view.boxes.some(({ state }) => state === "silent"), "it is silent");
    const { token } = await until(
      () => boxes.at(0).client.call("POST /api/v1/cluster/tokens", { body: {} }),
      "there is a token",
    );
    assert.partialDeepStrictEqual(
      await joinCluster(decodeJoinToken(token) ?? assert.fail(), applicant, { clock: systemClock }),
      { refused: "already-exists" },
    );
    await startAgain(boxes, 2);
    await waitUntilBack(boxes, 2, 50_000);
    assert.equal((await boxes.view(2)).role, "voter");
  },
);
