// Users and their credentials.
import { z } from "zod";
import { roles as roleNames } from "../../../domain/user.ts";
import { personFieldNames } from "../../../domain/person-fields.ts";
import { peopleColumns } from "../../../state/people-index.ts";
import { listQuery, pageView } from "../../../http/schemas/lists.ts";
import { creditParts } from "../../credit/routes.ts";
import { defineRoutes } from "../../../http/route.ts";
import {
  amount,
  byUnit,
  cardNumber,
  cardView,
  digits,
  done,
  login,
  moneyOut,
  queueName,
  text,
  time,
  typedLogin,
  version,
  yes,
} from "../../../http/schemas/shapes.ts";
import { fieldInputs, fieldViews } from "./person-fields.ts";

const release = z.enum(["default", "manual", "automatic"]);
const roles = z.array(z.enum(roleNames));
const unitNames = z.array(text).max(50);
/** Sites and departments within which the roles hold; none: everywhere. */
const scope = z.strictObject({ sites: unitNames.exactOptional(), departments: unitNames.exactOptional() });

/** Never contains a card number, a code or a hash: only whether there is one. */
export const userView = z
  .object({
    id: z.string(),
    login: z.string(),
    name: z.string(),
    limited: z.boolean(),
    ...fieldViews(personFieldNames),
    groups: z.array(z.string()),
    release,
    /** Choices for printers' screens: titles show their first letter only, and sessions end later. */
    titlesHidden: z.boolean(),
    moreTime: z.boolean(),
    roles,
    scope: scope.exactOptional(),
    /** Further logins that lead to this person. */
    logins: z.array(z.string()).exactOptional(),
    guest: z.literal(true).exactOptional(),
    /** End of the account. */
    endsAt: time.exactOptional(),
    /** Left at this time: nothing of theirs opens anything. */
    leavingSince: time.exactOptional(),
    /** Directories and lists that know this person, and the fields that each gives. */
    sources: z
      .array(z.object({ name: z.string(), title: z.string(), fields: z.array(z.string()) }))
      .exactOptional(),
    cards: z.int(),
    code: z.boolean(),
    pin: z.boolean(),
    password: z.boolean(),
    secondFactor: z.literal(true).exactOptional(),
    closed: z.boolean(),
    version,
    balance: moneyOut,
    reserved: moneyOut,
    spendable: moneyOut,
    ...creditParts,
    /** Debt that is allowed. */
    overdraft: moneyOut,
  })
  .meta({ id: "User" });
export type UserView = z.output<typeof userView>;

const { email, department, groups, ...otherFields } = fieldInputs(personFieldNames);
/** ms since 1970; 0: no end. */
const endsAt = time.min(0).exactOptional();

const params = z.object({ login: typedLogin });

export const userRoutes = defineRoutes({
  "POST /api/v1/users": {
    summary: { en: "Add a person", fr: "Ajouter une personne" },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      login,
      name: text.exactOptional(),
      limited: z.boolean().default(true),
      department: text.exactOptional(),
      groups,
      email,
      ...otherFields,
      endsAt,
    }),
    answer: userView,
  },
  "GET /api/v1/users": {
    summary: {
      en: "People, a page at a time; closed: those who left and whose money is still here",
      fr: "Les personnes, page par page ; closed : celles qui sont parties et dont l'argent est encore ici",
    },
    subject: "people",
    who: "operator",
    permission: "people.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({
      ...listQuery(peopleColumns, "login"),
      closed: yes.default(false),
      /** Only guests. */
      guests: yes.default(false),
      /** Only the people of this unit; one of the four at a time. */
      ...byUnit,
    }),
    answer: z.object({ users: z.array(userView), ...pageView }),
  },
  "GET /api/v1/users/{login}": {
    summary: { en: "One person", fr: "Une personne" },
    subject: "people",
    who: "operator",
    permission: "people.see",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: userView,
  },
  "PATCH /api/v1/users/{login}": {
    summary: { en: "Change a person", fr: "Modifier une personne" },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      name: text.exactOptional(),
      email,
      limited: z.boolean().exactOptional(),
      department,
      groups,
      release: release.exactOptional(),
      titlesHidden: z.boolean().exactOptional(),
      moreTime: z.boolean().exactOptional(),
      /** Further logins that lead to this person, all of them. */
      logins: z.array(login).max(10).exactOptional(),
      ...otherFields,
      endsAt,
      /** Roles; an empty list takes every right away. */
      roles: roles.max(roleNames.length).exactOptional(),
      scope: scope.exactOptional(),
      /** Debt that a limited person may have. */
      overdraft: amount.exactOptional(),
      version: version.exactOptional(),
    }),
    answer: userView,
  },
  "DELETE /api/v1/users/{login}": {
    summary: {
      en: "Close a person: cards off, waiting jobs deleted, money kept and listed",
      fr: "Fermer le compte d'une personne : cartes retirées, impressions en attente supprimées, argent gardé et listé",
    },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    query: z.strictObject({ reason: text.exactOptional() }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/cards": {
    summary: { en: "Give a card", fr: "Donner une carte" },
    subject: "people",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    /** `endsAt`: of a card that is lent, ms since 1970. */
    body: z.strictObject({ number: cardNumber, endsAt: time.min(0).exactOptional() }),
    answer: userView,
  },
  "GET /api/v1/users/{login}/cards": {
    summary: {
      en: "Cards of a person, by their last characters",
      fr: "Les cartes d'une personne, par leurs derniers caractères",
    },
    subject: "people",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: z.object({ cards: z.array(cardView) }),
  },
  "DELETE /api/v1/users/{login}/cards/{card}": {
    summary: { en: "Take one of these cards away", fr: "Retirer l'une de ces cartes" },
    subject: "people",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: params.extend({ card: z.string().max(200) }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/cards/remove": {
    summary: { en: "Take a card away", fr: "Retirer une carte" },
    subject: "people",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ number: cardNumber }),
    answer: userView,
  },
  "PUT /api/v1/users/{login}/code": {
    summary: {
      en: "Set the code typed instead of a card",
      fr: "Choisir le code qui se tape à la place d'une carte",
    },
    subject: "people",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ code: digits }),
    answer: userView,
  },
  "PUT /api/v1/users/{login}/pin": {
    summary: {
      en: "Set the PIN asked after a card or code",
      fr: "Choisir le PIN demandé après une carte ou un code",
    },
    subject: "people",
    who: "operator",
    permission: "cards.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ pin: digits }),
    answer: userView,
  },
  "PUT /api/v1/users/{login}/password": {
    summary: { en: "Set the password", fr: "Choisir le mot de passe" },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ password: z.string().min(8).max(256) }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/queue-tokens": {
    summary: {
      en: "Make a personal address of a queue: whoever prints to it is this person",
      fr: "Faire une adresse personnelle d'une file : qui y imprime est cette personne",
    },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({ queue: queueName }),
    answer: z.object({ uri: z.string(), token: z.string() }),
  },
  "DELETE /api/v1/queue-tokens/{token}": {
    summary: { en: "End a personal address", fr: "Mettre fin à une adresse personnelle" },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ token: z.string().min(8).max(128) }),
    answer: done,
  },
});
