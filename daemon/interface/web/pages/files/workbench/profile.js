// profile.js - what the pages of a case and of a household share: the head with its actions, lists
// of labelled values, and timelines.
import { html, useEffect, useState } from './view.js';
import { Action, Card } from './components.js';

/**
 * @typedef {object} Offer one thing that the user can do. It has either `run`, `form` or `href`.
 * @property {string} label
 * @property {string} [icon] a class of marks.css
 * @property {() => Promise<string>} [run] runs a command at once
 * @property {(close: () => void) => Content} [form] draws a form, which opens below the head
 * @property {string} [href]
 */

/**
 * Lists values by their labels, and leaves out the empty ones.
 * @param {{values: Record<string, Content>, large?: boolean}} props
 */
export const Descriptions = ({ values, large }) => html`
  <dl class="descriptions ${large ? 'large' : ''}">
    ${Object.entries(values).map(
      ([label, value]) =>
        value &&
        html`<div>
          <dt>${label}</dt>
          <dd>${value}</dd>
        </div>`
    )}
  </dl>
`;

export const UNKNOWN = html`<span class="dim">不详</span>`;

/** @type {(text: Content, tone?: string) => Content} */
export const tag = (text, tone = '') => text && html`<span class="tag ${tone}">${text}</span>`;

/** @param {{assigned_cadres?: Schema<'CadreReference'>[]}} subject */
export const assignedNames = ({ assigned_cadres: cadres }) =>
  cadres && (cadres.map(cadre => cadre.name).join('、') || '没有结对');

/**
 * One item of an `ol.timeline`.
 * @param {{when: string, title: Content, by?: Content, tone?: string | Nothing, children?: Content}} props
 */
export const Moment = ({ when, title, by, tone, children }) => html`
  <li class=${tone}>
    <p><b>${title}</b>${by && html`<span class="who">${by}</span>`}</p>
    <time>${when}</time>
    <div>${children}</div>
  </li>
`;

/**
 * A drop-down menu. A choice, a click elsewhere and Escape close it.
 * @param {{label: string, children?: Content}} props
 */
function Menu({ label, children }) {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const close = () => setOpen(false);
    addEventListener('click', close);
    return () => removeEventListener('click', close);
  }, []);
  /** @param {Event} event */
  function toggle(event) {
    event.stopPropagation();
    setOpen(!isOpen);
  }
  /** @param {KeyboardEvent & {currentTarget: {firstChild: HTMLElement}}} event */
  function closeOnEscape(event) {
    if (event.key !== 'Escape') return;
    event.currentTarget.firstChild.focus();
    setOpen(false);
  }
  return html`
    <div class="menu" onKeyDown=${closeOnEscape}>
      <button aria-expanded=${isOpen} onClick=${toggle}>${label}</button>
      <div hidden=${!isOpen}>${children}</div>
    </div>
  `;
}

/** @param {{offer: Offer, main?: boolean, open: (label: string) => void}} props */
function OfferButton({ offer: { label, icon = '', run, href }, main, open }) {
  const look = `${icon} ${main ? 'main' : 'button'}`;
  if (run) return html`<${Action} main=${main} label=${label} run=${run} />`;
  return href
    ? html`<a class=${look} href=${href}>${label}</a>`
    : html`<button class=${look} onClick=${() => open(label)}>${label}</button>`;
}

/**
 * The head of a page about one subject. It shows the `primary` offer and those `beside` it, and
 * folds the `others` into a menu. An open form takes the place of them all.
 * @param {{kind: string, name: string, tags: Content, primary?: Offer | Nothing, beside?: Offer[],
 *   others: Offer[], menu: string, children?: Content}} props
 */
export function Profile({ kind, name, tags, primary, beside = [], others, menu, children }) {
  const [chosen, choose] = useState('');
  // A form in which the user has typed stays, even if a colleague's step has ended the offer.
  const [begun, begin] = useState(/** @type {Offer | Nothing} */ (undefined));
  const opened =
    [primary, ...beside, ...others].find(o => o && o.form && o.label === chosen) || begun;
  /** @param {string} label */
  function open(label) {
    choose(label);
    begin(undefined);
  }
  useEffect(() => opened || open('')); // a form that is no longer offered must not return by itself
  /** @param {Offer} offer */
  const button = offer =>
    html`<${OfferButton}
      key=${offer.label}
      offer=${offer}
      main=${offer === primary}
      open=${open}
    />`;
  return html`
    <section class="card profile">
      <div class="heading">
        <div>
          <small>${kind}</small>
          <div class="name">
            <h2>${name}</h2>
            ${tags}
          </div>
        </div>
        ${
          !opened &&
          html`
            <div class="row" role="group" aria-label="办理">
              ${primary && button(primary)}${beside.map(button)}
              ${others.length > 0 && html`<${Menu} label=${menu}>${others.map(button)}<//>`}
            </div>
          `
        }
      </div>
      ${children}
    </section>
    ${
      opened &&
      opened.form &&
      html`
        <div
          class="opened unprinted"
          tabindex="-1"
          ref=${panel => panel.focus()}
          onInput=${() => begin(begun || opened)}
        >
          <${Card}
            title="填写：${chosen}"
            actions=${html`<button onClick=${() => open('')}>收起</button>`}
          >
            ${opened.form(() => open(''))}
          <//>
        </div>
      `
    }
  `;
}
