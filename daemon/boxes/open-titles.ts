// Titles of documents in the shared state: sealed in the store, in each copy of it and in each backup; open to all that decides or shows them.
import type { TitleSeal } from "../runtime/title-seal.ts";
import { keys, type Meta } from "../state/keys.ts";
import { levelOf, sealedFrom } from "../state/levels.ts";
import type { Decide, Engine } from "./engine.ts";

/** Records that hold titles of documents. Others have titles, too, such as printers. */
const withTitles = /^\/(?:q\/(?:job|message|order)\/|q\/mail-orders$|k\/(?:row|receipt)\/)/;

/** Texts for the disk. */
export interface TitleTexts {
  seal(json: string): string;
  open(json: string): string;
}

/** Seals and opens the titles in records; it seals only from the feature level on at which every box can open them. */
export const titleTexts = ({ replica }: Pick<Engine, "replica">, titles: TitleSeal): TitleTexts => ({
  seal: (json) =>
    levelOf(JSON.parse(replica.get(keys.meta)?.value ?? "{}") as Partial<Meta>) < sealedFrom
      ? json
      : titles.sealIn(json),
  open: (json) => titles.openIn(json),
});

/** The engine whose store holds sealed titles, and whose readers and decisions see open ones. Its `store` reads what is there. */
export function withOpenTitles(engine: Engine, { seal, open }: TitleTexts): Engine {
  const { replica, store } = engine;
  const opened = <T extends { readonly value: string | undefined }>(key: string, found: T): T =>
    found.value !== undefined && withTitles.test(key) ? { ...found, value: open(found.value) } : found;
  const sealed = (key: string, value: string | undefined): string | undefined =>
    value !== undefined && withTitles.test(key) ? seal(value) : value;
  const deciding =
    (decide: Decide): Decide =>
    (command, read, stamp) => {
      const readOpen: typeof read = (key) => {
        const found = read(key);
        return found && opened(key, found);
      };
      const decision = decide(command, readOpen, stamp);
      return {
        ...decision,
        writes: new Map(Array.from(decision.writes, ([key, value]) => [key, sealed(key, value)])),
      };
    };
  return {
    ...engine,
    replica: {
      get: (key) => {
        const found = replica.get(key);
        return found && opened(key, found);
      },
      *scan(prefix, options) {
        for (const item of replica.scan(prefix, options)) yield opened(item.key, item);
      },
      get revision() {
        return replica.revision;
      },
      follow: (tell) =>
        replica.follow(({ revision, changes }) =>
          tell({ revision, changes: changes.map((change) => opened(change.key, change)) }),
        ),
      close: () => replica.close(),
    },
    ...(store
      ? {
          store: {
            commit: (transaction) =>
              store.commit({
                ...transaction,
                writes: transaction.writes.map(({ key, value }) => ({ key, value: sealed(key, value) })),
              }),
            range: (prefix, options) => store.range(prefix, options),
            status: () => store.status(),
          },
        }
      : {}),
    start: (parts) => engine.start({ ...parts, decide: deciding(parts.decide) }),
  };
}
