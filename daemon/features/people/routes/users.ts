// Users and their credentials.

import { z } from "zod";
import { obstacles } from "#domain/limits/print-terms.ts";
import { personFieldNames } from "#domain/people/person-fields.ts";
import { credentialKinds, roles as roleNames } from "#domain/people/user.ts";
import { creditParts } from "#features/credit/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { listQuery, pageView } from "#http/schemas/lists.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import {
  amount,
  cardNumber,
  cardView,
  digits,
  done,
  login,
  moneyOut,
  newPassword,
  optionalFlag,
  queryBoolean,
  queueName,
  text,
  time,
  typedLogin,
  unitFilter,
  version,
} from "#http/schemas/shapes.ts";
import { peopleColumns } from "#state/people/people-index.ts";
import type { Standing } from "#state/release/print-obstacles.ts";
import {
  fieldInputs,
  fieldViews,
  release,
  suspensionTerms,
  suspensionView,
  titlesHidden,
} from "./person-fields.ts";

const maxUnitsInScope = 50;

const roles = z.array(z.enum(roleNames));
const unitNames = z.array(text).max(maxUnitsInScope);
const scope = z
  .strictObject({ sites: unitNames.exactOptional(), departments: unitNames.exactOptional() })
  .describe(
    "The sites and departments to which a user's roles are limited. If there are none, the roles apply everywhere.",
  );

export const userView = z
  .object({
    id: z.string(),
    login: z.string(),
    name: z.string(),
    limited: z.boolean(),
    ...fieldViews(personFieldNames),
    groups: z.array(z.string()),
    release,
    titlesHidden,
    moreTime: z.boolean(),
    roles,
    scope: scope.exactOptional(),
    hasMoreRights: optionalFlag.describe(
      "For a single user: they have rights that the caller lacks, who therefore cannot change their account.",
    ),
    activityUnasked: optionalFlag.describe(
      "The user has several activities, but is not asked which one pays. `asksActivity` has them asked.",
    ),
    optionalActivities: z
      .array(z.string())
      .exactOptional()
      .describe("Those of the user's activities that count only when they are chosen."),
    logins: z.array(z.string()).exactOptional().describe("Alternative logins of this user."),
    guest: optionalFlag,
    endsAt: time.exactOptional().describe("When the account expires."),
    suspension: suspensionView,
    leavingSince: time
      .exactOptional()
      .describe("When the user left. Since then, none of their credentials work."),
    sources: z
      .array(z.object({ name: z.string(), title: z.string(), fields: z.array(z.string()) }))
      .exactOptional()
      .describe("The directories and lists that contain this user, and the fields that each supplies."),
    untrusted: z
      .array(z.enum(credentialKinds))
      .exactOptional()
      .describe(
        'The credentials that somebody with fewer rights has set. They suspend the user\'s roles, the right "Admin", delegations and the management of budgets, until they are set anew or confirmed.',
      ),
    roleNeedsPassword: optionalFlag.describe(
      "Set if the user has no password, and no sign-in service takes people with a role.",
    ),
    signInServices: z
      .array(z.string())
      .exactOptional()
      .describe("The sign-in services at which the user is bound to one account."),
    cards: z.int(),
    code: z.boolean(),
    pin: z.boolean(),
    password: z.boolean(),
    passwordSource: z
      .string()
      .exactOptional()
      .describe("The title of the directory or service that keeps their password."),
    patron: optionalFlag.describe("Set if they sign in with their library card's PIN."),
    slipEndsAt: time
      .exactOptional()
      .describe("Set while the password is that of an unused slip or link: when that ends, or has ended."),
    secondFactor: optionalFlag,
    inheritedGroups: z
      .array(z.string())
      .exactOptional()
      .describe("The groups that the person is in through their department or through other groups."),
    closed: z.boolean(),
    refusal: z.string().exactOptional(),
    version,
    balance: moneyOut,
    reserved: moneyOut,
    spendable: moneyOut,
    ...creditParts,
    overdraft: moneyOut.describe("How far the user's balance may go below zero."),
    standing: z
      .object({
        obstacle: z
          .enum(obstacles)
          .exactOptional()
          .describe("What keeps the user from printing one black page."),
        prepays: optionalFlag.describe("Set if only credit is missing, where people add it when they print."),
        isQuotaUsedUp: z.boolean(),
        pages: z
          .object({ left: z.int(), limit: z.int() })
          .exactOptional()
          .describe("The page or sheet quota of which the user has the least left."),
      } satisfies ShapeOf<Standing>)
      .exactOptional()
      .describe(
        "Whether the user can print now. The API includes it for a single user, and in a list if the client asks for `standing`. It is absent for closed users.",
      ),
  })
  .describe("A user. It never contains a card number, code or hash, only whether one is set.")
  .meta({ id: "User" });
