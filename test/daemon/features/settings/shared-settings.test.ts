// Tests how cluster-wide settings appear at a box that may not change them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { handlers } from "#features/settings/handlers.ts";
import type { SettingsView } from "#features/settings/routes/settings.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { partial } from "#test/fakes/partial.ts";

const by = { kind: "operator", name: "cli" } as const;

test("a non-voting box shows the cluster's notification settings but refuses to change them", async () => {
  const { deps, world } = fakeBox();
  const shown = async () => {
    const { settings } = (await handlers["GET /api/v1/settings"](
      deps,
      partial({
        query: {},
        language: "en",
      }),
    )) as SettingsView;
    const of = (name: string) => settings.find((setting) => setting.name === name);
    return [of("messages.printed"), of("messages.lowCreditHundredths")].map((setting) => [
      setting?.value,
      setting?.source,
    ]);
  };
  world.must({
    name: "set-notices",
    by,
    notices: { events: { printed: "confirm" }, lowCredit: money(20_000) },
  });
  assert.deepEqual(await shown(), [
    ["confirm", "box"],
    ["200", "box"],
  ]);
  world.must({ name: "report-box", by, box, role: "observer" });
  assert.deepEqual(await shown(), [
    ["confirm", "cluster"],
    ["200", "cluster"],
  ]);
  const call = { body: { values: { "messages.printed": "none" } }, by, language: "en" } as const;
  const refused = await handlers["PATCH /api/v1/settings"].handle(
    deps,
    partial({ ...call, browser: partial<Browser>({}) }),
  );
  assert.deepEqual("errors" in refused && refused.errors, [
    { field: "messages.printed", detail: "Change this on a main box." },
  ]);
});

test("a setting that the former version does not know is refused until the upgrade is complete", async () => {
  const body = { values: { "people.recoveryByStick": "true" } };
  const answer = await handlers["PATCH /api/v1/settings"].handle(
    fakeBox().deps,
    partial({ body, by, language: "en", browser: partial<Browser>({}) }),
  );
  assert.equal("refused" in answer && answer.refused, "upgrade-under-way");
});
