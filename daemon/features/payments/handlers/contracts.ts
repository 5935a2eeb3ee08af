// Contracts with payment providers.
import { removeContract, saveContract } from "../contracts.ts";
import { contractView, providerView } from "../views.ts";
import type { contractRoutes } from "../routes/contracts.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { paymentProviders } from "../registry.ts";
import { runContractTrial } from "../contract-trial-view.ts";
import type { Handlers } from "../../../http/handler.ts";
import { publicOrigin } from "../../network/index.ts";
import type { PaymentsContext } from "../service.ts";

export const contractHandlers: Handlers<typeof contractRoutes, PaymentsContext> = {
  "GET /api/v1/payment-contracts": async (deps, { language }) => {
    const origin = publicOrigin(deps);
    return {
      contracts: deps.accounting
        .query({ name: "payment-contracts" })
        .map((contract) => contractView(deps, contract, origin)),
      providers: Object.entries(paymentProviders).map(([name, provider]) =>
        providerView(deps, name, provider, language),
      ),
    };
  },

  "PUT /api/v1/payment-contracts/{contract}": async (deps, { params, body, by }) => {
    const contract = await saveContract(deps, params.contract, body, by);
    return isRefusal(contract) ? contract : contractView(deps, contract, publicOrigin(deps));
  },

  "DELETE /api/v1/payment-contracts/{contract}": (deps, { params, by }) =>
    removeContract(deps, params.contract, by),

  "POST /api/v1/payment-contracts/{contract}/trial": (deps, { params: { contract }, browser, language }) =>
    runContractTrial(deps, { contract, language, ...defined({ origin: browser.origin }) }),
};
