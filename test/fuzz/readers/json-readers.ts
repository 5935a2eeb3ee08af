// The readers of providers' JSON, with their samples and costly shapes.
import { createHmac, generateKeyPairSync, sign } from "node:crypto";
import { createNextcloudStorage } from "#features/jobs/clouds/nextcloud.ts";
import { type PaymentProvider, ProviderRefused } from "#features/payments/provider-interface.ts";
import { payzen } from "#features/payments/providers/payzen.ts";
import { stripe } from "#features/payments/providers/stripe.ts";
import { createOidcProtocol } from "#features/sign-in/providers/oidc.ts";
import type { SignInRequest } from "#features/sign-in/providers/protocol.ts";
import { systemClock } from "#runtime/clock.ts";
import { inSlices } from "#runtime/event-loop.ts";
import type { HttpClient } from "#runtime/outgoing/http-client.ts";
import { openBundle, parseUnverifiedHeader } from "#update-format/bundle.ts";
import { numbered, type Reader, repeated, type Shape } from "./shapes.ts";

const mebibyte = 1024 * 1024;

/** Costly shapes of JSON, as the value between `open` and `close`. */
const jsonShapes = (open: string, close: string): Record<string, Shape> => ({
  "nested arrays": (size) => open + "[".repeat(size / 2) + "]".repeat(size / 2) + close,
  "nested objects": (size) => `${open}${'{"a":'.repeat(size / 8)}1${"}".repeat(size / 8)}${close}`,
  "nested groups": repeated(
    `${open}[`,
    `${"[".repeat(30)}"${"x".repeat(300)}"${"]".repeat(30)},`,
    `1]${close}`,
  ),
  "empty objects": repeated(`${open}[`, "{},", `1]${close}`),
  keys: numbered(`${open}{`, (n) => `"key${n}":1,`, `"a":1}${close}`),
  "a long number": repeated(open, "9", close),
  "a long text": repeated(`${open}"`, " ", `a"${close}`),
  escapes: repeated(`${open}"`, '\\"\\u00e9', `"${close}`),
});

const hmac = (text: string): string => createHmac("sha256", "secret").update(text).digest("hex");
const credentials = { endpoint: "secret", password: "secret" };

/** Gives a text to a provider as the answer about a payment, and as a signed notification. */
function paymentReader(
  provider: PaymentProvider,
  notify: (text: string) => { body: string; signature: string },
): Reader["prepare"] {
  return (text) => {
    const tools = { http: async () => ({ status: 200, text }), now: () => 0 };
    const notification = { query: "", ...notify(text.slice(0, 64 * 1024)) };
    const payment = { id: "p", reference: "r" } as Parameters<PaymentProvider["fetchStatus"]>[2];
    return async () => {
      provider.parseNotification(tools, credentials, notification);
      await provider.fetchStatus(tools, credentials, payment).catch((error: unknown) => {
        if (!(error instanceof ProviderRefused)) throw error;
      });
    };
  };
}

const session =
  '"id":"cs_1","object":"checkout.session","client_reference_id":"p","livemode":false,"currency":"eur","amount_total":500,"status":"complete"';
const transaction =
  '{"uuid":"u","amount":500,"currency":"EUR","operationType":"DEBIT","status":"PAID","detailedStatus":"AUTHORISED","orderDetails":{"orderId":"p","mode":"TEST"}}';

const issuer = "https://provider.example";
const discovery = `{"issuer":"${issuer}","authorization_endpoint":"${issuer}/in","token_endpoint":"${issuer}/token","userinfo_endpoint":"${issuer}/user","jwks_uri":"${issuer}/keys","more":`;
const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const keySet = `{"keys":[${JSON.stringify(publicKey.export({ format: "jwk" }))}],"more":`;
const seconds = Math.floor(systemClock.now() / 1000);
const claims = `{"iss":"${issuer}","aud":"box","sub":"a","nonce":"n","iat":${seconds},"exp":${seconds + 86_400},"groups":`;
const signIn = {
  provider: { name: "provider", kind: "oidc", address: issuer, client: "box" },
  own: { answer: "https://box.example/answer" },
  state: "s",
  derive: () => "n",
} as unknown as SignInRequest;

