// Fuzzes the reader and the conversation of the LDAP listener. The undamaged requests are written by ldapts.
import assert from "node:assert/strict";
import {
  BindRequest,
  DeleteRequest,
  ExtendedRequest,
  FilterParser,
  PagedResultsControl,
  SearchRequest,
} from "ldapts";
import { cardNotations } from "#domain/printers/copier-panel.ts";
import { listCardSpellings } from "#features/copiers/panel/card-numbers.ts";
import { LdapConversation, type PanelClient } from "#features/copiers/panel/ldap/conversation.ts";
import {
  decodeRequest,
  encodeResponse,
  measureMessage,
  oids,
} from "#features/copiers/panel/ldap/messages.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

const names = [
  "dc=quoin",
  "dc=quoin",
  "",
  "uid=ann,ou=people,dc=quoin",
  "cn=\\c3\\a9\\,,dc=quoin",
  "X\\ann",
  "cn=library,ou=copiers,dc=quoin",
] as const;
const terms = [
  "(uid=ann)",
  "(cardNumber=A11CE)",
  "(cardNumber=659918)",
  "(objectClass=*)",
  "(objectClass=person)",
  "(cn=a*)",
  "(uid>=a)",
  "(constructor=x)",
] as const;

function generateFilter(chance: Chance, depth: number): string {
  if (depth === 0) return chance.pick(terms);
  const operator = chance.pick(["&", "&", "|", "!"]);
  const others = Array.from({ length: operator === "!" ? 0 : chance.below(3) }, () => chance.pick(terms));
  return `(${operator}${generateFilter(chance, depth - 1)}${others.join("")})`;
}

export const encodeCopierBind = (password: string): Buffer =>
  new BindRequest({ messageId: 1, dn: "cn=library,ou=copiers,dc=quoin", password }).write();

function generateRequest(chance: Chance): Buffer {
  const messageId = 1 + chance.below(100_000);
  const dn = chance.pick(names);
  if (chance.once(4)) return new BindRequest({ messageId, dn, password: chance.pick(["", "wrong"]) }).write();
  if (chance.once(8))
    return new ExtendedRequest({ messageId, oid: chance.pick([oids.startTls, oids.whoAmI]) }).write();
  if (chance.once(20)) return new DeleteRequest({ messageId, dn }).write();
  return new SearchRequest({
    messageId,
    baseDN: dn,
    scope: chance.pick(["sub", "one", "base"]),
    filter: FilterParser.parseString(generateFilter(chance, chance.below(chance.once(20) ? 40 : 3))),
    attributes: chance.pick([[], ["uid", "+", "__proto__"]]),
    controls: chance.once(5) ? [new PagedResultsControl({ value: { size: 5 } })] : [],
  }).write();
}

export function generateLdapInput(seed: number, index: number): Uint8Array {
  const chance = new Chance(seed, index);
  return mutateBytes(generateRequest(chance), chance, 4);
}

const ann = { login: "ann", name: "Ann" };

/** Whatever the input: one look-up at most, none in the clear, and no person for a connection that has not bound. */
export async function fuzzLdapRequest(seed: number, index: number): Promise<boolean> {
  const bytes = generateLdapInput(seed, index);
  const length = measureMessage(bytes);
  const request = typeof length === "number" && decodeRequest(bytes.subarray(0, length));
  if (!request) return false;
  let lookUps = 0;
  const count = async <T>(answer: T): Promise<T> => {
    lookUps += 1;
    return answer;
  };
  const client: PanelClient = {
    bindCopier: (_name, secret) => count(secret === "the copier's secret"),
    signInByLogin: () => count("wrong-login"),
    signInByCard: (number, isWanted) => {
      const isAnns = cardNotations.flatMap((each) => listCardSpellings(number, each)).includes("A11CE");
      return count(isAnns && isWanted(ann) ? ann : "unknown-card");
    },
    findPerson: (login) => count(login === "ann" ? ann : undefined),
    report: (outcome) => outcome,
    isCurrent: () => true,
  };
  const conversation = new LdapConversation(client);
  const isEncrypted = index % 3 > 0;
  const bind = index % 3 === 2 && decodeRequest(encodeCopierBind("the copier's secret"));
  if (bind) await conversation.answer(bind, true);
  lookUps = 0;
  const response = await conversation.answer(request, isEncrypted);
  assert.ok(lookUps <= Number(isEncrypted), `${lookUps} look-ups`);
  assert.ok(bind || !response.entry?.name, "an entry without a bind");
  assert.equal(typeof measureMessage(encodeResponse(request, response)), "number");
  return true;
}
