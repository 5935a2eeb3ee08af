// Recipes for the routes of copiers, coin acceptors and card readers.
import { until } from "../../../e2e/box-process.ts";
import { Caller } from "../caller.ts";
import type { Campus } from "../campus.ts";
import type { Recipe, RecipeInput, Recipes } from "../recipe.ts";
import { busiest, cardOf, password, printerOf, terminalOf } from "../size.ts";
import { addCopier, copier, newCard, newName, onceFor } from "./props.ts";

/** The terminal with the coin acceptor. */
const coinTerminal = { terminal: terminalOf(1) };

/** Signs the busiest person in at a new touch screen of a terminal, and returns that screen. */
async function signInAt({ box, owner }: Campus, params: { terminal: string }): Promise<Caller> {
  const kiosk = new Caller(box, "browser");
  await kiosk.call("POST /kiosk", { body: await owner.call("POST /terminals/{terminal}/screens", { params }).then(({ token }) => ({ token })) });
  const press = (keys: string) => owner.call("POST /terminals/{terminal}/keys", { params, body: { keys } });
  await until("the idle screen", async () => (await press("*")).state === "idle" || undefined, 8_000);
  await kiosk.call("POST /kiosk/sign-in", { body: { login: busiest, secret: password } });
  return kiosk;
}

const coin = { amount: 10_000 };
const atCoinAcceptor = async (campus: Campus): Promise<RecipeInput & { caller: Caller }> => ({
  caller: await signInAt(campus, coinTerminal),
  params: coinTerminal,
  body: coin,
});

const addCopierAtTerminal = onceFor(async ({ owner }) => {
  const terminal = terminalOf(0);
  const body = { address: "simulated:hall", terminal, interface: "coin-box" };
  await owner.call("PUT /copiers/{copier}", { params: { copier: "hall" }, body });
  return { terminal };
});

const copy: Recipe = async (campus) => {
  const caller = await signInAt(campus, await addCopierAtTerminal(campus));
  const body = { function: "copy", pages: 1 };
  const isOpen = async () => (await caller.send("POST /kiosk/copies", { body })).status < 400 || undefined;
  await until("the copier to open", isOpen, 8_000);
  return { caller, body };
};

/** Uploads the counters of every person who has a code, each a page higher than in the last file. */
const counterFile: Recipe = async (campus) => {
  const { params } = await addCopier(campus);
  const { code } = await campus.person.call("GET /me/copier-code");
  return { params, document: `User,Copier Black & White\n${code},${campus.nextNumber()}\n` };
};

/** Shows a card again and again at the second terminal, until the measured request has its answer. */
const whileShowingCard =
  (chooseCard: (campus: Campus) => string): Recipe =>
  (campus) => {
    const body = { number: chooseCard(campus) };
    const meanwhile = () => campus.owner.call("POST /terminals/{terminal}/card", { params: coinTerminal, body });
    return { params: coinTerminal, meanwhile };
  };

async function addTerminal(campus: Campus): Promise<{ params: { terminal: string }; body: object }> {
  const params = { terminal: newName(campus) };
  await campus.owner.call("PUT /terminals/{terminal}", { params, body: { printers: [printerOf(0)] } });
  return { params, body: { driver: "simulated-reader" } };
}

export const deviceRecipes: Recipes = {
  "POST /terminals/{terminal}/coins": async (campus) => ({
    ...(await atCoinAcceptor(campus)),
    caller: campus.owner,
  }),
  "POST /kiosk/coins": atCoinAcceptor,
  "POST /kiosk/coins/return": async (campus) => {
    const { caller } = await atCoinAcceptor(campus);
    await caller.call("POST /kiosk/coins", { body: coin });
    return { caller };
  },
  "POST /copiers/proposal": () => ({ body: { address: copier.address } }),
  "POST /copiers/{copier}/codes": counterFile,
  "POST /kiosk/copies": copy,
  "POST /terminals/{terminal}/forms": whileShowingCard(() => cardOf(0)),
  "POST /terminals/{terminal}/card-readings": whileShowingCard(newCard),
  "POST /terminals/{terminal}/devices": addTerminal,
};
