// Link to the printable sheets of a batch. They show the vouchers' codes, so the box may ask for a proof first.
import { Button, type ButtonProps } from "@mantine/core";
import { useAction } from "../../shared/actions.ts";
import { apiUrl } from "../../shared/api.ts";
import { downloadBlob, fetchFile } from "../../shared/download.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

export function SheetsLink({ batch, ...look }: { readonly batch: string } & ButtonProps) {
  const { say } = useWords();
  const url = apiUrl("GET /api/v1/vouchers/{batch}/sheets", { batch });
  const { mutate, error, isPending } = useAction(() => fetchFile(url), {
    onSuccess: ({ name, content }) => downloadBlob(name, content),
    refetch: false,
  });
  return (
    <>
      <Button
        {...look}
        component="a"
        href={url}
        loading={isPending}
        onClick={(event) => {
          event.preventDefault();
          mutate();
        }}
      >
        {say("voucher.sheets")}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}
