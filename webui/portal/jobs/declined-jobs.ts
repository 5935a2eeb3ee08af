// Remembers in this tab the jobs about which the person wants no further question.
import { useSessionStorage } from "@mantine/hooks";
import { useSession } from "#shared/sign-in/session.tsx";

export function useDeclinedJobs(): readonly [readonly string[], (...ids: string[]) => void] {
  const key = `quoin-declined ${useSession().login}`;
  const [declined, save] = useSessionStorage<string[]>({
    key,
    defaultValue: [],
    getInitialValueInEffect: false,
  });
  return [declined, (...ids) => save([...declined, ...ids])];
}
