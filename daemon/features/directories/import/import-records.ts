// Keeps what the last imports changed, in one file for each of them, so that they can be undone.
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "../../../domain/defined.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Quota } from "../../../domain/quota.ts";
import type { UnitKind } from "../../../domain/unit.ts";
import type { PrintCode, User } from "../../../domain/user.ts";
import { isPersonField, type PersonFieldName } from "../../../domain/person-fields.ts";
import { replaceFile } from "../../../runtime/files.ts";
import type { GivenCredit } from "./opening-credit.ts";
import { importFields } from "./columns.ts";

/** Steps of one import, written before the first of them, so that it can be undone wherever it broke off. */
export interface ImportRecord {
  readonly added: readonly UserId[];
  readonly changed: readonly ProfileChange[];
  readonly cards: readonly { readonly user: UserId; readonly index: string }[];
  /** Absent in imports recorded by older versions. `before`: absent where they had none. */
  readonly codes?: readonly CodeChange[];
  /** People who were here, and had no PIN. Absent in imports recorded by older versions. */
  readonly pins?: readonly UserId[];
  /** Absent in imports recorded by older versions. */
  readonly credits?: readonly GivenCredit[];
  /** Departments or activities of an import of shared accounts. */
  readonly units?: readonly UnitStep[];
  /** A new school year came with it. */
  readonly year?: YearRecord;
  /** Absent: it broke off, or is under way. */
  readonly ended?: true;
}

export interface YearRecord {
  readonly leaveAt: number;
  /** `endsAt`: end that they had before. */
  readonly leavers: readonly { readonly user: UserId; readonly endsAt?: number }[];
  readonly grants: readonly (GivenCredit & { readonly next: string })[];
  readonly quota?: { readonly before?: Quota; readonly after: Quota };
}

export interface ProfileChange {
  readonly user: UserId;
  readonly before: ProfilePart;
  readonly after: ProfilePart;
}

export interface CodeChange {
  readonly user: UserId;
  readonly before?: PrintCode;
  readonly after: PrintCode;
}

/** One department or activity that an import made or gave a budget. */
export interface UnitStep {
  readonly kind: UnitKind;
  readonly name: string;
  readonly isNew: boolean;
  /** Absent: its budget stays as it was. `before`: absent where it had none. */
  readonly quota?: { readonly before?: Quota; readonly after: Quota };
}

/** One of the last imports, newest first. */
export interface PastImport {
  readonly id: string;
  /** ms since 1970. */
  readonly at: number;
  readonly added: number;
  readonly changed: number;
  /** Departments or activities. Absent: a list of people. */
  readonly units?: number;
  /** Broke off before its end. */
  readonly partial: boolean;
}

const otherKeys = ["name", "limited", "logins", "release"] as const;
type ProfileKey = PersonFieldName | (typeof otherKeys)[number];
export type ProfilePart = Partial<Pick<User, ProfileKey>>;

/** The columns that change a user's record. */
export const profileKeys = importFields.filter(
  (field): field is ProfileKey => isPersonField(field) || otherKeys.some((key) => key === field),
);

/** Number of imports that can be undone: they name users, so they are kept no longer than a mistake takes to be noticed. */
const keptImports = 5;

/** The files of the last imports, and which imports are under way. */
export class ImportRecords {
  readonly #directory: string;
  readonly #underWay = new Set<string>();

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Writes the record before `act`, and that it ended after it. Nothing undoes it in between. */
  async during<T>(id: string, record: ImportRecord, act: () => Promise<T>): Promise<T> {
    await this.#write(id, record);
    this.#underWay.add(id);
    try {
      const done = await act();
      await this.#write(id, { ...record, ended: true });
      return done;
    } finally {
      this.#underWay.delete(id);
    }
  }

  /** undefined: there is none, or it is under way. */
  async read(id: string): Promise<ImportRecord | undefined> {
    if (this.#underWay.has(id)) return undefined;
    try {
      return JSON.parse(await readFile(this.#file(id), "utf8")) as ImportRecord;
    } catch {
      return undefined;
    }
  }

  /** Writes more about an import that has ended. */
  async extend(id: string, more: Partial<ImportRecord>): Promise<void> {
    const record = await this.read(id);
    if (record) await this.#write(id, { ...record, ...more });
  }

  delete = (id: string): Promise<void> => rm(this.#file(id), { force: true });

  /** Imports that can be undone, newest first. */
  async past(): Promise<readonly PastImport[]> {
    const ids = (await this.#files()).map((name) => name.slice(0, -".json".length));
    const records = await Promise.all(
      ids.toReversed().map(async (id) => ({ id, record: await this.read(id) })),
    );
    return records.flatMap(({ id, record }) => {
      if (!record) return [];
      const changed = new Set(
        [...record.changed, ...record.cards, ...(record.codes ?? [])]
          .map(({ user }) => user)
          .concat(record.pins ?? []),
      );
      const counts = {
        added: record.added.length,
        changed: changed.size,
        ...defined({ units: record.units?.length }),
      };
      return [
        {
          id,
          at: Number.parseInt(id.replace("-", "").slice(0, 12), 16),
          ...counts,
          partial: record.ended !== true,
        },
      ];
    });
  }

  #file = (id: string): string => join(this.#directory, `${id}.json`);

  async #write(id: string, record: ImportRecord): Promise<void> {
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    await replaceFile(this.#file(id), JSON.stringify(record));
    for (const name of (await this.#files()).slice(0, -keptImports))
      for (const each of [name, name.replace(/json$/, "pins")])
        await rm(join(this.#directory, each), { force: true });
  }

  /** Their names begin with the time. */
  async #files(): Promise<readonly string[]> {
    const names = await readdir(this.#directory).catch(() => []);
    return names.filter((name) => name.endsWith(".json")).toSorted();
  }
}
