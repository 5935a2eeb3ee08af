// Tests a box behind a school's web filter: the test buttons, the proxy's password and the list of hosts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startWebFilter } from "#test/fakes/web-filter.ts";
import { changeSettings, setUpWebFeatures, tryNetwork } from "../support/browser/proxy-buttons.ts";
import { startHall } from "../support/hall.ts";

const host = "api.provider.example";

test("behind a filter, all features name a refusal alike, and the proxy's test passes once they get through", async (t) => {
  using filter = await startWebFilter([host]);
  const { box } = await startHall(t);
  await changeSettings(box, { "network.proxy": filter.at });
  const assertRefused = await setUpWebFeatures(box, host);
  filter.gate = "403 Forbidden";
  await assertRefused(/The proxy blocks api\.provider\.example:443/);
  filter.gate = "200 OK";
  await assertRefused(/Through the proxy, .* unknown authority/);
  await changeSettings(box, { "network.authority": filter.certificates.intermediate });
  assert.equal((await box.quoin("network", "test", filter.at, "--try", "proxy"))["ok"], true);
  assert.equal((await tryNetwork(box, "authority", host)).ok, true);
  filter.page = [403, "Blocked", { "content-type": "text/html" }];
  await assertRefused(/A web page came instead/);

  await changeSettings(box, { "mail.server": "127.0.0.1", "mail.sender": "quoin@school.example" });
  const { hosts } = await box.client.call("GET /api/v1/network/hosts");
  assert.deepEqual(
    hosts
      .filter(({ purposes }) => !purposes.includes("dns") && !purposes.includes("time"))
      .map((each) => `${each.host}:${each.port} ${each.purposes} ${each.throughProxy}`),
    [`${filter.at} proxy false`, `${host}:443 webhook,sign-in,payment true`, "127.0.0.1:587 mail false"],
  );
});

test("the proxy's password is never shown, and goes to no other proxy", async (t) => {
  using filter = await startWebFilter([host]);
  using other = await startWebFilter([host]);
  const { box } = await startHall(t);
  const password = "very-secret";
  await changeSettings(box, {
    "network.proxy": filter.at,
    "network.proxyUser": "quoin",
    "network.proxyPassword": password,
  });
  const withPassword = `http://quoin:${password}@${filter.at}`;
  const shown = [
    await tryNetwork(box, "proxy", filter.at),
    await tryNetwork(box, "proxy", other.at),
    await tryNetwork(box, "proxy", withPassword),
    await changeSettings(box, { "network.proxy": withPassword }).catch((error: unknown) => error),
    await box.client.call("GET /api/v1/network"),
    await box.client.call("GET /api/v1/settings", {}),
    await box.rows(),
  ];
  assert.doesNotMatch(JSON.stringify(shown), /very-secret/);
  assert.deepEqual(
    [...filter.asked, ...other.asked].map(({ headers }) => headers["proxy-authorization"]),
    [`Basic ${btoa(`quoin:${password}`)}`, undefined],
  );
  await assert.rejects(changeSettings(box, { "network.proxy": other.at }), /again/);
});
