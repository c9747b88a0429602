import { expect, test } from "vitest";
import { excerptOf } from "./excerpt.ts";
import { createSearch } from "./search-entries.ts";

test.each([
  ["zh", "每个任期最多一个领导者。", "任期", "任期"],
  ["zh", "每个任期最多一个领导者。", "领导者是什么", "领导者"],
  ["zh", "避免死锁。", "锁", "锁"],
  ["zh", "使用Raft算法", "ｒａｆｔ", "Raft"],
  ["ja", "各ノードはリーダーを選ぶ。", "リーダー", "リーダー"],
  ["ko", "노드는 리더를 선출한다.", "리더", "리더"],
  ["th", "ระบบเลือกผู้นำใหม่", "ผู้นำ", "ผู้นำ"],
  ["hi", "एक नेता चुना जाता है", "नेता", "नेता"],
  ["de", "Die Anführerwahl beginnt.", "Wahl ", "Anführerwahl"],
  ["de", "Das Maß zählt.", "MASS", "Maß"],
  ["pt-BR", "A eleição começa.", "eleicao", "eleição"],
  ["tr", "İLETİ kaybolur.", "ileti", "İLETİ"],
  ["ru", "Узел становится лидером.", "лидер ", "лидером"],
  ["ar", "يتم الاختيار بِالْإِجْمَاعِ دائما", "اجماع", "بِالْإِجْمَاعِ"],
  ["he", "בוחרים את המנהיג", "מנהיג", "המנהיג"],
])("in %s, %s is found by %s", (language, text, question, marked) => {
  const entries = [text, "任务过期。 Other words."].map(
    (each, i) => ({ kind: "lesson", url: `/${i}`, title: "", within: "", texts: [each], language }) as const,
  );
  const found = createSearch(entries)(question);
  expect(found.map(({ entry }) => entry.url)).toEqual(["/0"]);
  const pieces = excerptOf(found[0]!);
  expect(pieces.map((piece) => piece.text).join("")).toBe(text);
  expect(pieces.map((piece) => (piece.isMatch ? piece.text : "")).join("")).toBe(marked);
});
