// Form that uploads a certificate: its files as they were issued, and the passphrase of the key.

import { Text } from "@mantine/core";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, PasswordField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { SuccessAlert } from "#shared/layout/states.tsx";
import { FileField } from "../parts/inputs/file-inputs.tsx";
import { useComputerCheck } from "./stopped-computers.tsx";

/** Largest total file size that fits in one request once it is encoded as base64. */
const maxBytes = 44_000;

export function CertificateUploadForm() {
  const { say } = useWords();
  const form = useFields({ files: [] as File[], passphrase: "" });
  const { files, passphrase } = form.values;
  const isTooLarge = files.reduce((sum, { size }) => sum + size, 0) > maxBytes;
  const readBody = async () => ({ files: await Promise.all(files.map(readAsBase64)), passphrase });
  const check = useComputerCheck(files, async () => ({ source: "uploaded", ...(await readBody()) }));
  const upload = useAction(
    async () => callApi("PUT /api/v1/certificate", { body: await readBody() }),
    form.reset,
  );
  return (
    <Form
      action={upload}
      isReady={files.length > 0 && !isTooLarge && !check.isChecking}
      onSubmit={() => check.submit(upload.mutate)}
    >
      <Text>{say("admin.certificate.bring.what")}</Text>
      <FileField
        multiple
        label={say("admin.certificate.bring.files")}
        placeholder={say("admin.certificate.bring.choose")}
        accept=".pem,.crt,.cer,.der,.key,.pfx,.p12,.p7b,.txt"
        aria-required
        {...form.getInputProps("files")}
        error={isTooLarge ? say("admin.certificate.bring.large") : undefined}
      />
      <PasswordField
        label={say("admin.certificate.bring.passphrase")}
        {...form.bind("passphrase")}
        autoComplete="off"
      />
      {check.notice}
      {upload.isSuccess && files.length === 0 && (
        <SuccessAlert>{say("admin.certificate.bring.done")}</SuccessAlert>
      )}
      <FormFoot
        label={say(check.isWarning ? "admin.certificate.cups.anyway" : "admin.certificate.bring.act")}
      />
    </Form>
  );
}

const readAsBase64 = (file: File): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ""));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
