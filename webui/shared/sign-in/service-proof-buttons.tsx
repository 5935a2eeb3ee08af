// Buttons of the re-authentication dialog for users who sign in through a sign-in service.
import { Button, Stack } from "@mantine/core";
import { useEffect } from "react";
import { useApiAction } from "../actions.ts";
import { useWords } from "../languages/words.tsx";
import { ProblemNotice } from "../layout/states.tsx";
import { useApi } from "../queries.ts";
import { awaitServiceProof } from "./service-proof.ts";

export function ServiceProofButtons({ proven }: { readonly proven: () => void }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/session/services");
  const { mutate, error } = useApiAction(
    "POST /api/v1/session/proof/entry",
    (proof: string) => ({ body: { proof } }),
    { onSuccess: proven, refetch: false },
  );
  useEffect(() => awaitServiceProof(mutate), [mutate]);
  if (!data?.services.length) return null;
  return (
    <Stack mt="md">
      {data.services.map(({ name, title }) => (
        <Button
          key={name}
          variant="default"
          onClick={() => window.open(`/sign-in/${name}?for=proof`, "quoin-proof", "width=520,height=720")}
        >
          {say("proof.service", { name: title })}
        </Button>
      ))}
      <ProblemNotice error={error} />
    </Stack>
  );
}
