// Checks that the image finds the servers of a Windows domain in .local, and takes its controller's time.
import assert from "node:assert/strict";
import { baseOf, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { startTimeServer } from "#test/fakes/site-servers.ts";
import { scaleDeadline } from "./guest.ts";
import { pollSlowly, type Site } from "./site.ts";

/** The machine's network has restarted within this time. */
const changeMs = scaleDeadline(180_000);

interface Trial {
  readonly ok: boolean;
  readonly sentence: string;
}

const runTrial = ({ box }: Site, kind: "name" | "time", what: string): Promise<Trial> =>
  box.sendRequest("POST /api/v1/network/trial", { try: kind, what });

/** Waits until the box finds each name. Its network may restart meanwhile. */
async function waitForNames(site: Site, names: readonly string[]): Promise<void> {
  for (const name of names) {
    const isFound = async () => (await runTrial(site, "name", name).catch(() => undefined))?.ok || undefined;
    await pollSlowly(`the address of ${name}`, isFound, changeMs);
  }
}

async function readDirectory({ box }: Site, hosts: readonly string[]): Promise<void> {
  await using ldap = await startSlapd({ school: { people: [{ uid: "paul" }] } });
  for (const host of hosts) {
    const address = ldap.plain.replace("127.0.0.1", host);
    const directory = {
      preset: "openldap",
      address,
      startTls: false,
      account: readerOf("school"),
      base: baseOf("school"),
    };
    const answer = await box.sendRequest<{ people: unknown[] }>("POST /api/v1/sources/trial", {
      directory,
      password: readerPassword,
    });
    assert.equal(answer.people.length, 1, JSON.stringify(answer));
  }
}

export async function findSiteNames(site: Site): Promise<void> {
  const { box, say } = site;
  await readDirectory(site, ["dc01.school.local", "dc01"]);
  await waitForNames(site, ["files.town.local", "www.school.example"]);
  assert.match((await runTrial(site, "name", "files")).sentence, /search domain/);
  say("the directory is read at dc01.school.local, and at dc01 by the domain from DHCP");

  await box.sendRequest("PUT /api/v1/network", {
    nameServers: [],
    timeServers: [],
    searchDomains: ["town.local"],
  });
  await waitForNames(site, ["files", "dc01", "www.school.example"]);
  const { searchDomains } = await box.sendRequest<{ searchDomains: string[] }>("GET /api/v1/network");
  assert.deepEqual(searchDomains.toSorted(), ["school.local", "town.local"]);
  say("a search domain of the console works beside it, without a restart");
}

/** Checks the names after `setNetwork`, once the domain from DHCP is gone. */
export async function findNamesWithoutDhcp(site: Site): Promise<void> {
  const hasOnlyOwnDomain = async (): Promise<true | undefined> => {
    const network = await site.box
      .sendRequest<{ searchDomains: string[] }>("GET /api/v1/network")
      .catch(() => undefined);
    return network?.searchDomains.join() === "town.local" || undefined;
  };
  await pollSlowly("the end of DHCP", hasOnlyOwnDomain, changeMs);
  await waitForNames(site, ["files", "dc01.school.local", "www.school.example"]);
  site.say("with a fixed address, the console's name server and search domain find the site's names");
}

/** Checks that the console's test and the image's timesyncd agree, on each side of their limit. */
export async function takeControllerTime(site: Site): Promise<void> {
  const { box, machine, say } = site;
  for (const { host, dispersionMs, ok, logged } of [
    { host: "dc01.school.local", dispersionMs: 31_000, ok: false, logged: /too large root distance/ },
    { host: "dc01", dispersionMs: 10_500, ok: true, logged: /Initial clock synchronization/ },
  ]) {
    const server = await startTimeServer({ port: 123, version: 3, stratum: 1, dispersionMs });
    try {
      await waitForNames(site, [host]);
      const trial = await runTrial(site, "time", host);
      assert.equal(trial.ok, ok, trial.sentence);
      const { plan } = await box.sendRequest<{ plan: object }>("GET /api/v1/network");
      await box.sendRequest("PUT /api/v1/network", { ...plan, timeServers: [host] });
      await machine.waitForConsole(logged, changeMs);
    } finally {
      server.close();
    }
  }
  say(
    "timesyncd and the console's test both take a server that declares an error of 10.5 s, and refuse 31 s",
  );
}
