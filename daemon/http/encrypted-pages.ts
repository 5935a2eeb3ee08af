// Sends browsers to the encrypted pages once the setting `listen.plainPages` is off.
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Core } from "#core.ts";
import {
  type ArrivedRequest,
  clientUsesTls,
  isLoopback,
  isReverseProxy,
  peerAddressOf,
} from "#runtime/network/client-address.ts";
import { readBearerToken } from "./caller-authentication.ts";
import { accessProblem } from "./error-responses.ts";
import { routePathOf, serverPaths } from "./network-admission.ts";
import { sendProblem } from "./server.ts";
import type { LanguageOfRequest, WebApp } from "./web-app.ts";

/**
 * What printing needs: the terminals' screens, which another address would unpair, and the public files from
 * which computers are set up.
 */
const printingPaths = /^\/((api\/v1\/)?kiosk(\/|$)|panel$|pages\/|trust\/quoin\.|add\/\{queue\}\/\{file\}$)/;

export function keepPagesEncrypted(
  app: FastifyInstance,
  core: Core,
  web: WebApp,
  languageFor: LanguageOfRequest,
): void {
  app.addHook("onRequest", async (request, reply) => {
    const origin = findRequiredOrigin(core, web, request);
    if (origin === undefined || mayStayPlain(web, request)) return;
    // A redirect would hide from a caller that it has just sent its password unencrypted.
    if (routePathOf(request).startsWith("/api/"))
      return sendProblem(reply, accessProblem(languageFor(request), "tls-required"));
    // Browsers would remember a permanent redirect beyond the certificate's end.
    return reply.redirect(origin + (request.url.startsWith("/") ? request.url : "/"), 307);
  });
}

/** Returns the encrypted origin that a browser has to use instead, or undefined if it may stay. */
export function findRequiredOrigin(
  { config }: Core,
  web: WebApp,
  request: ArrivedRequest,
): string | undefined {
  const proxies = config.network.reverseProxies;
  if (config.listen.plainPages || clientUsesTls(request, proxies)) return undefined;
  const peer = peerAddressOf(request.socket);
  // A proxy that does not tell its client's scheme would be redirected to itself for ever.
  if (isReverseProxy(peer, proxies) && !request.headers["x-forwarded-proto"]) return undefined;
  const asked = `http://${request.headers.host}`;
  if (URL.parse(asked)?.hostname === "localhost" && isLoopback(peer)) return undefined;
  const origin = web.findEncryptedOrigin(asked);
  // A proxy that is not named would loop too. Whoever forges its headers exposes only their own traffic.
  return origin === claimedOriginOf(request) ? undefined : origin;
}

const claimedOriginOf = ({ headers }: ArrivedRequest): string | undefined =>
  URL.parse(`${headers["x-forwarded-proto"] ?? "http"}://${headers["x-forwarded-host"] ?? headers.host}`)
    ?.origin;

function mayStayPlain({ routes }: WebApp, request: FastifyRequest): boolean {
  const path = routePathOf(request);
  if (serverPaths.test(path) || printingPaths.test(path)) return true;
  const audience = routes[`${request.method} ${path}`]?.who;
  if (audience === "anyone" && request.method === "GET") return true;
  const { authorization, cookie } = request.headers;
  const isProgram = readBearerToken(authorization) !== undefined && cookie === undefined;
  return isProgram && !path.startsWith("/api/v1/session");
}
