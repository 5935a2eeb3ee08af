// Link to the certificate instructions for users whose browser showed a warning. It appears only if the box's
// certificate is self-issued.
import { Anchor, Center } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { callApi } from "./api.ts";
import { useWords } from "./words.tsx";

export function TrustLink() {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["trust"], queryFn: () => callApi("GET /api/v1/trust") });
  // Reserve the link's height, so that the layout does not shift when the response arrives.
  return (
    <Center mih={24}>
      {data?.source === "own" && data.https !== undefined && (
        <Anchor href="/trust" size="sm" ta="center">
          {say("sign-in.trust")}
        </Anchor>
      )}
    </Center>
  );
}
