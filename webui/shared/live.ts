// Refetches all queries when the box reports a change on the live socket, and after every reconnection.
import { type Query, type QueryClient, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { firstRevision } from "./api.ts";
import { refetchRoute } from "./queries.ts";

/** The portal's small window. The box learns from its socket that the user can answer at once. */
export const smallWindowPath = "/my/window";
export const smallWindowSize = { width: 380, height: 260 };

/** Throttle for refetches, because a busy box changes ten times a second. */
const throttleMs = 800;
const backoffMs = [500, 1_000, 2_000, 5_000] as const;

/** A query whose answer is too costly to fetch at every change says so with a test of its data, `meta.isCostly`. */
function isCostly({ meta, state }: Query): boolean {
  const test = meta?.["isCostly"];
  return typeof test === "function" && test(state.data) === true;
}

/** An answer with a list of more rows than this follows the changes of others only at intervals. */
const maxLiveRows = 600;
const longListRefetchMs = 20_000;

const hasLongList = ({ state }: Query): boolean =>
  Object.values(state.data ?? {}).some((field) => Array.isArray(field) && field.length > maxLiveRows);

const followsEachChange = (query: Query): boolean => !isCostly(query) && !hasLongList(query);

/**
 * Invalidating does not restart a query that still waits for its first answer, although that answer may be older
 * than the change. So such a query is fetched again once it has been answered.
 */
function refetchAfterFirstAnswers(client: QueryClient): void {
  for (const query of client.getQueryCache().findAll({ fetchStatus: "fetching" })) {
    if (query.state.data !== undefined) continue;
    const predicate = (each: Query): boolean => each === query && followsEachChange(each);
    void query.fetch().then(
      () => client.invalidateQueries({ predicate }, { cancelRefetch: false }),
      () => undefined, // the page shows the query's own error
    );
  }
}

/** Keeps the page's data up to date, and returns whether the box is reachable. */
export function useLiveUpdates(): boolean {
  const client = useQueryClient();
  const [isConnected, setConnected] = useState(true);
  useEffect(() => {
    // The latest state revision that the page is known to reflect.
    let knownRevision = firstRevision();
    let isFirstMessage = true;
    let failures = 0;
    let socket: WebSocket | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let throttleTimer: ReturnType<typeof setTimeout> | undefined;
    let longListTimer: ReturnType<typeof setTimeout> | undefined;
    let hasPendingChange = false;
    /** Refetches all queries: immediately for the first change of a burst, then once more for the rest. */
    const refetchAll = (): void => {
      hasPendingChange = throttleTimer !== undefined;
      if (hasPendingChange) return;
      void client.invalidateQueries({ predicate: followsEachChange });
      refetchAfterFirstAnswers(client);
      longListTimer ??= setTimeout(() => {
        longListTimer = undefined;
        void client.invalidateQueries({ predicate: (query) => !isCostly(query) && hasLongList(query) });
      }, longListRefetchMs);
      throttleTimer = setTimeout(() => {
        throttleTimer = undefined;
        if (hasPendingChange) refetchAll();
      }, throttleMs);
    };
    const connect = (): void => {
      isFirstMessage = true;
      const path = location.pathname === smallWindowPath ? "/api/v1/live?window" : "/api/v1/live";
      socket = new WebSocket(`${location.protocol.replace("http", "ws")}//${location.host}${path}`);
      socket.onmessage = ({ data }) => {
        const { revision } = JSON.parse(String(data)) as { revision: number };
        // Always refetch after a reconnect. The box might have restarted, and can then have different data
        // under the same state revision number.
        const isReconnect = failures > 0;
        failures = 0;
        setConnected(true);
        // The socket's first message only reports the box's current state revision, so refetch only if that
        // differs from the revision that the page shows. Every later message reports a change.
        if (isReconnect || !isFirstMessage || knownRevision !== revision) refetchAll();
        isFirstMessage = false;
        knownRevision = revision;
      };
      socket.onclose = () => {
        failures += 1;
        if (failures > 1) setConnected(false);
        timer = setTimeout(connect, backoffMs[Math.min(failures, backoffMs.length) - 1]);
        // After the second failed connection, refetch the session, to tell whether the user was signed out
        // elsewhere or the box is just restarting.
        if (failures === 2) void refetchRoute(client, "GET /api/v1/session");
      };
    };
    connect();
    return () => {
      clearTimeout(timer);
      clearTimeout(throttleTimer);
      clearTimeout(longListTimer);
      if (socket) socket.onclose = null;
      socket?.close();
    };
  }, [client]);
  return isConnected;
}
