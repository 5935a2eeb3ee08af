// A box with a SCIM source whose token the administrator `boss` made, and short ways to push to it.
import assert from "node:assert/strict";
import type { SourceName } from "#domain/ids.ts";
import type { SourceRuns } from "#features/directories/sources/sync-runner.ts";
import { ScimUpkeep } from "#features/scim/scim-upkeep.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

export const source = "cloud" as SourceName;
export const enterprise = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";

export async function startScim(scim: object = {}) {
  const site = await startWithTwoAdministrators();
  const { it, boss } = site;
  const { deps } = it.box;
  await must(boss, `PUT /sources/${source}`, { scim });
  const client = { url: it.api.addresses.http, token: "" };
  const makeToken = async (maker = boss): Promise<void> => {
    client.token = (await must(maker, `POST /sources/${source}/token`)).token;
  };
  await makeToken();
  /** Sends `METHOD /path` below the SCIM address. A string is sent as it is. */
  const push = (request: string, body?: object | string, headers: Record<string, string> = {}) => {
    const at = request.indexOf(" ");
    return requestApi(client, request.slice(0, at), `/scim/v2${request.slice(at + 1)}`, {
      ...(typeof body === "string" ? { raw: body } : { body }),
      headers: { ...(body ? { "content-type": "application/scim+json; charset=utf-8" } : {}), ...headers },
    });
  };
  const create = async (path: string, body: object): Promise<string> => {
    const { status, json, text } = await push(`POST ${path}`, body);
    assert.equal(status, 201, text);
    return json.id;
  };
  const sources = deps.sources as SourceRuns;
  return {
    ...site,
    client,
    push,
    makeToken,
    addUser: (name: string, more: object = {}) =>
      create("/Users", { userName: `${name}@school.example`, ...more }),
    addGroup: (displayName: string, ...ids: string[]) =>
      create("/Groups", { displayName, members: ids.map((value) => ({ value })) }),
    patch: (path: string, ...Operations: object[]) => push(`PATCH ${path}`, { Operations }),
    find: async (path: string, filter: string): Promise<string[]> => {
      const { status, json, text } = await push(`GET ${path}?filter=${encodeURIComponent(filter)}`);
      assert.equal(status, 200, text);
      return json.Resources.map(({ id }: { id: string }) => id).sort();
    },
    /** Does what the box's schedule does, and returns the source with its last run. */
    apply: async () => {
      await sources.runDue();
      return must(it.web, `GET /sources/${source}`);
    },
    tidy: () => new ScimUpkeep({ ...deps, sources }).tidy(),
    person: (typed: string) => deps.accounting.query({ name: "user-by-name", typed }),
    storedKeys: () =>
      [...it.box.world.records.keys()].filter(
        (key) => key.startsWith("/q/scim-") && it.box.world.get(key) !== undefined,
      ),
  };
}
