import { useEffect, useId, useRef } from "react";
import { useNotebook } from "../notebook/context.ts";
import { offerFile } from "../offer-file.ts";
import type { Json } from "../saved-work/work.ts";
import { receiptFile } from "./receipt-file.ts";

const texts = {
  name: "Your name (optional)",
  why: "A class may ask for it. The receipt also contains the title of the course and today’s date. The page sends nothing: you hand in the file yourself.",
  download: "Download",
} as const;

type Props = { readonly exercise: string; readonly receipt: Json };

/** Asks for the reader's name, and downloads the receipt of a solved exercise. */
export function ReceiptForm({ exercise, receipt }: Props) {
  const {
    lesson: { slug, course },
    savedWork,
  } = useNotebook().session;
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    field.current?.focus();
    void savedWork.studentName().then((name) => {
      if (field.current?.value === "") field.current.value = name; // the reader may already be typing
    });
  }, [savedWork]);
  const download = () => {
    const student = field.current!.value.trim();
    savedWork.rememberStudentName(student);
    const text = receiptFile(receipt, { student, course }, new Date());
    offerFile(`receipt-${slug.replace("/", "-")}-${exercise}.json`, text, "application/json");
  };
  return (
    <form
      className="lc-panel lc-receipt"
      onSubmit={(event) => {
        event.preventDefault();
        download();
      }}
    >
      <p className="lc-choices">
        <label htmlFor={id}>{texts.name}</label>
        <input
          ref={field}
          id={id}
          type="text"
          autoComplete="name"
          maxLength={200}
          aria-describedby={`${id}why`}
        />
        <button type="submit" className="lc-button lc-button-main">
          {texts.download}
        </button>
      </p>
      <p className="lc-remark" id={`${id}why`}>
        {texts.why}
      </p>
    </form>
  );
}
