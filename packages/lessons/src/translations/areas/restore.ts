import { restoreMessages } from "@lightcone/base";
import { shipped } from "../shipped.ts";

export const restore = shipped(restoreMessages, {
  isForBrowser: true,
  de: {
    importTitle: "Import",
    additions: "Neu: {items}.",
    name: "der Name „{student}“",
    edits: { one: "{count} Änderung", other: "{count} Änderungen" },
    answers: { one: "{count} Antwort", other: "{count} Antworten" },
    progress: { one: "{count} gelöste Aufgabe", other: "{count} gelöste Aufgaben" },
    games: { one: "{count} Spielergebnis", other: "{count} Spielergebnisse" },
    readings: { one: "dein Lesestand in {count} Lektion", other: "dein Lesestand in {count} Lektionen" },
    onlyVersions: "Die Datei enthält nur andere Fassungen deiner Arbeit.",
    nothingNew: "Die Datei enthält nichts Neues.",
    disputes: {
      one: "{count} Eintrag weicht von deiner gespeicherten Arbeit in diesem Browser ab. Code, den du nicht wählst, bleibt in seiner Zelle unter „Andere Fassungen“ erhalten.",
      other:
        "{count} Einträge weichen von deiner gespeicherten Arbeit in diesem Browser ab. Code, den du nicht wählst, bleibt in seiner Zelle unter „Andere Fassungen“ erhalten.",
    },
    notebook: "Eines deiner Notebooks",
    cell: "Zelle „{cell}“ in „{lesson}“",
    studentName: "Dein Name auf Belegen",
    answer: "Antwort auf „{id}“ in „{lesson}“",
    input: "Wert von „{input}“ in „{lesson}“",
    keepHere: "Fassung aus diesem Browser behalten",
    takeFile: "Fassung aus der Datei verwenden",
    fileDifference: "Die Datei im Vergleich zu diesem Browser:",
    importNow: "Importieren",
    cancel: "Abbrechen",
    imported: "Importiert.",
    importedUnsaved:
      "In diese Seite importiert, aber nicht gespeichert. Behalte die Datei: Auf anderen Seiten und nach dem Neuladen brauchst du sie wieder.",
    undoImport: "Import rückgängig machen",
    undone: "Der Import wurde rückgängig gemacht.",
    badFile: "Diese Datei lässt sich nicht importieren:",
    moreProblems: { one: "und {count} weiteres.", other: "und {count} weitere." },
    tooLarge:
      "Diese Datei überschreitet die Grenze von {megabytes} MB. Wähle einen Beleg oder eine Datei aus „Gespeicherte Arbeit exportieren“.",
    notRead:
      "Die Datei ließ sich nicht als Text in UTF-8 lesen. Wähle sie so, wie du sie heruntergeladen hast.",
    noTasks:
      "Für einen Beleg braucht die Seite die Aufgaben des Kurses, konnte sie aber nicht laden. Geh online und wähle die Datei erneut.",
    notJson:
      "Das ist keine JSON-Datei. Wähle einen Beleg oder eine Datei aus „Gespeicherte Arbeit exportieren“.",
    noWork:
      "Diese Datei enthält keine gespeicherte Arbeit. Wähle einen Beleg oder eine Datei aus „Gespeicherte Arbeit exportieren“.",
    fileVersion:
      "Diese Datei hat Version {found} des Formats, die Seite liest aber Version {version}. Lade die Seite neu, um sie zu aktualisieren, und versuche es noch einmal.",
    fileCourse: "Diese Datei gehört zu einem anderen Kurs, „{course}“. Importiere sie dort.",
    damaged:
      "Das Feld „{field}“ dieses Belegs fehlt oder ist beschädigt. Wähle die Datei so, wie du sie heruntergeladen hast.",
    receiptVersion:
      "Dieser Beleg hat Version {found}, die Seite liest aber die Versionen 1 bis {version}. Lade die Seite neu, um sie zu aktualisieren, und versuche es noch einmal.",
    otherStudent:
      "Dieser Beleg gehört {student}, im Browser ist aber die Arbeit von {own} gespeichert. Ein Import vermischt beides.",
    otherCourse: "Dieser Beleg stammt aus dem Kurs „{course}“, nicht aus „{own}“.",
    keepsCode:
      "Der Code von „{title}“ bleibt unverändert. Den Code aus dem Beleg findest du dort unter „Andere Fassungen“.",
    keepsAnswer:
      "Variante {number} von „{title}“ wurde in diesem Browser anders beantwortet. Diese Antwort bleibt.",
    unknownTasks:
      "{total} der Aufgaben gibt es in diesem Kurs nicht, deshalb werden die Antworten darauf ausgelassen: {tasks}",
    unknownTask: "Dieser Kurs hat keine Aufgabe „{task}“, deshalb wird die Antwort darauf ausgelassen.",
  },
  es: {
    importTitle: "Importación",
    additions: "Novedades: {items}.",
    name: "el nombre «{student}»",
    edits: { one: "{count} cambio", other: "{count} cambios" },
    answers: { one: "{count} respuesta", other: "{count} respuestas" },
    progress: { one: "{count} ejercicio resuelto", other: "{count} ejercicios resueltos" },
    games: { one: "{count} resultado de un juego", other: "{count} resultados de juegos" },
    readings: {
      one: "tu punto de lectura en {count} lección",
      other: "tu punto de lectura en {count} lecciones",
    },
    onlyVersions: "El archivo solo contiene otras versiones de tu trabajo.",
    nothingNew: "El archivo no contiene nada nuevo.",
    disputes: {
      one: "{count} elemento difiere del trabajo guardado en este navegador. El código que no elijas se conserva en «Otras versiones» de su celda.",
      other:
        "{count} elementos difieren del trabajo guardado en este navegador. El código que no elijas se conserva en «Otras versiones» de su celda.",
    },
    notebook: "Uno de tus cuadernos",
    cell: "Celda «{cell}» de «{lesson}»",
    studentName: "Tu nombre en los comprobantes",
    answer: "Respuesta a «{id}» de «{lesson}»",
    input: "Valor de «{input}» en «{lesson}»",
    keepHere: "Conservar la versión de este navegador",
    takeFile: "Usar la versión del archivo",
    fileDifference: "El archivo comparado con este navegador:",
    importNow: "Importar",
    cancel: "Cancelar",
    imported: "Importado.",
    importedUnsaved:
      "Importado en esta página, pero sin guardar. Conserva el archivo: lo necesitarás de nuevo en otras páginas y después de recargar.",
    undoImport: "Deshacer la importación",
    undone: "Se deshizo la importación.",
    badFile: "No se puede importar este archivo:",
    moreProblems: "y {count} más.",
    tooLarge:
      "Este archivo supera el límite de {megabytes} MB. Elige un comprobante o un archivo creado con «Exportar todo el trabajo guardado».",
    notRead: "No se pudo leer el archivo como texto en UTF-8. Elígelo tal como lo descargaste.",
    noTasks:
      "La página no pudo cargar los ejercicios del curso, necesarios para leer un comprobante. Conéctate y vuelve a elegir el archivo.",
    notJson:
      "Este archivo no es JSON. Elige un comprobante o un archivo creado con «Exportar todo el trabajo guardado».",
    noWork:
      "Este archivo no contiene trabajo guardado. Elige un comprobante o un archivo creado con «Exportar todo el trabajo guardado».",
    fileVersion:
      "Este archivo usa la versión {found} del formato, pero esta página lee la versión {version}. Recarga la página para actualizarla e inténtalo de nuevo.",
    fileCourse: "Este archivo contiene trabajo de otro curso, «{course}». Impórtalo en ese curso.",
    damaged:
      "El campo «{field}» de este comprobante falta o está dañado. Elige el archivo tal como lo descargaste.",
    receiptVersion:
      "Este comprobante tiene la versión {found}, pero esta página lee las versiones 1 a {version}. Recarga la página para actualizarla e inténtalo de nuevo.",
    otherStudent:
      "Este comprobante es de {student}, pero este navegador guarda el trabajo de {own}. Si lo importas, se mezclarán.",
    otherCourse: "Este comprobante es del curso «{course}», no de «{own}».",
    keepsCode: "«{title}» conserva su código. El del comprobante está allí, en «Otras versiones».",
    keepsAnswer: "La variante {number} de «{title}» tiene otra respuesta en este navegador, que se conserva.",
    unknownTasks: "{total} de las tareas no existen en este curso, así que se omiten sus respuestas: {tasks}",
    unknownTask: "En este curso no existe «{task}», así que se omite su respuesta.",
  },
});
