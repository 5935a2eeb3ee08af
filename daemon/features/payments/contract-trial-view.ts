// Tests a payment contract against its provider, and translates the results into the caller's language.

import { defined } from "#domain/defined.ts";
import { resultsOfTrialNotes, trialResults } from "#domain/money/contract-trial.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { type Language, say } from "#words/index.ts";
import type { TrialRequest } from "./contract-trial.ts";
import { findPaymentProvider } from "./registry.ts";
import type { ContractTrialView } from "./routes/contracts.ts";
import type { PaymentsContext } from "./service.ts";

export async function runContractTrial(
  context: PaymentsContext,
  request: TrialRequest & { readonly language: Language },
): Promise<ContractTrialView | Refusal> {
  const contract = context.accounting.query({ name: "payment-contract", contract: request.contract });
  const currencies = findPaymentProvider(contract?.provider ?? "")?.currencies;
  if (currencies && !currencies.includes(context.currency))
    return badInput("currency", "options", { options: currencies.join(", ") });
  const outcome = await context.payments.act("test", {
    ...request,
    ...defined({ notified: boxOrigin(context, "outside") }),
  });
  if (isRefusal(outcome)) return outcome;
  const { known, notes } = outcome;
  const checks = trialResults.flatMap((result) =>
    notes
      .filter(({ name }) => resultsOfTrialNotes[name] === result)
      .map(({ name, detail = "" }) => ({
        name,
        result,
        text: say(request.language, `contracts.trial.${name}`, { detail }),
      })),
  );
  return { known, checks };
}
