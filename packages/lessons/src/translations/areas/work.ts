import { workMessages } from "@lightcone/base";
import { shipped } from "../shipped.ts";

export const work = shipped(workMessages, {
  isForBrowser: true,
  de: {
    yourWork: "Deine Arbeit",
    yourWorkLead:
      "Deine Änderungen werden nur in diesem Browser gespeichert. Exportiere sie, um eine Kopie zu behalten oder in einem anderen Browser weiterzumachen.",
    exportAll: "Gespeicherte Arbeit exportieren",
    importWork: "Gespeicherte Arbeit importieren",
    menu: "Mehr Aktionen für diese Seite",
    cutEdit: "Deine Änderung an der Zelle „{cell}“, die es auf dieser Seite nicht mehr gibt",
    staysHere: "Deine Arbeit bleibt in diesem Browser.",
    saved: "Gespeichert",
    notSaved: "Nicht gespeichert",
    running: "Die Zellen laufen …",
    ran: "Fertig. Die Ergebnisse stehen oben in den Zellen.",
    runAll: "Alle Zellen ausführen",
    openInNotebook: "Lektion in einem Notebook öffnen",
    downloadProject: "Lektion als Projekt herunterladen",
    embed: "Abbildung einbetten",
    unreadRefused:
      "Deine gespeicherte Arbeit lässt sich nicht lesen: Der Browser verweigert das Speichern, wie es manche Browser in privaten Fenstern tun. Du siehst den Code der Lektion, und deine Änderungen werden vielleicht nicht gespeichert.",
    unreadFull:
      "Deine gespeicherte Arbeit lässt sich nicht lesen: Der Browser hat keinen Platz mehr für diese Website. Du siehst den Code der Lektion, und deine Änderungen werden vielleicht nicht gespeichert.",
    unreadNotLoaded:
      "Deine gespeicherte Arbeit lässt sich noch nicht lesen, weil ein Download fehlgeschlagen ist. Prüfe deine Verbindung. Die Seite versucht es beim nächsten Klick erneut.",
    unreadOlderTab:
      "Deine gespeicherte Arbeit lässt sich nicht lesen: In einem anderen Tab ist eine ältere Version dieser Seite offen; lade ihn neu. Du siehst den Code der Lektion, und deine Änderungen werden vielleicht nicht gespeichert.",
    unsavedRefused:
      "Deine Änderungen werden nicht gespeichert: Der Browser verweigert das Speichern, wie es manche Browser in privaten Fenstern tun. Sie gehen verloren, wenn du diese Seite schließt. Exportiere sie, um sie zu behalten.",
    unsavedFull:
      "Deine Änderungen werden nicht gespeichert: Der Browser hat keinen Platz mehr für diese Website. Sie gehen verloren, wenn du diese Seite schließt. Exportiere sie, um sie zu behalten.",
    unsavedNotLoaded:
      "Deine Änderungen sind noch nicht gespeichert, weil ein Download fehlgeschlagen ist. Prüfe deine Verbindung. Die Seite versucht es beim nächsten Klick erneut.",
    unsavedOlderTab:
      "Deine Änderungen werden nicht gespeichert: In einem anderen Tab ist eine ältere Version dieser Seite offen; lade ihn neu. Sie gehen verloren, wenn du diese Seite schließt. Exportiere sie, um sie zu behalten.",
  },
  es: {
    yourWork: "Tu trabajo",
    yourWorkLead:
      "Tus cambios solo se guardan en este navegador. Expórtalos para tener una copia o continuar en otro navegador.",
    exportAll: "Exportar todo el trabajo guardado",
    importWork: "Importar trabajo guardado",
    menu: "Más acciones para esta página",
    cutEdit: "Tu versión de la celda «{cell}», que ya no está en esta página",
    staysHere: "Tu trabajo se queda en este navegador.",
    saved: "Guardado",
    notSaved: "Sin guardar",
    running: "Las celdas se están ejecutando…",
    ran: "La ejecución terminó. Los resultados están en las celdas de arriba.",
    runAll: "Ejecutar todas las celdas",
    openInNotebook: "Abrir la lección en un cuaderno",
    downloadProject: "Descargar la lección como proyecto",
    embed: "Insertar una figura",
    unreadRefused:
      "No se puede leer tu trabajo guardado: el navegador no permite almacenar datos, como ocurre a veces en las ventanas privadas. Ves el código de la lección, y puede que tus cambios no se guarden.",
    unreadFull:
      "No se puede leer tu trabajo guardado: el navegador no tiene más espacio para este sitio. Ves el código de la lección, y puede que tus cambios no se guarden.",
    unreadNotLoaded:
      "Aún no se puede leer tu trabajo guardado porque falló una descarga. Comprueba tu conexión. La página lo intentará de nuevo con tu próximo clic.",
    unreadOlderTab:
      "No se puede leer tu trabajo guardado: otra pestaña tiene abierta una versión anterior de esta página; recárgala. Ves el código de la lección, y puede que tus cambios no se guarden.",
    unsavedRefused:
      "Tus cambios no se guardan: el navegador no permite almacenar datos, como ocurre a veces en las ventanas privadas. Se perderán al cerrar esta página. Expórtalos para conservarlos.",
    unsavedFull:
      "Tus cambios no se guardan: el navegador no tiene más espacio para este sitio. Se perderán al cerrar esta página. Expórtalos para conservarlos.",
    unsavedNotLoaded:
      "Tus cambios aún no se han guardado porque falló una descarga. Comprueba tu conexión. La página lo intentará de nuevo con tu próximo clic.",
    unsavedOlderTab:
      "Tus cambios no se guardan: otra pestaña tiene abierta una versión anterior de esta página; recárgala. Se perderán al cerrar esta página. Expórtalos para conservarlos.",
  },
});
