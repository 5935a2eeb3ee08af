// Several boxes with real settings files around one state in memory.
import { createSecretKey } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { refuse } from "#domain/refusal.ts";
import { createTextCipher } from "#runtime/crypto/text-encryption.ts";
import { systemRandom } from "#runtime/random.ts";
import { type BoxSettings, readSettings, type SettingsChange } from "#settings/layered-settings.ts";
import { listSecretsFor } from "#settings/setting-secrets.ts";
import { SettingsInState } from "#settings/settings-in-state.ts";
import { SharedSettings } from "#settings/shared-settings.ts";
import type { Command, CommandName } from "#state/commands.ts";
import { handOverSettings } from "#state/decide/boxes/settings.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { ReadableKeys } from "#state/storage/records.ts";
import { View } from "#state/storage/transaction-view.ts";
import { discardingLog } from "../printing/spool-fixture.ts";
import { World } from "../state/world.ts";

export const secrets = createTextCipher(createSecretKey(Buffer.alloc(32, 7)), systemRandom);

interface BoxPlan {
  readonly role?: "voter" | "observer" | "alone";
  /** The content of its own settings file, and that of its --config file. */
  readonly own?: string;
  readonly file?: string;
  readonly undone?: string;
}

export interface TestBox {
  readonly id: BoxId;
  readonly settings: BoxSettings;
  readonly config: BoxSettings["config"];
  readonly shared: SharedSettings;
  set(values: SettingsChange["values"], more?: Partial<SettingsChange>): ReturnType<BoxSettings["change"]>;
}

export class Site implements Disposable {
  readonly world = new World();
  readonly cutOff = new Set<string>();
  readonly #root = mkdtempSync(join(tmpdir(), "quoin-site-"));
  readonly #boxes = new Map<string, TestBox>();

  constructor() {
    this.world.apply(
      new Map([[keys.meta, { level: ownFeatureLevel, incarnation: "first", currency: "EUR" }]]),
    );
  }

  /** Starts boxes whose files are from a release that shared no settings. None reports before all are members. */
  async startUpdated(plans: Readonly<Record<string, BoxPlan>>): Promise<TestBox[]> {
    for (const [name, { role = "voter" }] of Object.entries(plans))
      this.world.apply(new Map([[keys.box(name as BoxId), { id: name, name, role }]]));
    const boxes: TestBox[] = [];
    for (const [name, plan] of Object.entries(plans)) boxes.push(await this.start(name, plan));
    return boxes;
  }

  /** Starts a box, or starts it again. The box `a` decides. */
  async start(name: string, { role = "voter", own, file = "", undone }: BoxPlan = {}): Promise<TestBox> {
    const [id, data] = [name as BoxId, join(this.#root, name)];
    mkdirSync(data, { recursive: true });
    if (own !== undefined) writeFileSync(join(data, "settings.yaml"), own);
    writeFileSync(join(data, "quoin.yaml"), file);
    this.world.apply(new Map([[keys.box(id), { id, name, ...(role !== "alone" && { role }) }]]));
    const settings = await readSettings({
      data,
      file: join(data, "quoin.yaml"),
      flags: {},
      judge: () => [],
      ...defined({ undone }),
    });
    const shared = new SharedSettings({
      box: id,
      isObserver: role === "observer",
      settings,
      secrets,
      copy: this.#copy(role === "observer" ? "/q/" : "/"),
      execute: async <N extends CommandName>(command: Command<N>) => {
        this.world.from = id;
        return this.cutOff.has(id) ? refuse("box-cut-off") : this.world.execute(command);
      },
      fetchSecrets: async () =>
        this.cutOff.has(id) ? {} : listSecretsFor(new SettingsInState(this.world.reader), id),
      findFixedCurrency: () => undefined,
      decides: () => name === "a",
      clock: { now: () => this.world.now, sleep: async () => undefined },
      log: discardingLog,
    });
    await shared.start();
    settings.shareThrough(shared);
    const set: TestBox["set"] = (values, more) =>
      settings.change({ values, by: "cli", at: this.world.now, ...more });
    const box = { id, settings, config: settings.config, shared, set };
    this.#boxes.set(name, box);
    await this.settle();
    return box;
  }

  /** Lets the boxes follow the state until it stops changing. */
  async settle(): Promise<void> {
    for (let round = 0; round < 10; round++) {
      const { revision } = this.world;
      for (const { shared } of this.#boxes.values()) await shared.synchronize();
      if (revision === this.world.revision) return;
    }
    throw new Error("the boxes never stop writing");
  }

  #copy(shown: string): ReadableKeys {
    const { world } = this;
    const read = (key: string) => ({ key, value: JSON.stringify(world.get(key)), revision: world.revision });
    return {
      get: (key) => (key.startsWith(shown) && world.records.has(key) ? read(key) : undefined),
      scan: (prefix) => [...world.records.keys()].filter((key) => key.startsWith(prefix)).map(read),
      get revision() {
        return world.revision;
      },
    };
  }

  [Symbol.dispose](): void {
    rmSync(this.#root, { recursive: true });
  }
}

export function handOver({ world }: Site, from: BoxId, to: BoxId): void {
  const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, {
    at: world.now,
    box: from,
    order: 0,
  });
  handOverSettings(view, from, to);
  world.apply(view.writes);
}
