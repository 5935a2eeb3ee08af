// Sets up the features that call web servers, all at one host, and presses their test buttons.
import assert from "node:assert/strict";
import { type TestBox, until } from "../box-process.ts";

export const changeSettings = ({ client }: TestBox, values: Record<string, string | null>) =>
  client.call("PATCH /api/v1/settings", { body: { values } });

export const tryNetwork = ({ client }: TestBox, kind: "proxy" | "authority", what: string) =>
  client.call("POST /api/v1/network/trial", { body: { try: kind, what } });

/** Returns a function that asserts that every feature's test fails with the same words. */
export async function setUpWebFeatures(
  box: TestBox,
  host: string,
): Promise<(expected: RegExp) => Promise<void>> {
  const { client } = box;
  const address = `https://${host}`;
  await changeSettings(box, { names: "[localhost]" });
  await client.call("PUT /api/v1/payment-contracts/{contract}", {
    params: { contract: "cards" },
    body: {
      provider: "stripe",
      fields: { key: "sk_test_madeUpHere", endpoint: "whsec_madeUpHere", address },
    },
  });
  await client.call("PUT /api/v1/sign-in-services/{service}", {
    params: { service: "school" },
    body: { kind: "oidc", address, client: "quoin", secret: "made-up", offered: true },
  });
  const hook = await client.call("POST /api/v1/webhooks", {
    body: { url: `${address}/hook`, topics: ["jobs"] },
  });
  const testService = async (name: "payment" | "sign-in") =>
    (await client.call("POST /api/v1/services/{name}/test", { params: { name } })).test?.sentence;
  const orderCertificate = async () => {
    await client.call("PUT /api/v1/certificate/acme", {
      body: {
        directory: `${address}/directory`,
        email: "it@school.example",
        names: ["print.school.example"],
        agreed: true,
      },
    });
    return until(
      "the order's failure",
      async () => (await client.call("GET /api/v1/certificate")).acme?.problem,
    );
  };
  return async (expected) => {
    const { proxy = "" } = await client.call("GET /api/v1/network");
    const trial = await tryNetwork(box, "proxy", proxy);
    assert.equal(trial.ok, false);
    const sentences = {
      proxy: trial.sentence,
      payment: await testService("payment"),
      signIn: await testService("sign-in"),
      webhook: (
        await client.call("POST /api/v1/webhooks/{hook}/send", { params: { hook: hook.id }, body: {} })
      ).why,
      ...(box.ready.https !== undefined && { acme: await orderCertificate() }),
    };
    for (const [feature, sentence] of Object.entries(sentences))
      assert.match(`${feature}: ${sentence}`, expected);
  };
}
