// Runs the scripts that set the small window's policies in PowerShell, with a fake registry.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { hallConfig } from "#test/e2e/support/box-process.ts";
import { shareHall } from "#test/e2e/support/hall.ts";
import { createWindowsComputer } from "#test/e2e/support/windows-computer.ts";
import { toolPath } from "#test/setup/tools.ts";

const skip =
  toolPath("pwsh") === undefined && "needs pwsh on the PATH: Microsoft's PowerShell, also in conda-forge";
const hall = shareHall({ box: { config: `${hallConfig}listen: { https: "127.0.0.1:0" }\n` } });
const edge = String.raw`Registry::HKEY_LOCAL_MACHINE\Software\Policies\Microsoft\Edge`;
const chrome = String.raw`Registry::HKEY_LOCAL_MACHINE\Software\Policies\Google\Chrome`;

async function saveScripts(host: string) {
  const { box } = await hall();
  const folder = join(box.data, "scripts");
  await box.quoin("queue", "scripts", "school", folder, "--host", host);
  const read = (ending: string) => readFile(join(folder, `window${ending}`), "utf8");
  return {
    detect: await read("-detect.ps1"),
    install: await read("-install.ps1"),
    remove: await read("-remove.ps1"),
    wanted: JSON.parse(await read(".json")),
  };
}

test("the window's policies are added, follow a new name and are removed, and the site's own stay", {
  skip,
}, async (t) => {
  const app = {
    url: "https://ent.example/?a=1&b=é",
    custom_icon: { hash: "ab" },
    uninstall_and_replace: ["x"],
  };
  const before = {
    [edge]: { HomepageLocation: "https://ent.example", WebAppInstallForceList: JSON.stringify([app]) },
    [`${edge}\\NotificationsAllowedForUrls`]: { 1: "https://ent.example" },
  };
  const { run, state } = await createWindowsComputer(t, { policies: before });
  await run((await saveScripts("old.example")).install, 0);
  const { detect, install, remove, wanted } = await saveScripts("print.example");
  assert.match(await run(detect, 1), /To be set/);
  await run(install, 0);
  assert.match(await run(detect, 0), /https:\/\/print\.example:\d+\/my\/window/);
  const readPolicies = (key: string) => ({
    WebAppInstallForceList: JSON.parse(state.policies[key]?.["WebAppInstallForceList"] ?? ""),
    WebAppSettings: JSON.parse(state.policies[key]?.["WebAppSettings"] ?? ""),
    NotificationsAllowedForUrls: Object.values(state.policies[`${key}\\NotificationsAllowedForUrls`] ?? {}),
  });
  assert.deepEqual(readPolicies(chrome), wanted);
  assert.deepEqual(readPolicies(edge), {
    ...wanted,
    WebAppInstallForceList: [app, ...wanted.WebAppInstallForceList],
    NotificationsAllowedForUrls: ["https://ent.example", ...wanted.NotificationsAllowedForUrls],
  });
  assert.equal(state.roots.length, 1);
  await run(remove, 0);
  assert.deepEqual([state.policies, state.roots], [{ ...before, [chrome]: {} }, []]);
});

test("a policy that the script cannot read, or would hide, stops it before any change", {
  skip,
}, async (t) => {
  const { install } = await saveScripts("print.example");
  for (const [key, values, reason] of [
    [chrome, { WebAppSettings: "[{oops]" }, /not valid JSON/],
    [`${chrome}\\WebAppSettings`, { 1: "{}" }, /not a JSON list/],
    [chrome.replace("LOCAL_MACHINE", "USERS\\S-1-5-21-7"), { WebAppSettings: "[{}]" }, /set for a user/],
  ] as const) {
    const { run, state } = await createWindowsComputer(t, { policies: { [key]: values } });
    assert.match(await run(install, 1), reason);
    assert.deepEqual([state.policies, state.roots], [{ [key]: values }, []]);
  }
});
