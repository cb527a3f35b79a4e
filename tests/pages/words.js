// words.js - watches every page of every test for words that only a programmer knows.

/** @type {Set<string>} */
export const codeWords = new Set(); // what the pages have shown; done() fails unless it is empty

// Runs in the page, and calls reportCodeWords() for each text with a code name, a pseudonym or a
// placeholder. It sees a text as it is inserted, and so also a folded or short-lived one.
function watch() {
  const report = Reflect.get(window, 'reportCodeWords');
  const anywhere = [
    /\b[a-z]+(_[a-z0-9]+)+\b(?!\.\w)/, // income_line, but not a file's name
    /(^|[\s：，；。])[a-z.]{3,}：/, // time：
    /\b(case|household|person|cadre|area|team|review|application)\/\w/,
    /\b[a-p]{12}\b|[a-z]~[a-z]/, // pseudonyms
    /\{\{\s*[a-z]/,
  ];
  const inMessages = /\b(?<![./-])[a-z]{3,}\b(?![./-]\w)/;
  /** @param {Node} node */
  function examine(node) {
    const parent = node.parentElement, data = node.nodeValue ?? '';
    // Code is in its place in rule files and their errors, in printouts, and in folds for technicians.
    if (!parent || data.includes('.yaml') || parent.closest('script, style, .source, .diagnostic, pre, details[translate=no]')) return;
    const text = data.replace(/https?:\/\/\S+|＜\/?script＞(alert)?/g, '');
    const patterns = parent.closest('[role=alert], .notice, .result, #bar') ? [...anywhere, inMessages] : anywhere;
    if (patterns.some(pattern => pattern.test(text))) report(`${location.pathname}${location.hash}: ${text.trim().slice(0, 200)}`);
  }
  /** @param {Node} root */
  function examineAll(root) {
    if (root.nodeType === Node.TEXT_NODE) return examine(root);
    for (const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); texts.nextNode();) examine(texts.currentNode);
  }
  if (location.pathname.includes('/manual/')) return;
  new MutationObserver(changes => changes.flatMap(c => c.type === 'characterData' ? [c.target] : [...c.addedNodes]).forEach(examineAll))
    .observe(document, { subtree: true, childList: true, characterData: true });
}

/** @param {import('playwright-core').BrowserContext} context */
export async function watchWords(context) {
  await context.exposeFunction('reportCodeWords', (/** @type {string} */ words) => { codeWords.add(words); });
  await context.addInitScript(watch);
}
