// Link to the certificate instructions for users whose browser showed a warning. It appears only if the box's
// certificate is self-issued.
import { Anchor, Center } from "@mantine/core";
import { useWords } from "./languages/words.tsx";
import { useApi } from "./queries.ts";

export function TrustLink() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/trust");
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
