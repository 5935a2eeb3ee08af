// The `device` commands: add, change, try and remove the payment devices of terminals.
import {
  amount,
  type Context,
  choice,
  command,
  noun,
  parseAmount,
  text,
  texts,
  usageError,
} from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { paymentKinds } from "#domain/printers/device-kinds.ts";
import type { PaymentKind } from "../routes/payment-options.ts";
import { deviceIdOf } from "./readers.ts";

const kind = choice(paymentKinds);
const address = text("payment-device.address");
const price = amount("payment-device.price");
const withoutNone = (typed: readonly string[]): string[] => typed.filter((each) => each !== "none");

export const deviceCommands = noun("device", [
  command("list", {
    route: "GET /api/v1/terminals",
    show: ({ list, say }, { terminals }) =>
      list(
        terminals.flatMap(({ name: terminal, devices }) =>
          devices.filter(({ payment }) => payment).map((device) => ({ ...device, terminal })),
        ),
        "cli.device.none",
        [
          ["thing.terminal", "terminal"],
          ["payment-device.kind", "kind"],
          ["", ({ state, sentence }) => sentence ?? say(`device.${state}`)],
        ],
      ),
  }),
  command("add <terminal> <kind>", {
    options: { kind, port: text("cli.option.device-port"), address, price },
    async run(context, { terminal, kind, port, address, price }) {
      const place = kind === "dispenser" && port === undefined ? {} : await findPort(context, kind, port);
      const body = {
        kind,
        ...place,
        ...defined({ address, options: price === undefined ? undefined : { price } }),
      };
      const value = await context.client.call("POST /api/v1/terminals/{terminal}/devices", {
        params: { terminal },
        body,
      });
      return { value, lines: context.say("cli.device.added") };
    },
  }),
  command("set <terminal> <kind>", {
    options: {
      kind,
      refuse: texts("cli.option.device-refuse").parse((typed) => withoutNone(typed).map(parseAmount)),
      coins: texts("payment-device.coins").parse((typed) => withoutNone(typed).map(parseAmount)),
      hoppers: texts("cli.option.device-hoppers").parse((typed) => withoutNone(typed).map(parseHopper)),
      address,
      price,
    },
    async run(context, { terminal, kind, refuse, coins, hoppers, address, price }) {
      const value = await context.client.call("PATCH /api/v1/terminals/{terminal}/devices/{device}", {
        params: await findDevice(context, terminal, kind),
        body: { ...defined({ address }), options: defined({ refused: refuse, coins, hoppers, price }) },
      });
      return { value, lines: context.say("cli.device.changed") };
    },
  }),
  command("try <terminal>", {
    async run({ client, say, io }, { terminal }) {
      io.stderr.write(`${say("payment-device.trial.insert")}\n`);
      const value = await client.call("POST /api/v1/terminals/{terminal}/coin-trial", {
        params: { terminal },
      });
      return { value, lines: value.sentence, code: value.inserted > 0 ? 0 : 1 };
    },
  }),
  command("remove <terminal> <kind>", {
    options: { kind },
    async run(context, { terminal, kind }) {
      const params = await findDevice(context, terminal, kind);
      const value = await context.client.call("DELETE /api/v1/terminals/{terminal}/devices/{device}", {
        params,
      });
      return { value, lines: context.say("cli.device.removed") };
    },
  }),
]);

/** Reads `3` or `3=0.50`. */
function parseHopper(typed: string): { address: number; coin?: number } {
  const [address, coin] = typed.split(/=(.*)/);
  return { address: Number(address), ...(coin === undefined ? {} : { coin: parseAmount(coin) }) };
}

/** Finds the unused port with this id, or without an id the only one that may fit. */
async function findPort({ client }: Context, kind: PaymentKind, id: string | undefined) {
  const { devices } = await client.call("GET /api/v1/discovery/devices");
  const fitting = devices.filter(({ could = [] }) => could.some((each) => each.kind === kind));
  if (fitting.length === 0) throw usageError("payment-device.port.none");
  const [found, another] = fitting.filter((each) => id === undefined || deviceIdOf(each) === id);
  if (!found || another)
    throw usageError("cli.device.which-port", { ids: fitting.map(deviceIdOf).join(", ") });
  const { vendorId, productId, serialNumber, port } = found;
  return { vendorId, productId, ...defined({ serialNumber, port }) };
}

async function findDevice({ client }: Context, terminal: string, kind: PaymentKind) {
  const { terminals } = await client.call("GET /api/v1/terminals");
  const found = terminals.find(({ name }) => name === terminal)?.devices.find((each) => each.kind === kind);
  if (!found) throw usageError("cli.device.missing", { terminal });
  return { terminal, device: found.name.slice(terminal.length + 1) };
}
