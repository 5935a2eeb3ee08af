// Tests on a real box that a teacher approves a pupil's colour print from her phone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import { openBrowser, openWindow, password, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { chooseFiles, openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { addCondition, addRule, beginRule, chooseAction } from "../support/browser/rule-drawer.ts";
import {
  fetchHeldJobs,
  pressKeys,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";

const skip = needs("window");

/** Puts Amélie into the class of Mme Martin. */
async function addTeacher(box: TestBox): Promise<void> {
  await box.quoin("user", "add", "martin", "--name", "Mme Martin", "--email", "martin@school.example");
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "martin" },
    body: { password },
  });
  await box.quoin("group", "set", "6A", "--manager", "martin");
  await box.quoin("group", "add", "6A", "amelie");
}

test("a teacher declines and approves colour jobs from her phone, and a direct queue then prints the approved one", {
  skip,
  timeout,
}, async (t) => {
  await using smtp = await startSmtpServer();
  const { box } = await startHall(t);
  const values = {
    "mail.server": "127.0.0.1",
    "mail.port": String(smtp.port),
    "mail.encryption": "none",
    "mail.sender": "print@school.example",
  };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  await addTeacher(box);
  await box.quoin(
    "rule",
    "add",
    "colour",
    "--when",
    "color=yes source=portal,ipp label=none",
    "--then",
    "approve=class-head",
  );
  const file = (name: string) => ({
    name,
    mimeType: "application/pdf",
    buffer: Buffer.from(buildCalibrationPdf(name)),
  });

  const pupil = await openPortalAsAmelie(t, box, { size: "phone" });
  await chooseFiles(pupil.page, file("Affiche.pdf"));
  const poster = pupil.page.getByRole("article", { name: /Affiche/ });
  await poster.getByRole("button", { name: /noir/ }).waitFor();
  await pupil.picture("portal-approval-needed");
  await poster.getByRole("button", { name: "Demander l'accord" }).click();
  await poster.getByText("Accord demandé à Mme Martin.").waitFor();
  const mail = await smtp.mail(({ to }) => to.includes("martin@school.example"));
  assert.match(mail.text, /3 pages/);
  assert.match(mail.text, /^https?:\/\/\S+\/my\/approvals$/m);
  assert.doesNotMatch(mail.text, /Affiche/);

  const teacher = await openWindow(t, await openBrowser(t), { size: "phone" });
  await teacher.page.goto(new URL("/my/approvals", box.ready.http).href);
  await teacher.page.getByLabel("Identifiant").fill("martin");
  await teacher.page.getByLabel("Mot de passe", { exact: true }).fill(password);
  await teacher.page.getByRole("button", { name: "Se connecter" }).click();
  const request = teacher.page.getByRole("article", { name: "Amélie" });
  await request.getByLabel("Message (facultatif)").fill("Le noir suffit.");
  assert.doesNotMatch(await request.ariaSnapshot(), /Affiche/, "a teacher without a role reads no title");
  await teacher.picture("portal-approvals");
  await teacher.assertAccessible();
  await request.getByRole("button", { name: "Refuser" }).click();
  await pupil.page.getByText(/Mme Martin a refusé.*Le noir suffit/).waitFor();
  await pupil.picture("portal-approval-declined");

  await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "school" },
    body: { mode: "direct", printers: ["hall"] },
  });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "martin" },
    body: { roles: ["operator"] },
  });
  await box.quoin("group", "set", "Profs");
  await box.quoin("group", "add", "Profs", "martin");
  await box.quoin("rule", "add", "colour", "--when", "color=yes", "--then", "approve=group:profs");
  await chooseFiles(pupil.page, file("Carte.pdf"));
  await pupil.page
    .getByRole("article", { name: /Carte/ })
    .getByText(/Accord demandé à profs/i)
    .waitFor();
  await teacher.page.goto(box.ready.http);
  await teacher.page.getByRole("link", { name: "1 demande d'accord" }).click();
  await request.getByText(/Carte/).waitFor();
  await teacher.page.setViewportSize({ width: 1280, height: 800 });
  await teacher.picture("portal-approvals-desk");
  await request.getByRole("button", { name: "Accepter" }).click();
  assert.partialDeepStrictEqual(await waitForEndedJobs(box), [
    { login: "amelie", ended: "completed", impressions: 3 },
  ]);
});

test("a job whose title contains the word set in an approval rule waits at the terminal for a teacher's approval", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await addTeacher(box);
  const { page, picture } = await openConsole(t, box, {}, "/admin/rules");
  const form = await beginRule(page);
  await addCondition(form, "Nom");
  await form.getByLabel("Nom", { exact: true }).fill("affiche");
  await chooseAction(form, "Demander un accord");
  await form.getByRole("button", { name: "responsable de la classe" }).waitFor();
  await form.getByText("Les copieurs ignorent cette règle").waitFor();
  await picture("admin-rule-approval");
  await addRule(form);
  const [rule] = await until("the rule", async () => {
    const { rules } = (await box.client.call("GET /api/v1/rules", {})).now;
    return rules.length > 0 ? rules : undefined;
  });
  assert.deepEqual(
    [rule?.when, rule?.action],
    [{ title: "*affiche*" }, { do: "approve", approver: { kind: "class-head" } }],
  );

  await printJob(box.ready.ipp, buildCalibrationPdf(), "amelie", "Mon affiche.pdf");
  await until("its pages", async () => (await fetchHeldJobs(box))[0]?.impressions);
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /Mon affiche/);
  await pressKeys(box, "#");
  await waitForScreen(box, /needs approval from Mme Martin/);
  await pressKeys(box, "#");
  await waitForScreen(box, /Waiting for approval from Mme Martin/);
  await pressKeys(box, "*#");
  await waitForScreen(box, /Mon affiche.*Waiting for approval from Mme Martin/);
});
