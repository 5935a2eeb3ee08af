// Switch for messages on this device while no page is open. Browsers offer that over a trusted connection only.
import { Switch } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

const canPush = (): boolean =>
  window.isSecureContext && "serviceWorker" in navigator && "PushManager" in window;

export function DeviceMessages() {
  return canPush() ? <PushSwitch /> : null;
}

function PushSwitch() {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["me", "push"], queryFn: () => ask("GET /api/v1/me/push") });
  const [endpoint, setEndpoint] = useState<string>();
  useEffect(() => {
    void subscriptionHere().then((found) => setEndpoint(found?.endpoint));
  }, []);
  const { mutate, error, isPending } = useAct(async (isOn: boolean) =>
    setEndpoint(await (isOn ? begin(data?.key ?? "") : end())),
  );
  return (
    <>
      <Switch
        label={say("portal.push")}
        checked={endpoint !== undefined && (data?.endpoints.includes(endpoint) ?? false)}
        disabled={!data || isPending}
        onChange={({ currentTarget }) => mutate(currentTarget.checked)}
      />
      <ProblemNotice error={error} />
    </>
  );
}

const subscriptionHere = async (): Promise<PushSubscription | null> =>
  (await navigator.serviceWorker.ready).pushManager.getSubscription();

async function begin(applicationServerKey: string): Promise<string> {
  const { pushManager } = await navigator.serviceWorker.ready;
  const made = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const { p256dh = "", auth = "" } = made.toJSON().keys ?? {};
  await ask("PUT /api/v1/me/push", { body: { endpoint: made.endpoint, key: p256dh, auth } });
  return made.endpoint;
}

async function end(): Promise<undefined> {
  const made = await subscriptionHere();
  if (!made) return;
  await ask("DELETE /api/v1/me/push", { query: { endpoint: made.endpoint } });
  await made.unsubscribe();
}
