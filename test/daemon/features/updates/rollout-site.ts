// Boxes that take part in a rollout, in one process: real decisions and files, and no network.

import type { KeyObject } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import type { TestContext } from "node:test";
import type { PeerCall, PeerHandler } from "#cluster/peers/peer-server.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import type { BoxId } from "#domain/ids.ts";
import { checkRollout } from "#features/diagnosis/findings/updates.ts";
import type { DiagnosisContext } from "#features/diagnosis/service.ts";
import { type MemberParts, RolloutMember } from "#features/updates/rollout-member.ts";
import { openRollouts, type Rollouts } from "#features/updates/rollouts.ts";
import { SharedFiles } from "#features/updates/shared-files.ts";
import { openUpdates } from "#features/updates/updates.ts";
import { checkOtherVoters, serveSteadiness, type UpdatePeers } from "#features/updates/voter-check.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import { box as founder, World } from "#test/daemon/state/world.ts";
import { FakeAppliance, firstRelease } from "#test/fakes/appliance.ts";
import { partial } from "#test/fakes/partial.ts";

interface BoxOptions extends Partial<Pick<BoxRecord, "role">> {
  readonly isPackage?: true;
  readonly architecture?: string;
  readonly trusts?: KeyObject;
}

interface RolloutBox extends MemberParts {
  readonly appliance: FakeAppliance;
  readonly member: RolloutMember;
  readonly rollouts: Rollouts;
}

export const by = { kind: "operator", name: "cli" } as const;

export class RolloutSite {
  readonly world = new World();
  readonly off = new Set<string>();
  isNight = false;
  readonly #boxes = new Map<string, RolloutBox>();
  readonly #routes = new Map<string, PeerHandler>();

  /** A box is a voter and an appliance, unless its options say otherwise. One must be called a. */
  static async create(t: TestContext, boxes: Readonly<Record<string, BoxOptions>>): Promise<RolloutSite> {
    const folder = await mkdtemp(join(tmpdir(), "quoin-rollout-"));
    t.after(() => rm(folder, { recursive: true }));
    const site = new RolloutSite();
    site.world.must({ name: "init-box", by, box: founder, boxName: "", incarnation: "i", currency: "EUR" });
    site.world.records.delete(keys.box(founder));
    for (const [name, options] of Object.entries(boxes))
      await site.#add(name as BoxId, join(folder, name), options);
    return site;
  }

  at(name: string): RolloutBox {
    return this.#boxes.get(name) as RolloutBox;
  }

  upload(name: string, bundle: Buffer): ReturnType<Rollouts["take"]> {
    const { rollouts, accounting } = this.at(name);
    return rollouts.take(Readable.from([bundle]), { by, accounting });
  }

  steer(state: "running" | "stopped" | "canceled"): Promise<object> {
    return this.at("a").accounting.execute({ name: "steer-rollout", by, state });
  }

  /** Lets the running boxes step until nothing changes, and names those that install. */
  async settle(): Promise<string[]> {
    const running = [...this.#boxes.values()].filter(({ box }) => !this.off.has(box));
    for (let revision = -1; revision !== this.world.revision;) {
      revision = this.world.revision;
      await Promise.all(running.map(({ member }) => member.step()));
    }
    const installs = await Promise.all(running.map(({ updates }) => updates.isInstalling()));
    return running.filter((_, i) => installs[i]).map(({ box }) => box);
  }

  async finish(name: string, result: "installed" | "went-back" = "installed"): Promise<string[]> {
    await this.at(name).appliance.beginTrial();
    await this.at(name).appliance.endTrial(result);
    return this.settle();
  }

  listFindings(): string[] {
    const { accounting, rollouts } = this.at("a");
    const context = partial<DiagnosisContext>({
      accounting: partial(accounting),
      rollouts,
      cluster: partial<DiagnosisContext["cluster"]>({ contact: () => partial({ cutOffSince: undefined }) }),
    });
    return [...checkRollout(context, "en")].map(({ level, code, subject, facts }) =>
      `${level} ${subject ?? code} ${code === "update-halted" ? facts.name : code === "update-left-out" ? facts.names : ""}`.trim(),
    );
  }

  async #add(box: BoxId, folder: string, options: BoxOptions): Promise<void> {
    const { role = "voter", architecture = "x64" } = options;
    const { world } = this;
    world.apply(new Map([[keys.box(box), { id: box, name: box, role, level: ownFeatureLevel }]]));
    const appliance = await FakeAppliance.create(folder, options.trusts);
    const peers = this.#connect(box);
    const updates = openUpdates({
      ...appliance,
      directory: options.isPackage ? undefined : appliance.directory,
      architecture,
      trialMinutes: () => 3,
      checkVoters: () => checkOtherVoters(peers, box, [...world.scan("/q/box/")]),
    });
    serveSteadiness(peers, async () => !(await updates.isInstalling()));
    const parts: MemberParts = {
      box,
      version: firstRelease.version,
      architecture,
      updates,
      files: new SharedFiles(join(folder, "rollout"), peers, updates.check),
      accounting: {
        query: (query) => answerQuery(query, world.reader),
        execute: async (command) => {
          world.from = box;
          return world.execute(command);
        },
      },
      isSilent: (other) => this.off.has(other),
      isNight: () => this.isNight,
      signal: new AbortController().signal,
      clock: { now: () => world.now, monotonic: () => world.now },
      log: { info: () => undefined, warn: () => undefined },
    };
    this.#boxes.set(box, {
      ...parts,
      appliance,
      member: new RolloutMember(parts),
      rollouts: openRollouts(parts),
    });
  }

  #connect(box: BoxId): UpdatePeers {
    return {
      serve: (path, handler) => void this.#routes.set(`${box} ${path}`, handler),
      call: async (node, path, { query } = {}) => {
        if (this.off.has(node)) throw new Error("no answer");
        const call = partial<PeerCall>({
          query: new URLSearchParams(query),
          signal: new AbortController().signal,
        });
        const handler = this.#routes.get(`${node} ${path}`);
        const { status = 200, body } = (await handler?.(call)) ?? { status: 404, body: { code: "no-route" } };
        if (status >= 400) throw Object.assign(new Error("rejected"), body);
        return { headers: {}, body: body as AsyncIterable<Buffer>, json: async <T>() => body as T };
      },
    };
  }
}
