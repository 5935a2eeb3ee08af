// Tests library cards at a whole box: the command, the terminal, and what the box reports of an outage.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { sipAccount, startLibrarySystem } from "#demo/library-system.ts";
import { fetchUser, pressKeys, startHall, tapCard, waitForScreen } from "../support/hall.ts";

test("a barcode that is typed or scanned signs in with its PIN, also while the library system is down", async (t) => {
  const { box } = await startHall(t);
  const typed = { barcode: "21234000012345", name: "Zoé Lang", pin: "4711", category: "Adult" };
  const scanned = { barcode: "21234000054321", name: "Hugo Roy", pin: "0815" };
  const library = await startLibrarySystem({ dialect: "koha", patrons: [typed, scanned] });
  t.after(() => library.close());
  const file = join(box.data, "sip-password");
  await writeFile(file, `${sipAccount.password}\n`);
  const account = [
    "--institution",
    sipAccount.institution,
    "--user",
    sipAccount.user,
    "--password-file",
    file,
  ];
  await box.quoin("library", "set", "--url", library.url, ...account);
  const testLibrary = (body: { card?: { barcode: string; pin: string } }) =>
    box.client.call("POST /api/v1/services/{name}/test", { params: { name: "library" }, body });
  assert.match((await testLibrary({})).test?.sentence ?? "", /No patron's card was tried|Aucune carte/);
  assert.equal((await testLibrary({ card: { barcode: typed.barcode, pin: "0000" } })).test?.passed, false);
  const { read = [] } = await testLibrary({ card: { barcode: typed.barcode, pin: typed.pin } });
  assert.match(read.map(({ text }) => text).join("|"), /^Zoé Lang\|Adult\|.*(no effect|sans effet)/);
  const kept = [
    await readFile(join(box.data, "test-of-library.json"), "utf8"),
    await box.client.call("GET /api/v1/services", {}),
    await box.client.call("GET /api/v1/log", {}),
  ];
  assert.doesNotMatch(JSON.stringify(kept), /Zoé|21234000012345/);
  const finishWithPin = async ({ pin, name }: typeof scanned): Promise<void> => {
    await waitForScreen(box, /library card's PIN/);
    await pressKeys(box, `${pin}#`);
    await waitForScreen(box, new RegExp(name.slice(0, 3)));
  };
  await pressKeys(box, `${typed.barcode}#`);
  await finishWithPin(typed);
  assert.deepEqual((await fetchUser(box, typed.barcode)).groups, ["Adult"]);
  await tapCard(box, scanned.barcode);
  await finishWithPin(scanned);

  await library.close();
  await tapCard(box, typed.barcode);
  await finishWithPin(typed);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.match(findings.find(({ code }) => code === "library-away")?.remedy ?? "", /127\.0\.0\.1/);
  const values = { "library.url": library.url.replace("127.0.0.1", "localhost") };
  await assert.rejects(box.client.call("PATCH /api/v1/settings", { body: { values } }), /again/);
});
