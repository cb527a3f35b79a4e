// check.js - keeps drafts of the county's numbers and rules, and has the daemon check a rule's.
import { html, useEffect, useState } from './view.js';
import { get, me } from './data.js';

/** @typedef {{result?: Result<'tuning/check'>, error?: Failure, isBusy: boolean}} Check */

const CHECK_DELAY = 600; // in milliseconds after the last keystroke

/**
 * Holds a draft, or undefined. It outlasts other pages and a new login, until the browser's tab is
 * closed. A kept one is dropped if `isSpent` says so when the page opens.
 * @template T
 * @param {string} name
 * @param {(kept: T) => boolean} isSpent
 * @returns {[T | undefined, (draft: T | undefined) => void]}
 */
export function useKept(name, isSpent) {
  const key = `${name} ${me.name}`;
  const [draft, set] = useState(() => {
    const kept = JSON.parse(sessionStorage.getItem(key) || 'null');
    return /** @type {T | undefined} */ (kept && !isSpent(kept) ? kept : undefined);
  });
  useEffect(() => {
    if (draft) sessionStorage.setItem(key, JSON.stringify(draft));
    else sessionStorage.removeItem(key);
  }, [draft]);
  return [draft, set];
}

/**
 * Checks a draft whenever the typing pauses. The previous result stays meanwhile.
 * @param {'changes' | 'form'} kind
 * @param {object | undefined} draft
 * @returns {Check}
 */
export function useCheck(kind, draft) {
  const text = JSON.stringify(draft);
  const [state, set] = useState(
    /** @type {{text?: string, result?: Result<'tuning/check'>, error?: Failure}} */ ({})
  );
  useEffect(() => {
    let isWanted = true;
    const check = () =>
      get('tuning/check', { [kind]: text }).then(
        result => isWanted && set({ text, result }),
        error => isWanted && set({ text, error })
      );
    const timer = setTimeout(() => draft && check(), CHECK_DELAY);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [text]);
  return { ...(draft && state), isBusy: !!draft && state.text !== text };
}

/** @param {Check} check */
function verdict({ result, error, isBusy }) {
  if (isBusy) return '正在检查……';
  if (!result) return error && html`<b class="bad">没有检查成：${error.message}</b>`;
  const count = result.diagnostics.filter(d => d.is_error).length;
  return count > 0
    ? html`<b class="bad">有${count}处错误。</b>`
    : html`<b>检查通过。请核对下面的中文，再测算。</b>`;
}

/**
 * Shows the outcome of a check, and the changes in Chinese.
 * @param {{check: Check, children?: Content}} props
 */
export const Checked = ({ check, children }) => html`
  <p class="row" aria-live="polite" aria-busy=${check.isBusy}>${verdict(check)}${children}</p>
  ${check.result && check.result.text && html`<pre class="readback">${check.result.text}</pre>`}
`;
