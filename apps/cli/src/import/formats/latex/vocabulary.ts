/** The parts of LaTeX and its usual packages that are known to hide nothing. Whatever is missing here leads to a draft or a notice. */
const anyOf = (names: string) => names.trim().split(/\s+/).join("|");

export const drawings = anyOf("tikzpicture tikzcd picture pspicture circuitikz forest sequencediagram");
export const algorithms = anyOf(
  String.raw`algorithm\*? algorithm2e algorithmic procedure function codebox pseudocode`,
);

export const standardEnvironment = new RegExp(
  `^(?:${drawings}|${algorithms}|${anyOf(`
    document abstract titlepage appendices thebibliography center flushleft flushright quote quotation verse displayquote minipage
    itemize enumerate description list trivlist compactitem compactenum inparaenum multicols landscape samepage sloppypar
    spacing singlespace onehalfspace doublespace adjustwidth adjustbox otherlanguage tiny scriptsize footnotesize small [lL]arge em
    (?:sub|wrap|margin|sideways)?(?:figure|table) tabular[xy]? longtable tabbing alltt listing framed shaded mdframed tcolorbox
    math displaymath equation subequations eqnarray (?:fl)?align(?:ed)?(?:at)? gather(?:ed)? multline split array [dr]?cases
    (?:[pbBvV]|small)?matrix proof theorem lemma corollary proposition definition examples? remark fact claim exercise problem
    frame columns? (?:alert|example)?block overprint latexonly htmlonly`)})\\*?$`,
);

/** Commands by the shape of those leading arguments that readers do not see as text. */
export const settings = {
  om: anyOf(String.raw`
    label index (?:eq|page|auto|name|[cCv])?ref href hyperlink hypertarget includegraphics graphicspath [vh]space addvspace [vh]?phantom
    (?:text|page|cell|row)?color colorbox (?:this)?pagestyle pagenumbering bibliography(?:style)? nocite (?:ref)?stepcounter newcounter
    newlength usecounter value arabic [rR]oman [aA]lph theoremstyle lstset tikzset hypersetup captionsetup setlist (?:select|foreign)language
    enlargethispage [nN]eedspace markright [lcr](?:head|foot) fancy(?:head|foot|hf) author date institute scalebox rotatebox raisebox parbox
    column cline cmidrule(?:\(\w+\))? linespread font(?:family|series|shape) usebeamer\w+`),
  omm: anyOf(`
    (?:set|addto)(?:length|counter) settowidth rule multicolumn multirow resizebox fcolorbox markboth fontsize numberwithin
    addtocontents setbeamer\\w+ DeclareMathOperator colorlet`),
  mmm: anyOf("addcontentsline definecolor"),
  momo: "newtheorem",
  moomm: "(?:re)?newenvironment",
  mmmmmmmmm: "newtheoremstyle",
  oo: anyOf(
    "(?:sub)*section chapter part caption title hyperref makebox framebox tableofcontents printbibliography",
  ),
};

/** Environments by the shape of their settings. */
export const environmentSettings = {
  o: anyOf(
    "figure table itemize enumerate description compactitem compactenum inparaenum frame columns listing mdframed",
  ),
  ooom: anyOf(
    "tabular longtable minipage subfigure subtable column multicols spacing thebibliography otherlanguage adjustbox",
  ),
  omom: anyOf(String.raw`tabular[xy*] wrapfigure wraptable adjustwidth list`),
};

/** Commands that only arrange or style their text. */
export const layoutCommand = new RegExp(
  `^(?:${Object.values(settings).join("|")}|${anyOf(`
    begin end item par (?:sub)?paragraph (?:no)?indent (?:small|med|big|un|[vh])skip [vh]fill? [hv]rule(?:fill)? dotfill q?quad enspace kern \\w*penalty
    (?:new|clear|cleardouble)page (?:no)?(?:page|line|column|allow)?break newline centering centerline ragged\\w+ sloppy relax protect xspace
    ignorespaces\\w* leavevmode null strut (?:begin|end|b|e)group text(?:bf|it|sl|sc|sf|tt|rm|up|normal) emph underline em bf it sl sc sf tt rm
    \\w+(?:series|shape|family|size|width|height|sep|margin|indent|skip|spacing) (?:normal|select)font tiny small [lL]arge LARGE [hH]uge [mf]box
    the\\w+ qed\\w* (?:black)?square Box diamond bullet ensuremath hline maketitle titlepage (?:front|main|back)matter appendix
    (?:make|print)index listof\\w+ phantomsection pause onslide makeat\\w+`)})$`,
);
