// Tests that the portal and the console say all that keeps a document from printing, and that whoever is asked a
// question can answer it there.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { pagesPdf } from "#test/fixtures/pdf-documents.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { addPerson, printJob, type TestBox } from "../support/box-process.ts";
import {
  type CleanupContext,
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  browserTestMs as timeout,
  type Window,
} from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { tab } from "../support/browser/portal-person.ts";
import { cookiesOf } from "../support/erased-person.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

const skip = needs("window");
const text = (key: Key, values = {}): string => fill("fr", key, values);
const button = ({ page }: Window, name: string | RegExp) => page.getByRole("button", { name });

async function openPortal(t: CleanupContext, box: TestBox, login: string): Promise<Window> {
  await box.client.call("PUT /api/v1/users/{login}/password", { params: { login }, body: { password } });
  const window = await openWindow(t, await openBrowser(t), { size: { width: 360, height: 740 } });
  await signInDirectly(window, box, login);
  await window.page.goto(box.ready.http);
  return window;
}

/** Takes a picture at a desk's width too. */
async function look(window: Window, name: string): Promise<void> {
  const size = window.page.viewportSize() ?? { width: 360, height: 740 };
  for (const width of [1280, 360]) {
    await window.page.setViewportSize({ width, height: 900 });
    await window.picture(`${name}-${width}`);
  }
  await window.page.setViewportSize(size);
}

/** Sends four black pages. */
async function send(box: TestBox, login: string): Promise<string> {
  await printJob(
    box.ready.ipp,
    await pagesPdf(Array.from({ length: 4 }, () => ({ kind: "text" }))),
    login,
    "Exposé",
  );
  return (await waitForPricedJobs(box, 1))[0]?.id ?? "";
}

async function askForActivity({ client }: TestBox, login: string): Promise<void> {
  const body = { activities: ["chorale", "voyage"], asksActivity: true };
  await client.call("PATCH /api/v1/users/{login}", { params: { login }, body });
}

async function chooseActivity({ page }: Window, name: string): Promise<void> {
  await page.getByRole("combobox", { name: text("job.activity.ask") }).click();
  await page.getByRole("option", { name }).click();
}

test("a pupil learns at once that she needs an approval and credit, and is asked to pay only after the yes", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await box.client.call("POST /api/v1/users", { body: { login: "lina", name: "Lina Roy" } });
  await box.client.call("PUT /api/v1/rules", {
    body: {
      rules: [
        { id: "duplex", when: {}, action: { do: "two-sided" } },
        { id: "yes", when: {}, action: { do: "approve", approver: { kind: "person", name: "amelie" } } },
      ],
    },
  });
  const job = await send(box, "lina");
  const pupil = await openPortal(t, box, "lina");
  const card = pupil.page.getByRole("article");
  await button(pupil, text("print-approval.ask")).waitFor();
  assert.match(await card.innerText(), /Amélie.*Il manque aussi 0,20\s€ de crédit/s);
  assert.doesNotMatch(
    await card.innerText(),
    new RegExp(`${text("portal.received")}|${text("way.ask-for-credit")}`),
  );
  await look(pupil, "obstacles-pupil");

  await button(pupil, text("portal.change")).click();
  const sides = card.getByRole("combobox", { name: text("portal.sides") });
  assert.equal(await sides.inputValue(), text("portal.two-sided"));
  await card.getByText(text("rule.becomes.two-sided")).waitFor();
  await look(pupil, "obstacles-options");

  const desk = await openConsole(t, box, {}, "/admin/accounts/lina");
  await desk.page.getByText(/Il manque aussi/).waitFor();
  await desk.page.getByText(text("person.may.not-now")).waitFor();
  await look(desk, "obstacles-person");
  await desk.page.getByRole("link", { name: text("person.may.why") }).click();
  await desk.page.getByText(text("person.may.obstacles")).waitFor();
  assert.match(await desk.page.getByText(/Il manque aussi/).innerText(), /0,05/);
  await look(desk, "obstacles-why");
  await desk.page.goto(new URL(`/admin/jobs?open=${job}`, desk.page.url()).href);
  const payment = desk.page.getByRole("dialog").getByRole("link", { name: /Encaisser/ });
  assert.match(await payment.innerText(), /0,20/);
  await look(desk, "obstacles-drawer");

  await button(pupil, text("print-approval.ask")).click();
  await button(pupil, text("print-approval.ask")).waitFor({ state: "detached" });
  const release = { params: { job }, body: { printer: "hall" } };
  await assert.rejects(
    box.client.call("POST /api/v1/jobs/{job}/release", { ...release, once: "release-of-lina" }),
    ({ problem }: { problem: { obstacles: { code: string }[] } }) => {
      assert.deepEqual(
        problem.obstacles.map(({ code }) => code),
        ["rule-approval-awaited", "account-limit-reached"],
      );
      return true;
    },
  );
  await box.client.call("POST /api/v1/print-approvals/{job}", {
    params: { job },
    body: { number: 1, approves: true },
  });
  await card.getByText(text("portal.received")).waitFor();
  await card.getByText(text("way.ask-for-credit")).waitFor();
  await box.client.call("POST /api/v1/users/{login}/top-ups", {
    params: { login: "lina" },
    body: { amount: 2_000, reason: "cash" },
    once: "top-up-of-lina",
  });
  await button(pupil, /^Imprimer 4/).click();
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 2_000);
});

