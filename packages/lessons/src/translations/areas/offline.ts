import { offlineMessages } from "@lightcone/base";
import { shipped } from "../shipped.ts";

export const offline = shipped(offlineMessages, {
  isForBrowser: false,
  de: {
    title: "Du bist offline",
    explanation:
      "Der Server des Kurses ist nicht erreichbar, und diese Seite ist nicht in deinem Browser gespeichert. [Versuche es erneut], sobald du online bist. Deine gespeicherte Arbeit bleibt erhalten.",
    noLessons:
      "Noch ist keine Lektion gespeichert. Dieser Browser speichert jede Lektion, die du online öffnest.",
    storedLessons: "Diese Lektionen kannst du offline lesen, bearbeiten und ausführen:",
    incomplete:
      "Teile dieser Seite wurden nicht geladen. Sie sieht deshalb vielleicht falsch aus oder reagiert nicht. Prüfe deine Verbindung. Wenn diese Meldung bleibt, lade die Seite neu.",
  },
  es: {
    title: "No tienes conexión",
    explanation:
      "No se puede acceder al servidor del curso y esta página no está guardada en tu navegador. [Inténtalo de nuevo] cuando tengas conexión. Tu trabajo guardado sigue intacto.",
    noLessons: "Aún no hay lecciones guardadas. Este navegador guarda cada lección que abres con conexión.",
    storedLessons: "Puedes leer, editar y ejecutar estas lecciones sin conexión:",
    incomplete:
      "Algunas partes de esta página no se han cargado, así que puede verse mal o no responder. Comprueba tu conexión. Si este mensaje no desaparece, recarga la página.",
  },
});
