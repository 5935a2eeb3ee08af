// Lets the administrator of a box in a virtual machine back in with a USB stick.
import assert from "node:assert/strict";
import { RemoteBox } from "./box.ts";
import { makeStick } from "./machine.ts";
import { password, pollSlowly, type Site } from "./site.ts";

/** Plugs in a stick with this recovery code, and pulls it once the box has read it. */
async function showStick({ machine, folder }: Site, label: string, code: string): Promise<void> {
  const countReadings = async (): Promise<number> =>
    (await machine.console()).split(/quoin-stick@\w+\.service: (?:Deactivated|Failed)/).length;
  const before = await countReadings();
  await makeStick({ folder, label, name: "quoin.yaml", text: `recovery:\n  login: ada\n  code: ${code}\n` });
  await machine.plugStick(label);
  await pollSlowly("the stick to be read", async () => (await countReadings()) > before || undefined);
  await machine.pull(label);
}

export async function recoverByStick(site: Site): Promise<void> {
  const { box, ports, say } = site;
  const recover = (code: string) =>
    new RemoteBox(ports.https).sendRequest("POST /api/v1/session/recovery", { code, password });
  const [early, allowed] = ["KQ7M4XTD9HWC3RPF", "W3HF9CXR7TMK4DQP"];
  await showStick(site, "EARLY", early);
  await assert.rejects(recover(early), /recovery: 4\d\d/);

  await box.sendRequest("POST /api/v1/session/proof", { secret: password });
  await box.sendRequest("PATCH /api/v1/settings", { values: { "people.recoveryByStick": "true" } });
  await showStick(site, "ALLOWED", allowed);
  await recover(allowed);
  await assert.rejects(recover(allowed), /recovery: 4\d\d/);
  await assert.rejects(box.download("/api/v1/status"), /: 401/, "the former session has ended");
  await box.sendRequest("POST /api/v1/session", { login: "ada", password });
  say("a stick's recovery code works once, and only after the administrator has allowed sticks");
}
