// The HTML of an answer, and of the list of all answers. www/pages/answer/ has their styles and their script.

import { escapeText } from "../../www/drawing/backends/svg.js";
import { fileName } from "./read.mjs";
import { WORDS } from "./words.mjs";

/**
 * @import { Still, Table } from "./figures.mjs"
 * @import { Figure, Item } from "./parse.mjs"
 * @import { Answer, Topic } from "./read.mjs"
 * @import { Language } from "./words.mjs"
 */

const NAME = "Consensus Playground";
/** The media query for phones. Its width must equal that in www/pages/answer/page.css. */
const PHONE = "(max-width: 620px)";
const SIGNS = { good: "✓", bad: "✗", mixed: "?" };

/** @param {string} address relative to the playground @param {Language} language */
const inPlayground = (address, language) =>
  escapeText(`../${address}${address.includes("?") ? "&" : "?"}lang=${language}`);

/** Names the answer in a link to a run, for the way back (www/lib/opener.js). @param {string} address @param {string} id */
const fromAnswer = (address, id) => (address.startsWith("index.html?") ? `${address}&from=q/${id}` : address);

/** The anchor of a topic in the list of all answers. @param {Topic} topic */
const anchorOf = ({ name }) => name.en.toLowerCase().replaceAll(/\W+/g, "-");

/** @param {string} id @param {Language} language @param {{title: string, about: string, main: string}} content */
function page(id, language, { title, about, main }) {
  const words = WORDS[language];
  const otherLanguage = language === "en" ? "zh" : "en";
  const other = WORDS[otherLanguage];
  return `<!doctype html>
<html lang="${words.tag}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeText(title)} · ${NAME}</title>
<meta name="description" content="${escapeText(about)}">
<meta property="og:type" content="article">
<meta property="og:site_name" content="${NAME}">
<meta property="og:title" content="${escapeText(title)}">
<meta property="og:description" content="${escapeText(about)}">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="icon.svg">
<link rel="stylesheet" href="page.css">
<script type="module" src="page.js" async blocking="render"></script>
</head>
<body>
<header>
<a class="home" href="${inPlayground("index.html", language)}">${NAME}</a>
<a href="${inPlayground("index.html?gallery", language)}">${words.gallery}</a>
<a href="${fileName(id, otherLanguage, "html")}" lang="${other.tag}">${other.language}</a>
</header>
<main data-answer="${id}" data-failed="${words.failed}" data-back="${words.back}">
${main}
</main>
</body>
</html>
`;
}

/**
 * @param {Answer} answer
 * @param {Language} language
 * @param {(Still | Table)[]} drawn for each figure
 * @param {Answer[]} all
 */
export function answerPage(answer, language, drawn, all) {
  const [text, words] = [answer[language], WORDS[language]];
  const examplePlace = text.figures.findIndex(({ kind }) => kind === "run");
  const figures = text.figures.map((figure, place) => {
    const body =
      figure.kind === "table"
        ? tableOf(answer, figure, drawn[place], language, examplePlace < place ? "above" : "below")
        : stillOf(answer, figure, drawn[place], language, place);
    // The heading of the first figure is hidden, unless it is a table, so that the figure follows the answer directly.
    const heading = `<h2${place === 0 && figure.kind !== "table" ? ' class="unseen"' : ""}>${escapeText(figure.heading)}</h2>`;
    return `${heading}\n${body}`;
  });
  const related = text.related.map(({ links: [file] }) => all.find(({ id }) => id === file.split(".")[0]));
  const definition = (/** @type {Item} */ { lead, rest }) =>
    `<dt>${lead?.html.replace(/[:：]$/, "")}</dt><dd>${capitalised(rest.html)}</dd>`;
  const items = (/** @type {Item[]} */ list) => list.map(({ html }) => `<li>${html}</li>`).join("\n");
  const list = `${fileName("index", language, "html")}`;
  const main = `<nav><a href="${list}">${words.questions}</a> · <a href="${list}#${anchorOf(answer.topic)}">${escapeText(answer.topic.name[language])}</a></nav>
<h1>${escapeText(text.question)}</h1>
<p class="answer">${text.answer.html}</p>
${figures.join("\n")}
<div class="columns">
<section><h2>${words.systems}</h2><dl>
${text.systems.map(definition).join("\n")}
</dl></section>
<section><h2>${words.limits}</h2><ul class="ruled">
${items(text.limits)}
</ul></section>
<section><h2>${words.sources}</h2><ul>
${items(text.sources)}
</ul></section>
<section><h2>${words.related}</h2><ul>
${related.map((other) => `<li>${linkTo(other, language)}</li>`).join("\n")}
</ul></section>
</div>
<details><summary>${words.phrasings}</summary><ul>
${items(text.phrasings)}
</ul></details>`;
  return page(answer.id, language, { title: text.question, about: text.answer.text, main });
}

/**
 * Capitalises the first word, but leaves a name such as `etcd` as it is.
 * @param {string} html
 */