test("a delegate answers the questions of a colleague's document with the colleague's activities, and prints it", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await addPerson(box, { login: "theo", name: "Théo Garnier", card: "C0FFEF" });
  await askForActivity(box, "amelie");
  await box.client.call("PUT /api/v1/job-fields", {
    body: { fields: [{ name: "salle", title: "Salle", required: true }] },
  });
  await box.client.call("PUT /api/v1/users/{login}/delegations/{to}", {
    params: { login: "amelie", to: "theo" },
    body: {},
  });
  const job = await send(box, "amelie");
  const delegate = await openPortal(t, box, "theo");
  const at = { url: box.ready.http };
  const session = await requestApi(at, "POST", "/api/v1/session", { body: { login: "theo", password } });
  const headers = { cookie: cookiesOf(session), "quoin-csrf": session.json.csrf };
  const change = async (body: object): Promise<unknown> =>
    (await requestApi(at, "PATCH", `/api/v1/me/jobs/${job}`, { headers, body })).json.code;
  const room = delegate.page.getByLabel("Salle");
  await room.fill("12");
  await look(delegate, "obstacles-delegate");
  await button(delegate, text("job.fields.save")).click();
  await room.waitFor({ state: "detached" });
  assert.equal(await change({ activity: "credit" }), "no-such-thing");
  await chooseActivity(delegate, "voyage");
  await button(delegate, /^Imprimer 4/).waitFor();
  for (const body of [
    { copies: 2 },
    { purse: "credit" },
    { activity: "chorale" },
    { fields: { salle: "7" } },
  ])
    assert.equal(await change(body), "account-authorization-failed");
  await button(delegate, /^Imprimer 4/).click();
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.login, row?.activity, row?.fields], ["amelie", "voyage", { salle: "12" }]);
});

test("the print room's form asks for the activity, and History names the order that another machine made", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await askForActivity(box, "amelie");
  await box.client.call("PUT /api/v1/print-room", { body: { open: true, papers: [], bindings: [] } });
  const job = await send(box, "amelie");
  const owner = await openPortal(t, box, "amelie");
  await owner.page.goto(new URL(`/my/order/${job}`, box.ready.http).href);
  await owner.page.getByLabel(text("portal.copies")).fill("3");
  await owner.page.getByText("Livret").click();
  await owner.page.getByRole("radio", { name: "Livret", checked: true }).waitFor({ state: "attached" });
  await chooseActivity(owner, "chorale");
  await owner.page.getByText(text("refused.activity-needed")).waitFor({ state: "detached" });
  await look(owner, "obstacles-order");
  await button(owner, text("order.place")).click();
  await owner.page
    .getByRole("article")
    .getByText(/livret/)
    .waitFor();

  const [order] = (await box.client.call("GET /api/v1/orders", {})).orders;
  const params = { order: order?.id ?? "" };
  await box.client.call("PUT /api/v1/orders/{order}/quote", {
    params,
    body: { price: 5_000, answer: "Papier crème" },
  });
  const room = await openConsole(t, box, {}, `/admin/orders/${params.order}?open=quote`);
  assert.equal(
    await room.page.getByRole("dialog").getByLabel(text("orders.answer")).inputValue(),
    "Papier crème",
  );
  await button(owner, /^Accepter/).click();
  await owner.page.getByText(text("order.mine.accepted")).waitFor();
  await box.client.call("PUT /api/v1/orders/{order}/state", { params, body: { state: "printed" } });
  await waitForEndedJobs(box);
  await tab(owner.page, "portal.history").click();
  const entry = owner.page.getByRole("article").filter({ hasText: "chorale" });
  const facts = `${text("order.number", { number: "1" })} · ${text("portal.copies-of", { n: 3 })}`;
  assert.ok((await entry.innerText()).includes(facts), await entry.innerText());
  await look(owner, "obstacles-history");
});
