// Tests that a school without LDAP gets its people in and its leavers out: from Microsoft Entra ID in the console,
// and from Google Workspace on the command line. The box reaches the simulated clouds through a proxy.
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type Clouds, startClouds } from "#test/fakes/clouds/clouds.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, newDirectory, removeDirectory, type TestBox } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { followToMainBox, openConsole } from "../support/browser/console.ts";
import { fetchUser, startHallInOwnProcess } from "../support/hall.ts";

async function connectMicrosoft(t: TestContext, box: TestBox, { microsoft, google }: Clouds): Promise<void> {
  const { directory, identity, tenant } = microsoft;
  const application = identity.register();
  const pupils = ["nora", "omar"].map((name) => directory.addUser(name, { department: "Year 9" }));
  directory.addGroup("Pupils", pupils);
  const english = { language: "en" } as const;
  const { page, picture, assertAccessible } = await openConsole(t, box, english, "/admin/sources");
  const form = page.getByRole("dialog");
  const press = (name: string) => form.getByRole("button", { name, exact: true }).click();
  const field = (label: string) => form.getByLabel(label, { exact: true });
  await page.getByRole("button", { name: "Add a directory", exact: true }).click();
  await form.getByText("Google", { exact: true }).click();
  const account = google.identity.register();
  const keyFile = { name: "key.json", mimeType: "application/json", buffer: Buffer.from(account.keyFile) };
  await form.locator("input[type=file][accept*=json]").setInputFiles(keyFile);
  await form.getByText("Client ID", { exact: true }).waitFor();
  await picture("admin-source-google");
  await form.getByText("Microsoft", { exact: true }).click();
  await form.getByText("Where to click at Microsoft").waitFor();
  await field("Name").fill("School");
  await field("Directory (tenant) ID").fill(tenant.id);
  await field("Application (client) ID").fill(application.clientId);
  await field("Value of the secret").fill(application.secretId);
  await picture("admin-source-microsoft");
  await press("Try with ten people");
  await form.getByText("Copy its Value, not its Secret ID.").waitFor();
  await field("Value of the secret").fill(application.secret);
  await field("End date of the secret").fill("2020-01-31");
  await press("Try with ten people");
  await form.getByText("Year 9 · Pupils").first().waitFor();
  await picture("admin-source-microsoft-trial");
  await assertAccessible();
  // A scheduled run could begin between two steps of this test.
  await field("Read everybody each night at").fill("");
  await form.getByRole("combobox", { name: "Look for changes" }).click();
  await page.getByRole("option", { name: "Never", exact: true }).click();
  await press("Add a directory");
  const main = await followToMainBox(page, box);
  await press("Check first");
  await form.getByText("2 people to add").waitFor();
  await press("Read now");
  await form.getByText("2 added").waitFor();
  await page.setViewportSize(sizes.phone);
  await form.getByText("Let people sign in with these accounts").click();
  await form.getByRole("link", { name: "Open sign-in services" }).waitFor();
  await picture("admin-source-microsoft-phone");
  assert.deepEqual((await fetchUser(main, "nora")).groups, ["Pupils"]);
  assert.match(await describeFindings(main), /The secret of School expires/);
  directory.remove(pupils[1] ?? "");
  await press("Read now");
  await form.getByText("1 left").waitFor();
  application.secretExpired = true;
  await press("Read now");
  await form.getByText("The secret has expired.").waitFor();
  assert.match(await describeFindings(main), /The secret has expired/);
  const { key, cert } = identity.addCertificate(application);
  const pem = join(box.data, "application.pem");
  await writeFile(pem, `${key}\n${cert}`);
  const { cloud } = await box.quoin("sources", "entra", "School", "--secret-file", pem);
  const endsOn = new X509Certificate(cert).validToDate.toISOString().slice(0, 10);
  assert.equal((cloud as { readonly secretEndsOn?: string }).secretEndsOn, endsOn);
}

const describeFindings = async ({ client }: TestBox): Promise<string> =>
  JSON.stringify(await client.call("GET /api/v1/findings", {}));

async function connectGoogle(box: TestBox, { google }: Clouds, folder: string): Promise<void> {
  const { directory, identity } = google;
  directory.addUser("admin", { isAdmin: true });
  const [, leaver = ""] = ["lina", "hugo"].map((name) => directory.addUser(name, { orgUnitPath: "/Staff" }));
  const key = join(folder, "key.json");
  await writeFile(key, identity.register().keyFile);
  const connect = (...options: readonly string[]) => box.quoin("sources", "google", "staff", ...options);
  await assert.rejects(
    connect("--key-file", key, "--administrator", "lina@school.example"),
    /administrator's/,
  );
  const cloud = { preset: "google", administrator: "nobody@school.example", schedule: {} } as const;
  await box.client.call("PUT /api/v1/sources/{source}", { params: { source: "staff" }, body: { cloud } });
  await connect("--key-file", key, "--administrator", "admin@school.example");
  await connect("--only", "/Staff");
  const read = async () => {
    await box.quoin("sources", "run", "staff");
    const { source } = await box.client.call("GET /api/v1/sources/{source}", { params: { source: "staff" } });
    return [source.run?.counts?.added, source.run?.counts?.left];
  };
  assert.deepEqual([await read(), (await fetchUser(box, "lina")).department], [[2, 0], "Staff"]);
  directory.changeUser(leaver, { suspended: true });
  assert.deepEqual(await read(), [0, 1]);
  await assert.rejects(box.quoin("sources", "file", "staff", key), /already-exists/);
  assert.doesNotMatch(JSON.stringify([await box.quoin("sources", "list"), await box.rows()]), /PRIVATE KEY/);
}

test("a school without LDAP syncs new and departed users from Microsoft and Google", {
  skip: needs("chromium-headless-shell", "openssl"),
  timeout,
}, async (t) => {
  await using clouds = await startClouds();
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  const authority = join(folder, "authority.pem");
  await writeFile(authority, clouds.tls.cert);
  const config = `${hallConfig}network: { proxy: "${clouds.proxy}" }\n`;
  const { box } = await startHallInOwnProcess(t, {
    box: { config, env: { NODE_EXTRA_CA_CERTS: authority } },
  });
  await connectMicrosoft(t, box, clouds);
  await connectGoogle(box, clouds, folder);
});
