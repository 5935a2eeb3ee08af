// Tests that no coin is lost or counted twice when the box is killed, the cable is pulled or the acceptor
// loses power. Each coin is credited to whoever inserted it, or listed for review.

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { newMachine, type PluggedMachine, plugInMachine } from "#test/fakes/devices/cash-machine.ts";
import { Chance } from "#test/fuzz/chance.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import {
  addPerson,
  type BoxProcess,
  configWithCoins,
  furnishBox,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";

const coins = [5, 10, 20, 50, 100, 200] as const;
type Payer = Parameters<typeof addPerson>[1];
const people: readonly [Payer, Payer] = [
  { login: "amelie", name: "Amélie", card: "C0FFEE" },
  { login: "hugo", name: "Hugo", card: "BADCAFE5" },
];
/** Number of coins in each of the two tests. */
const coinsInAll = isSweep ? 250 : 20;
/** Each coin takes two to three seconds, including the injected failures. */
const options = { skip: needs("socat"), timeout: 60_000 + coinsInAll * 6_000 };
const coinsEach = 10;
/**
 * Decides whether this round of the test kills the box. In the extended test run (`npm run sweeps`) the
 * choice is random. Otherwise every second round kills the box, so that two user sessions cover both kinds of
 * failure.
 */
const shouldKill = (chance: Chance, round: number): boolean => (isSweep ? chance.once(2) : round % 2 === 0);

class CoinSite {
  readonly data: string;
  readonly machine = newMachine();
  /** Cents inserted, by the user's login. */
  readonly given = new Map<string, number>();
  count = 0;
  box!: BoxProcess;
  #cable!: PluggedMachine;

  constructor(data: string) {
    this.data = data;
  }

  get port(): string {
    return join(this.data, "coins");
  }

  async start(): Promise<void> {
    this.box = await startBoxProcess({ data: this.data, config: configWithCoins(this.port) });
  }

  async plugIn(): Promise<void> {
    this.#cable = await plugInMachine(this.port, this.machine);
  }

  unplug(): Promise<void> {
    return this.#cable.unplug();
  }

  async ready(): Promise<void> {
    await until("the acceptor", async () => {
      const { devices } = await this.box.client.call("GET /api/v1/status", {});
      return devices.find(({ name, state }) => name === "hall/cctalk" && state === "ready");
    });
  }

  /** Inserts one user's coins while a failure is injected. */
  async visit(chance: Chance, mishap: () => Promise<void>): Promise<void> {
    const { login, card } = chance.pick(people);
    await this.ready();
    const params = { terminal: "hall" };
    await this.box.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: card } });
    const amid = chance.below(coinsEach);
    for (let n = 0, tries = 0; n < coinsEach && tries < coinsEach + 3; tries++) {
      const cents = chance.pick(coins);
      if (this.machine.insert(cents)) {
        this.given.set(login, (this.given.get(login) ?? 0) + cents);
        this.count++;
        if (n++ === amid) void (this.#mishap = mishap());
        await systemClock.sleep(350 + chance.below(150));
      } else {
        // After a rejected coin, wait for the terminal's screen as a user would. Retrying at once could
        // overflow the coin acceptor's buffer, which holds only five events.
        await this.#mishap;
        await this.ready();
        await systemClock.sleep(1_500);
      }
    }
    await this.#mishap;
    await this.ready();
    await this.box.client.call("POST /api/v1/terminals/{terminal}/keys", { params, body: { keys: "***" } });
    await systemClock.sleep(1_000);
  }
  #mishap: Promise<void> = Promise.resolve();

  async credited(login: string): Promise<number> {
    const { balance } = await this.box.client.call("GET /api/v1/users/{login}", { params: { login } });
    return balance / 100 - 500;
  }

  /** Waits until every coin is credited to the user who inserted it. */
  async settled(): Promise<void> {
    const mismatches: string[] = [];
    const isRight = async (): Promise<true | undefined> => {
      mismatches.length = 0;
      for (const { login } of people) {
        const credited = await this.credited(login);
        const given = this.given.get(login) ?? 0;
        if (credited !== given) mismatches.push(`${login} has ${credited} of ${given} cents`);
      }
      return mismatches.length === 0 ? true : undefined;
    };
    await until("every coin", isRight, 20_000).catch(async () => {
      assert.fail(
        `after ${this.count} coins ${mismatches.join(", ")}; listed: ${JSON.stringify(await this.unclaimed())}`,
      );
    });
  }

  async unclaimed() {
    const { tills } = await this.box.client.call("GET /api/v1/tills", {});
    return tills.find(({ name }) => name === "coins-hall")?.unclaimed ?? [];
  }
}

async function startCoinSite(t: TestContext): Promise<CoinSite> {
  const corridor = new CoinSite(await newDirectory());
  await corridor.plugIn();
  await mkdir(join(corridor.data, "paper"));
  await corridor.start();
  t.after(async () => {
    await corridor.box.kill();
    await corridor.unplug();
    await removeDirectory(corridor.data);
  });
  await furnishBox(corridor.box, `folder:${join(corridor.data, "paper")}`);
  await addPerson(corridor.box, people[1]);
  return corridor;
}

test(
  "killing the box or unplugging the coin acceptor loses no inserted coin and leaves none for manual review",
  options,
  async (t) => {
    const hall = await startCoinSite(t);
    for (let round = 0; hall.count < coinsInAll; round++) {
      const chance = new Chance(7, round);
      await hall.visit(chance, async () => {
        if (shouldKill(chance, round)) {
          await hall.box.kill();
          await systemClock.sleep(chance.below(1_500));
          await hall.start();
        } else {
          await hall.unplug();
          await systemClock.sleep(chance.below(1_500));
          await hall.plugIn();
        }
      });
      await hall.settled();
    }
    assert.deepEqual(await hall.unclaimed(), []);
    assert.equal((await hall.box.quoin("ledger", "verify"))["ok"], true);
    t.diagnostic(`${hall.count} coins`);
  },
);

test(
  "the number of coins that an acceptor forgets in a power loss is listed for review",
  options,
  async (t) => {
    const hall = await startCoinSite(t);
    for (let round = 0; hall.count < coinsInAll; round++) {
      const chance = new Chance(11, round);
      await hall.visit(chance, async () => {
        hall.machine.power(false);
        const dies = shouldKill(chance, round);
        if (dies) await hall.box.kill();
        await systemClock.sleep(chance.below(1_000));
        hall.machine.power(true);
        if (dies) await hall.start();
      });
    }
    const rows = async () =>
      (await hall.box.rows()).filter((row) => row.kind === "top-up" && row.till?.act === "paid").length;
    const listed = async () => (await hall.unclaimed()).reduce((sum, { coins: n = 0 }) => sum + n, 0);
    await untilEqual(
      "each coin to be credited or listed",
      async () => (await rows()) + (await listed()),
      hall.count,
      20_000,
    ).catch(async (error: Error) => {
      throw new Error(
        `${error.message}: ${await rows()} credited and ${await listed()} listed of ${hall.count}`,
      );
    });
    for (const { login } of people)
      assert.ok(
        (await hall.credited(login)) <= (hall.given.get(login) ?? 0),
        "nobody gets more than they gave",
      );
    t.diagnostic(`${hall.count} coins, ${await listed()} of them listed`);
  },
);
