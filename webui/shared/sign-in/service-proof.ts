// Carries the result of a sign-in service's window back to the page that asked for re-authentication. The window is a
// separate one, so that the page keeps what the user has typed or chosen.

const channelName = "quoin-proof";

/** In the service's window: passes the result on and closes the window. Does nothing on any other page. */
export function relayServiceProof(): void {
  const [, result] = /^#proven=(.+)$/.exec(location.hash) ?? [];
  if (result === undefined) return;
  history.replaceState(null, "", location.pathname);
  new BroadcastChannel(channelName).postMessage(/&proof=([\w-]+)$/.exec(result)?.[1] ?? "refused");
  window.close();
}

/** Calls `receive` with the token that a service's window returns. Returns the function that stops. */
export function awaitServiceProof(receive: (proof: string) => void): () => void {
  const channel = new BroadcastChannel(channelName);
  channel.onmessage = ({ data }) => receive(String(data));
  return () => channel.close();
}
