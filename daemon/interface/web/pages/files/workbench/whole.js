// whole.js - lets a clerk say that some imported files together are a whole list.
import { html, useState } from './view.js';
import { post, submissionId } from './data.js';
import { Field, Form } from './components.js';
import { minute } from './format.js';

/**
 * The form that starts the dry run of a whole list. `open` shows that dry run.
 * @param {{uploads: Item<'upload/list'>[], places: Labelled[], open: (upload: Item<'upload/list'>)
 *   => void}} props
 */
export function WholeList({ uploads, places, open }) {
  const [isOpen, setOpen] = useState(false);
  const parts = uploads.filter(u => u.is_list_part);
  const areas = [{ name: 'villages', label: '这些文件里出现的村' }, ...places];
  /** @param {FormValues} values */
  async function run(values) {
    const chosen = parts.filter(u => values[`part${u.upload}`]);
    if (chosen.length === 0) throw new Error('请先勾选文件');
    open(
      await post('upload/send', {
        key: submissionId(),
        name: `全量名单：${chosen[0].name}${chosen.length > 1 ? ` 等${chosen.length}份` : ''}`,
        size: 0,
        whole: values.whole,
        with: chosen.map(u => u.upload).join(','),
      })
    );
  }
  if (parts.length === 0) return null;
  return html`
    <h3>确认全量名单</h3>
    <p class="dim">
      导入只新增和更新。一份名册或部门名单都导入以后，在这里说明哪几份合起来是完整的，才撤下上面没有的户和人。别的类别、别的地方不动。低保等名单没有人要撤也请确认，“政策找人”才看得出谁尚未享受。
    </p>
    ${
      isOpen
        ? html`
            <${Form} label="看看要撤下谁" run=${run} close=${() => setOpen(false)}>
              ${parts.map(
                u => html`
                  <div class="wide" key=${u.upload}>
                    <input type="checkbox" name="part${u.upload}" aria-label=${u.name} />
                    ${` ${u.name}（${minute(u.at)}，${u.row_count}行）`}
                  </div>
                `
              )}
              <${Field} label="是哪里的全量名单" name="whole" options=${areas} required />
            <//>
          `
        : html`<button onClick=${() => setOpen(true)}>这几份是全量名单</button>`
    }
  `;
}
