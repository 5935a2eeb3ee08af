// Describes and tests the services for directories, sign-in, guests, vouchers and online payment.

import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { money } from "#domain/money/money.ts";
import { isContractOffered } from "#domain/money/payment.ts";
import type { Source } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { describeSourceProblem, trySavedSource } from "#features/directories/index.ts";
import { boxOrigin } from "#features/network/index.ts";
import { runContractTrial } from "#features/payments/index.ts";
import { describeAdvice, tryProvider } from "#features/sign-in/index.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { formatCount, formatMoney } from "#words/format.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { formatRecent } from "#words/recent.ts";
import { say } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { fail, joinTitles, pass, type ServiceEntry, type TestOutcome } from "./service-entry.ts";

/** Tries the records one after the other, and names the first that fails. */
async function tryEach<T extends { readonly name: string; readonly title?: string }>(
  records: readonly T[],
  findProblem: (record: T) => Promise<TestOutcome["describe"] | undefined>,
  passed: TestOutcome["describe"],
): Promise<TestOutcome> {
  for (const record of records) {
    const describe = await findProblem(record);
    if (describe)
      return fail((language) => {
        const name = joinTitles([record]);
        const problem = describe(language);
        return problem.startsWith(`${name} `) ? problem : say(language, "service.test.of", { name, problem });
      });
  }
  return pass(passed);
}

const isReadOverNetwork = ({ kind, paused }: Source): boolean =>
  !paused && (kind === "directory" || kind === "cloud");

export const directory: ServiceEntry<DiagnosisContext> = {
  findings: ["source-*"],
  isOn: ({ accounting }) => accounting.query({ name: "sources" }).length > 0,
  listFacts({ accounting, clock, zone }, language) {
    const sources = accounting.query({ name: "sources" });
    const readAt = Math.max(
      ...sources.map(({ name }) => accounting.query({ name: "run", source: name })?.endedAt ?? 0),
    );
    return [
      ["service.fact.source", joinTitles(sources)],
      [
        "service.fact.read",
        readAt > 0 ? formatRecent(language, readAt, clock.now(), zone) : say(language, "service.not-yet"),
      ],
      [
        "service.fact.paused",
        joinTitles(sources.filter(({ paused }) => paused)) || say(language, "service.none"),
      ],
    ];
  },
  planTest(context) {
    const sources = context.accounting.query({ name: "sources" }).filter(isReadOverNetwork);
    if (sources.length === 0) return undefined;
    return {
      setup: sources,
      run: () =>
        tryEach(
          sources,
          async (source) => {
            const found = await trySavedSource(context, source);
            return found && ((language) => describeSourceProblem(language, found.problem, found.detail));
          },
          (language) => say(language, "service.test.directory"),
        ),
    };
  },
};

const listOffered = ({ accounting }: DiagnosisContext): IdentityProvider[] =>
  accounting.query({ name: "providers" }).filter(({ offered }) => offered);

export const signIn: ServiceEntry<DiagnosisContext> = {
  findings: ["service-*"],
  isOn: () => true,
  listFacts: (context, language) => [
    ["service.fact.by", joinTitles([{ name: say(language, "service.password") }, ...listOffered(context)])],
    [
      "service.fact.two-steps",
      say(language, context.config.people.secondFactor ? "service.for-roles" : "service.optional"),
    ],
    [
      "service.fact.registration",
      say(language, context.config.registration.open ? "service.by-oneself" : "service.at-desk"),
    ],
  ],
  planTest(context) {
    const providers = listOffered(context);
    if (providers.length === 0) return undefined;
    return {
      setup: providers.map(({ name, address, client, secret }) => [name, address, client, secret]),
      run: () =>
        tryEach(
          providers,
          async (provider) => {
            const advice = await tryProvider(context, provider, boxOrigin(context, "site"));
            return advice && ((language) => describeAdvice(language, advice));
          },
          (language) => say(language, "service.test.sign-in"),
        ),
    };
  },
};

export const payment: ServiceEntry<DiagnosisContext> = {
  findings: ["payments-*"],
  isOn: ({ accounting }) => accounting.query({ name: "payment-contracts" }).length > 0,
  listFacts({ accounting, currency }, language) {
    const contracts = accounting.query({ name: "payment-contracts" });
    const offered = contracts.filter(isContractOffered);
    const amounts = offered.flatMap((contract) => contract.amounts).toSorted((a, b) => a - b);
    const ends = new Set([...amounts.slice(0, 1), ...amounts.slice(-1)]);
    const range = [...ends].map((amount) => formatMoney(language, amount, currency)).join(" – ");
    return [
      ["service.fact.contract", joinTitles(contracts)],
      ["service.fact.amounts", range || say(language, "service.not-offered")],
      ["service.fact.to-check", formatCount(language, accounting.query({ name: "payment-findings" }).length)],
    ];
  },
  planTest(context) {
    const contracts = context.accounting.query({ name: "payment-contracts" });
    return {
      setup: contracts,
      run: () =>
        tryEach(
          contracts,
          async ({ name: contract }) => {
            const trial = await runContractTrial(context, { contract, language: context.config.language });
            if (isRefusal(trial)) return (language) => refusalSentence(language, trial, context.currency);
            return trial.checks.every(({ result }) => result !== "failed")
              ? undefined
              : (language) => say(language, "service.test.payment.failed");
          },
          (language) => say(language, "service.test.payment"),
        ),
    };
  },
};

export const vouchers: ServiceEntry<DiagnosisContext> = {
  isOn: ({ accounting }) => accounting.query({ name: "has-voucher-batches" }),
  async listFacts({ accounting, currency }, language) {
    const batches = await finishInTurns(accounting.query({ name: "voucher-batches" }));
    const sum = (field: "used" | "open"): number => sumBy(batches, (each) => each[field]);
    return [
      ["service.fact.batches", formatCount(language, batches.length)],
      ["service.fact.redeemed", formatCount(language, sum("used"))],
      ["service.fact.unredeemed", formatMoney(language, money(sum("open")), currency)],
    ];
  },
  planTest: () => undefined,
};

export const guests: ServiceEntry<DiagnosisContext> = {
  isOn: ({ config }) => config.visits.open,
  listFacts: ({ config: { visits } }, language) => [
    ["service.fact.queue", visits.queue || say(language, "service.default-queue")],
    ["service.fact.group", visits.group || say(language, "service.none")],
    ["service.fact.payer", say(language, visits.offered ? "service.their-group" : "service.themselves")],
  ],
  planTest: ({ config: { visits }, accounting }) => ({
    setup: visits,
    async run() {
      const queue = accounting
        .query({ name: "queues" })
        .find(({ name }) => name === (visits.queue || accounting.query({ name: "default-queue" })?.name));
      return queue && queue.printers.length > 0
        ? pass((language) => say(language, "service.test.guests", { queue: queue.name }))
        : fail((language) => say(language, "service.test.guests.failed"));
    },
  }),
};
