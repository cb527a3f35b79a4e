// unread.js - heads the result of an import with what the file says and the import does not read,
// and offers to match its columns.
import { html, useState } from './view.js';
import { Matching } from './matching.js';

/**
 * `retry` reads the file again with a layout. An imported file has none, and is sent again.
 * @param {{record: Result<'upload/show'>, retry?: (layout: string) => Promise<void>}} props
 */
export function Unread({ record, retry }) {
  const [step, go] = useState('');
  if (!record.doubts || record.doubts.length === 0) return null;
  return html`
    <div role="alert" class="doubts">
      <b>这份表里有没读进来的内容，可能漏掉预警：</b>
      ${record.doubts.map(line => html`<p>${line}</p>`)}
      ${
        record.can_be_matched &&
        step === '' &&
        html`<button onClick=${() => go('matching')}>对应表头，把它读进来</button>`
      }
      ${step === 'saved' && html`<p>已经记住。请把这份文件再传一次，导入过的行不会重复计算。</p>`}
    </div>
    ${
      step === 'matching' &&
      html`<${Matching}
        isPart
        isImported=${!retry}
        record=${record}
        retry=${async (layout = '') => (retry ? retry(layout).then(() => go('')) : go('saved'))}
      />`
    }
  `;
}
