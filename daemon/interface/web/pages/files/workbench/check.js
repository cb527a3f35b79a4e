// check.js - has the daemon check a draft of the county's rules, for the form and the editor.
import { html, useEffect, useState } from './view.js';
import { get } from './data.js';

/** @typedef {{result?: Result<'tuning/check'>, error?: Failure, isBusy: boolean}} Check */

const CHECK_DELAY = 600; // in milliseconds after the last keystroke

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
