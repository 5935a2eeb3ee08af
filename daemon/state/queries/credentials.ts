// Queries about cards, print codes and personal queue tokens.
import type { UserId } from "../../domain/ids.ts";
import { type CardOf, codeDigits, isCardValid, type PrintCode, type User } from "../../domain/user.ts";
import { keys, type QueueToken } from "../keys.ts";
import type { StateReader } from "../reader.ts";
import { first, userAt, userInScope, usersInScope } from "./people-lookup.ts";
import type { QueryOf, QueryTable } from "./query-table.ts";

export interface CredentialQueries {
  "user-by-card": { input: { indexes: readonly string[] }; answer: User | undefined };
  "user-by-code": { input: { indexes: readonly string[] }; answer: User | undefined };
  "user-by-token": { input: { hash: string }; answer: User | undefined };
  /** A card, regardless of its holder, also after its end. */
  card: { input: { indexes: readonly string[] }; answer: CardOf | undefined };
  /** Cards of one user, in the order they were added. */
  cards: { input: { user: UserId }; answer: readonly CardOf[] };
  code: { input: { user: UserId }; answer: PrintCode | undefined };
  /** People whose code alone no longer signs in, because too many others came since. */
  "short-codes": { input: object; answer: readonly User[] };
  /** Oldest first. */
  "queue-tokens": { input: { user: UserId }; answer: readonly QueueToken[] };
}

export const credentialQueries: QueryTable<CredentialQueries> = {
  "user-by-card": { answer: userByCard, scope: { filter: userInScope } },
  "user-by-code": {
    answer: (state, query) =>
      first(query.indexes, (index) => userAt(state, state.get(keys.code(index))?.user)),
    scope: { filter: userInScope },
  },
  "user-by-token": {
    answer: (state, query) => userAt(state, state.get(keys.token(query.hash))?.user),
    scope: { filter: userInScope },
  },
  card: { answer: (state, query) => first(query.indexes, (id) => cardOf(state, id)), scope: "unscoped" },
  cards: { answer: (state, query) => cards(state, query.user), scope: "unscoped" },
  code: { answer: (state, query) => printCode(state, query.user), scope: "unscoped" },
  "short-codes": { answer: shortCodes, scope: { filter: usersInScope } },
  "queue-tokens": {
    answer: (state, query) =>
      [...state.scan("/q/token/")]
        .filter(({ user }) => user === query.user)
        .sort((a, b) => a.createdAt - b.createdAt),
    scope: "unscoped",
  },
};

type Query<N extends keyof CredentialQueries> = QueryOf<CredentialQueries, N>;

/** Finds the holder of the first of these cards that is still valid. */
function userByCard(state: StateReader, { indexes }: Query<"user-by-card">): User | undefined {
  return first(indexes, (index) => {
    const card = state.get(keys.card(index));
    return card && isCardValid(card, state.at) ? userAt(state, card.user) : undefined;
  });
}

/** Lists the cards of a user. */
function cards(state: StateReader, user: UserId): CardOf[] {
  return (state.get(keys.user(user))?.cards ?? []).map((id) => cardOf(state, id) ?? { id });
}

/** Finds a card by its index, without its holder. undefined: no user has it. */
function cardOf(state: StateReader, id: string): CardOf | undefined {
  const { user, ...known } = state.get(keys.card(id)) ?? {};
  return user === undefined ? undefined : { id, ...known };
}

/** Index and length of a user's print code. undefined: they have none. */
function printCode(state: StateReader, user: UserId): PrintCode | undefined {
  const index = state.get(keys.user(user))?.code;
  // Without its length it was given by an early version, which asked for four digits at least.
  return index === undefined ? undefined : { index, digits: state.get(keys.code(index))?.digits ?? 4 };
}

function withAccount(user: User | undefined): User | undefined {
  return user?.visit === undefined ? user : undefined;
}

function shortCodes(state: StateReader): User[] {
  const digits = codeDigits(state.get(keys.userCount) ?? 0);
  return [...state.scan("/q/code/")].flatMap((code) =>
    code.digits === undefined || code.digits >= digits ? [] : (withAccount(userAt(state, code.user)) ?? []),
  );
}