const capitalised = (html) => html.replace(/^(?!etcd)[a-z](?=[a-z]*[ ,])/, (letter) => letter.toUpperCase());

/** @param {Answer} answer @param {Language} language */
const linkTo = (answer, language) =>
  `<a href="${fileName(answer.id, language, "html")}">${escapeText(answer[language].question)}</a>`;

/**
 * The HTML of a figure as a still picture with its caption. Without JavaScript, its Play link opens the run in the
 * playground.
 * @param {Answer} answer @param {Figure} figure @param {Still} still @param {Language} language @param {number} place
 */
function stillOf(
  answer,
  { kind, id, at, view, address, caption },
  { path, wide, narrow, description },
  language,
  place,
) {
  const words = WORDS[language];
  const isRun = kind === "run";
  const data = isRun ? `data-scenario="${id}" data-view="${view}" data-point="${at}"` : `data-${kind}="${id}"`;
  const size = (/** @type {Still["wide"]} */ { width, height }) => `width="${width}" height="${height}"`;
  return `<figure ${data}>
<figcaption><p>${caption.html}</p><a class="play" href="${inPlayground(fromAnswer(address.replace(/&at=\d+/, ""), answer.id), language)}">${isRun ? words.play : words.playComparison}</a></figcaption>
<picture><source media="${PHONE}" srcset="${path}" ${size(narrow)}><img src="${path}" ${size(wide)} alt="${escapeText(isRun ? caption.text : description)}" ${place === 0 ? 'fetchpriority="high"' : 'loading="lazy"'}></picture>
</figure>`;
}

/**
 * Puts no-break spaces after numbers and “≤”, so that a narrow cell does not wrap “≤ 1 request” next to its number.
 * @param {string} text
 */
const keepingNumbers = (text) => text.replaceAll(/(?<=≤|\d) /g, "\u00a0");

/**
 * @param {Answer} answer @param {Figure} figure @param {Table} table @param {Language} language
 * @param {"above" | "below"} side on which its runs play
 */
function tableOf(answer, { id, caption }, { about, headings, rows, cells, notes }, language, side) {
  const words = WORDS[language];
  // Only the current cell shows this mark. A phone has room only for the arrow.
  const mark = `<i class="shown" data-arrow="${side === "above" ? "↑" : "↓"}"><span> · ${words.shown[side]}</span></i>`;
  /** @param {Table["rows"][number][number]} entry */
  const content = ({ text, details = [], mood }, suffix = "") =>
    `<span>${mood ? `${SIGNS[mood]} ` : ""}${escapeText(text)}</span>${details.length > 0 ? `<small>${escapeText(details.map(keepingNumbers).join("\u00a0· "))}${suffix}</small>` : ""}`;
  const body = rows.map(([design, ...verdicts], row) => {
    const own = verdicts.map((entry, column) => {
      const files = cells[row * verdicts.length + column];
      const name = escapeText(`${SIGNS.bad} ${design.text} · ${headings[column + 1].text}`);
      const inner = files
        ? `<a href="${files.picture}" data-run="${files.run}" data-name="${name}"${files.isExample ? ' data-example aria-current="true"' : ""}>${content(entry, mark)}</a>`
        : content(entry);
      return `<td data-mood="${entry.mood}">${inner}</td>`;
    });
    return `<tr><th scope="row">${content(design)}</th>${own.join("")}</tr>`;
  });
  const link = `<a href="${inPlayground(fromAnswer(`index.html?scenario=${id}`, answer.id), language)}">${words.openTable}</a>`;
  return `<p class="caption">${caption.html}</p>
<div class="table">
<div role="region" tabindex="0" aria-label="${escapeText(caption.lead.text)}"><table class="verdicts">
<thead><tr>${headings.map((heading) => `<th scope="col">${content(heading)}</th>`).join("")}</tr></thead>
<tbody>
${body.join("\n")}
</tbody>
</table></div>
<p>${[about, notes]
    .filter(Boolean)
    .map(escapeText)
    .join(language === "zh" ? "" : " ")} ${link}</p>
</div>`;
}

/** @param {Answer[]} answers @param {Language} language */
export function indexPage(answers, language) {
  const words = WORDS[language];
  const topics = new Map(answers.map(({ topic }) => [anchorOf(topic), topic]));
  const sections = [...topics].map(([anchor, { name }]) => {
    const own = answers.filter(({ topic }) => anchorOf(topic) === anchor);
    const links = own.map((answer) => `<li>${linkTo(answer, language)}</li>`);
    return `<section id="${anchor}"><h2>${escapeText(name[language])}</h2><ul>\n${links.join("\n")}\n</ul></section>`;
  });
  const main = `<h1>${words.indexTitle}</h1>
<p class="answer">${words.indexAbout} <a href="${inPlayground("index.html?gallery", language)}">${words.search}</a></p>
<div class="columns even">
${sections.join("\n")}
</div>`;
  return page("index", language, { title: words.indexTitle, about: words.indexAbout, main });
}
