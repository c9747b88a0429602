import { failureMessages } from "@lightcone/base";
import { shipped } from "../shipped.ts";

export const failure = shipped(failureMessages, {
  isForBrowser: true,
  de: {
    part: "Dieser Teil der Seite konnte nicht angezeigt werden.",
    tryAgain: "Erneut versuchen",
    title: "Diese Seite konnte nicht angezeigt werden",
    advice:
      "Versuche es erneut. Hilft das nicht, schalte die Seitenübersetzung und Browser-Erweiterungen aus und lade die Seite neu.",
    savedWork: "Was dieser Browser schon gespeichert hat, bleibt erhalten.",
    home: "Zum Kurs",
  },
  es: {
    part: "No se pudo mostrar esta parte de la página.",
    tryAgain: "Reintentar",
    title: "No se pudo mostrar esta página",
    advice:
      "Inténtalo de nuevo. Si no funciona, desactiva la traducción de páginas y las extensiones del navegador, y recarga la página.",
    savedWork: "El trabajo que este navegador ya ha guardado sigue intacto.",
    home: "Ir al curso",
  },
});