export type UserView = z.output<typeof userView>;

const { email, department, groups, ...otherFields } = fieldInputs(personFieldNames);
const endsAt = time.min(0).exactOptional().describe("When the account expires; 0 for never.");

const matchedUser = z.object({
  id: z.string(),
  login: z.string(),
  name: z.string(),
  debt: moneyOut.exactOptional(),
  passwordSource: userView.shape.passwordSource,
});
export type MatchedUser = z.output<typeof matchedUser>;

const params = z.object({ login: typedLogin });

export const userRoutes = defineRoutes("people", {
  "POST /api/v1/users": {
    summary: { en: "Add a person", fr: "Ajouter une personne" },
    permission: "people.change",
    ...usualSafeguards,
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
      en: "The users, paginated. `left`: those who have left. `closed`: those of them who still have a balance",
      fr: "Les utilisateurs, par page. `left` : les personnes parties. `closed` : celles qui ont encore un solde",
    },
    permission: "people.see",
    query: z.strictObject({
      ...listQuery(peopleColumns, "login"),
      left: queryBoolean.default(false),
      closed: queryBoolean.default(false),
      guests: queryBoolean.default(false).describe("Only guests."),
      withoutGuests: queryBoolean.default(false),
      cannotPrint: queryBoolean
        .default(false)
        .describe(
          "Only people who cannot print one black page at any printer, for lack of a right, quota or money.",
        ),
      quotaUsedUp: queryBoolean
        .default(false)
        .describe("Only people with a quota, of their own or shared, that is used up."),
      withRole: queryBoolean.exactOptional().describe("Only people who hold a role."),
      activityUnasked: queryBoolean
        .exactOptional()
        .describe("Only people with several activities who are not asked which one pays."),
      standing: queryBoolean.exactOptional().describe("Adds each person's `standing`."),
      all: queryBoolean
        .exactOptional()
        .describe("Adds `all`: everybody who matches, on all pages, for an action on many people."),
      // Only the members of one site, group, department or activity. At most one of these may be given.
      ...unitFilter,
    }),
    answer: z.object({ users: z.array(userView), all: z.array(matchedUser).exactOptional(), ...pageView }),
  },
  "GET /api/v1/users/{login}": {
    summary: {
      en: "One person. `erasure`: say in `refusal` why they cannot be erased",
      fr: "Une personne. `erasure` : dire dans `refusal` ce qui empêche de l'effacer",
    },
    permission: "people.see",
    params,
    query: z.object({ erasure: queryBoolean.exactOptional() }),
    answer: userView,
  },
  "PATCH /api/v1/users/{login}": {
    summary: { en: "Change a person", fr: "Modifier une personne" },
    permission: "people.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    body: z.strictObject({
      login: login
        .exactOptional()
        .describe(
          "A new login, unless a directory or a list supplies the person. The former one joins `logins`.",
        ),
      name: text.exactOptional(),
      email,
      limited: z.boolean().exactOptional(),
      department,
      groups,
      release: release.exactOptional(),
      titlesHidden: titlesHidden.exactOptional(),
      moreTime: z.boolean().exactOptional(),
      logins: z
        .array(login)
        .max(100)
        .exactOptional()
        .describe(
          "Replaces the user's alternative logins, at most ten. The aliases that sources give stay, and do not count.",
        ),
      ...otherFields,
      endsAt,
      suspension: suspensionTerms
        .nullable()
        .exactOptional()
        .describe("Keeps the user from printing, copying and scanning. `null` lifts it."),
      roles: roles
        .max(roleNames.length)
        .exactOptional()
        .describe("Roles; an empty list takes every right away."),
      scope: scope.exactOptional(),
      overdraft: amount
        .exactOptional()
        .describe(
          "How far the balance may go below zero, for a user whose printing is limited by their credit.",
        ),
      version: version.exactOptional(),
    }),
    answer: userView,
  },
  "DELETE /api/v1/users/{login}": {
    summary: {
      en: "Close a user's account. Disables their cards, deletes their held jobs and keeps their balance",
      fr: "Fermer le compte d'une personne : cartes retirées, impressions en attente supprimées, argent gardé et listé",
    },
    permission: "people.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    query: z.strictObject({ reason: text.exactOptional() }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/join": {
    summary: {
      en: "Join an account to another one of the same person, which gets its money, cards, documents and history",
      fr: "Fusionner un compte avec un autre de la même personne, qui reçoit son argent, ses cartes, ses documents et son historique",
    },
    permission: "people.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    body: z.strictObject({ into: typedLogin.describe("The account that stays.") }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/cards": {
    summary: { en: "Assign a card to a user", fr: "Attribuer une carte à une personne" },
    permission: "cards.change",
    ...usualSafeguards,
    reauthentication: "always",
    params,
    body: z
      .strictObject({
        number: cardNumber,
        endsAt: time.min(0).exactOptional(),
        replace: z.boolean().exactOptional(),
        unlessTaken: z
          .boolean()
          .exactOptional()
          .describe("Ignored: a patron is never given a library card that already has its own account."),
      })
      .describe("`endsAt` is when a loaned card expires. With `replace`, the other cards stop working."),
    answer: userView,
  },
  "GET /api/v1/users/{login}/cards": {
    summary: {
      en: "Cards of a person, by their last characters",
      fr: "Les cartes d'une personne, par leurs derniers caractères",
    },
    permission: "cards.change",
    params,
    answer: z.object({ cards: z.array(cardView) }),
  },
  "DELETE /api/v1/users/{login}/cards/{card}": {
    summary: {
      en: "Remove a user's card by its id",
      fr: "Retirer la carte d'une personne par son identifiant",
    },
    permission: "cards.change",
    ...usualSafeguards,
    reauthentication: "always",
    params: params.extend({ card: z.string().max(200) }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/cards/remove": {
    summary: {
      en: "Remove a user's card by its number",
      fr: "Retirer la carte d'une personne par son numéro",
    },
    permission: "cards.change",
    ...usualSafeguards,
    reauthentication: "always",
    params,
    body: z.strictObject({ number: cardNumber }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/confirmation": {
    summary: {
      en: "Confirm a person's cards and personal addresses that somebody with fewer rights added",
      fr: "Confirmer les cartes et adresses personnelles qu'une personne moins habilitée a ajoutées",
    },
    permission: "cards.change",
    ...usualSafeguards,
    reauthentication: "always",
    params,
    answer: userView,
  },
  "PUT /api/v1/users/{login}/code": {
    summary: {
      en: "Set a user's sign-in code, typed instead of a card",
      fr: "Définir le code qu'une personne tape à la place d'une carte",
    },
    permission: "cards.change",
    ...usualSafeguards,
    reauthentication: "always",
    params,
    body: z.strictObject({ code: digits }),
    answer: userView,
  },
  "PUT /api/v1/users/{login}/pin": {
    summary: {
      en: "Set a user's PIN, asked for after a card or code",
      fr: "Définir le PIN d'une personne, demandé après sa carte ou son code",
    },
    permission: "cards.change",
    ...usualSafeguards,
    reauthentication: "always",
    params,
    body: z.strictObject({ pin: digits }),
    answer: userView,
  },
  "PUT /api/v1/users/{login}/password": {
    summary: { en: "Set a user's password", fr: "Définir le mot de passe d'une personne" },
    permission: "people.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({ password: newPassword }),
    answer: userView,
  },
  "POST /api/v1/users/{login}/queue-tokens": {
    summary: {
      en: "Create a personal queue URL. Jobs sent to it belong to this user",
      fr: "Créer une adresse de file personnelle. Les impressions qui y sont envoyées appartiennent à cette personne",
    },
    permission: "people.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({ queue: queueName }),
    answer: z.object({ uri: z.string(), token: z.string() }),
  },
  "DELETE /api/v1/queue-tokens/{token}": {
    summary: { en: "Revoke a personal queue URL", fr: "Révoquer une adresse de file personnelle" },
    permission: "people.change",
    ...usualSafeguards,
    params: z.object({ token: z.string().min(8).max(128) }),
    answer: done,
  },
});