function tokensWith(payload: string): string {
  const signed = ['{"alg":"RS256"}', payload]
    .map((part) => Buffer.from(part).toString("base64url"))
    .join(".");
  const token = `${signed}.${sign("sha256", Buffer.from(signed), privateKey).toString("base64url")}`;
  return `{"access_token":"a","token_type":"bearer","id_token":"${token}"}`;
}

const usualAnswers: Readonly<Record<string, string>> = {
  "/.well-known/openid-configuration": `${discovery}1}`,
  "/keys": `${keySet}1}`,
  "/token": tokensWith(`${claims}[]}`),
  "/user": '{"sub":"a"}',
};

/** Signs in with OpenID Connect at a provider that gives the usual answers, except at one path. */
export function signInWith(path: string, answer: string): Promise<unknown> {
  const send: HttpClient["send"] = async (address) => {
    const { pathname } = new URL(address);
    const text = pathname === path ? answer : (usualAnswers[pathname] ?? "");
    return { status: 200, headers: { "content-type": "application/json" }, text };
  };
  return createOidcProtocol({ send } as HttpClient).check(signIn, { query: "code=c&state=s", form: {} });
}

export const idTokenWithGroups = (groups: string): string => tokensWith(`${claims}${groups}}`);

/** The library refuses with errors of many kinds. Only running out of stack counts as a failure. */
function oidcReader(path: string, open: string, pack = (text: string): string => text): Reader {
  return {
    size: (3 * mebibyte) / 4,
    samples: [`${open}["a b",{"c":-1.5e3,"d":null}]}`],
    shapes: jsonShapes(open, "}"),
    prepare: (text) => {
      const answer = pack(text);
      return () =>
        signInWith(path, answer).catch((error: Error) => {
          if (error instanceof RangeError || error.cause instanceof RangeError) throw error;
        });
    },
  };
}

export const jsonReaders: Record<string, Reader> = {
  "JSON of Stripe": {
    size: mebibyte,
    samples: [
      `{${session},"payment_status":"paid"}`,
      `{"type":"checkout.session.completed","data":{"object":{${session},"payment_status":"paid"}}}`,
    ],
    shapes: jsonShapes(`{${session},"payment_status":`, "}"),
    prepare: paymentReader(stripe, (body) => ({ body, signature: `t=0,v1=${hmac(`0.${body}`)}` })),
  },
  "JSON of PayZen": {
    size: mebibyte,
    samples: [
      `{"status":"SUCCESS","answer":{"transactions":[${transaction}]}}`,
      `{"orderStatus":"PAID","orderDetails":{"orderId":"p","mode":"TEST"},"transactions":[${transaction}]}`,
    ],
    shapes: {
      ...jsonShapes('{"status":"SUCCESS","answer":{"_type":', "}}"),
      transactions: repeated(
        '{"status":"SUCCESS","answer":{"transactions":[',
        `${transaction},`,
        `${transaction}]}}`,
      ),
    },
    prepare: paymentReader(payzen, (text) => ({
      body: String(new URLSearchParams({ "kr-answer": text, "kr-hash": hmac(text) })),
      signature: "",
    })),
  },
  "OpenID Connect: discovery": oidcReader("/.well-known/openid-configuration", discovery),
  "OpenID Connect: keys": oidcReader("/keys", keySet),
  "OpenID Connect: ID tokens": oidcReader("/token", claims, tokensWith),
  "OpenID Connect: user info": oidcReader("/user", '{"sub":"a","email":"a@b.example","email_verified":'),
  "JSON of clouds": {
    size: 60 * 1024,
    samples: [
      '{"poll":{"token":"t","endpoint":"https://cloud.example/poll"},"login":"https://cloud.example/in"}',
    ],
    shapes: jsonShapes('{"poll":{"token":"t","endpoint":"https://cloud.example/poll"},"login":', "}"),
    prepare: (text) => () =>
      createNextcloudStorage(async () => ({
        status: 200,
        headers: {},
        body: inSlices(Buffer.from(text)),
        close: () => undefined,
      })).begin("https://cloud.example"),
  },
  "headers of updates": {
    size: 4_000,
    samples: ['quoin update 1\n{"version":"1.0","built":1,"edition":"a","bytes":1,"sha256":"00"}\nAAAA\n'],
    shapes: jsonShapes('quoin update 1\n{"built":1,"version":', "}\nAAAA\n"),
    prepare: (text) => () => [
      parseUnverifiedHeader(Buffer.from(text)),
      openBundle(Buffer.from(text), [publicKey]),
    ],
  },
};
