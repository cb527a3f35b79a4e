// view.js - draws the workbench with the browser's own DOM functions.
//
// A component is a function from properties to a description, written as an html`…` template. After
// any change of state, all components are called again and the document is patched where the
// description differs. A page has a few thousand nodes at most, so nothing more selective is
// needed. Values are inserted as text or attributes and are never parsed as HTML.
//
// In a template, `<${Card} title="…">…<//>` uses a component, `...${object}` spreads properties,
// and `key` identifies an item of a list. Every element must be closed, `<input />` too. White
// space beside a tag is dropped, so write `${' '}` to keep it. Any other run of it is one space.
// Prettier therefore cannot change a page.

/**
 * @typedef {Record<string, any>} Props
 * @typedef {string | number | true | Tag} Parsed
 * @typedef {{type: Parsed, attributes: [string | null, Parsed[]][], children: Parsed[]}} Tag
 * @typedef {{value?: any, set?: (next: any) => void, inputs?: unknown[], stop?: unknown}} Hook
 */

/**
 * @typedef {object} Instance what was drawn for one description
 * @property {string | Function | symbol} type
 * @property {unknown} key
 * @property {Props} props
 * @property {Hook[]} hooks
 * @property {Instance[]} children
 * @property {any} [node] the element or text in the document; lists and components have none
 */

// ---- templates ----

const SLOT = '\0'; // stands for an inserted value while a template is parsed
const TAG = /<(\/?)([^\s/>]*)((?:"[^"]*"|[^">])*?)(\/?)>/g;
const ATTRIBUTE = /([^\s=]+)(?:=(?:"([^"]*)"|(\S+)))?/g;
/** @type {WeakMap<TemplateStringsArray, Parsed[]>} */
const templates = new WeakMap();

/**
 * Parses a template into a tree in which each inserted value is represented by its index.
 * @param {TemplateStringsArray} strings
 */
export function parse(strings) {
  const source = strings.join(SLOT);
  /** @type {{children: Parsed[]}[]} */
  const open = [{ children: [] }];
  let slots = 0;
  let at = 0;
  /** @param {string} text */
  const pieces = text =>
    text
      .split(/(\0)/)
      .filter(Boolean)
      .map(piece => (piece === SLOT ? slots++ : piece));
  /** @param {string} text */
  const addText = text =>
    open[0].children.push(...pieces(text.replace(/[ \n]+/g, ' ').replace(/^ | $/g, '')));

  for (let match; (match = TAG.exec(source)); at = TAG.lastIndex) {
    const [, closes, name, attributes, isEmpty] = match;
    addText(source.slice(at, match.index));
    if (closes) {
      open.shift();
      continue;
    }
    /** @type {Tag} */
    const tag = { type: pieces(name)[0], attributes: [], children: [] };
    while ((match = ATTRIBUTE.exec(attributes))) {
      const [all, key, quoted, bare] = match;
      if (key === `...${SLOT}`) tag.attributes.push([null, [slots++]]);
      else tag.attributes.push([key, all === key ? [true] : pieces(quoted || bare || '')]);
    }
    open[0].children.push(tag);
    if (!isEmpty) open.unshift(tag);
  }
  addText(source.slice(at));
  return open[0].children;
}

/**
 * Returns the description that a parsed node stands for, given the template's values.
 * @param {Parsed} node
 * @param {unknown[]} values
 * @returns {any}
 */
function describe(node, values) {
  if (typeof node !== 'object') return typeof node === 'number' ? values[node] : node;
  /** @type {Props} */
  const props = {};
  for (const [key, pieces] of node.attributes) {
    const parts = pieces.map(piece => describe(piece, values));
    Object.assign(
      props,
      key === null ? parts[0] : { [key]: parts.length === 1 ? parts[0] : parts.join('') }
    );
  }
  if (node.children.length > 0)
    props.children = node.children.map(child => describe(child, values));
  return new Element(describe(node.type, values), props);
}

// Describes one element or component. Being a class, it cannot be imitated by data from the server.
export class Element {
  /**
   * @param {string | Function} type
   * @param {Props} props
   */
  constructor(type, props) {
    this.type = type;
    this.props = props;
  }
}

/**
 * @param {TemplateStringsArray} strings
 * @param {(Scalar | object | ((...args: any[]) => unknown))[]} values
 * @returns {Content}
 */
export function html(strings, ...values) {
  const parsed = templates.get(strings) || parse(strings);
  templates.set(strings, parsed);
  const roots = parsed.map(node => describe(node, values));
  return roots.length === 1 ? roots[0] : roots;
}

// ---- the state of components ----

/** @type {{description: Content, container: Node, instance: Instance}} */
let root;
/** @type {{hooks: Hook[], used: number}} the state of the component that is being called */
let current;
let isDue = false;
/** @type {(() => void)[]} */
const afterDrawing = [];

/**
 * Returns the current component's next piece of state. A component must ask for them in the same
 * order every time.
 * @param {() => Hook} create
 */
function nextHook(create) {
  const index = current.used++;
  return current.hooks[index] || (current.hooks[index] = create());
}

/**
 * Returns a value that lasts as long as the component is shown, and a function that replaces it and
 * redraws the page. That function takes the new value, or a function from the old value to the new
 * one.
 * @template T
 * @param {T | (() => T)} initial
 * @returns {[T, (next: T | ((old: T) => T)) => void]}
 */
export function useState(initial) {
  const hook = nextHook(() => ({ value: initial instanceof Function ? initial() : initial }));
  hook.set =
    hook.set ||
    (next => {
      const value = typeof next === 'function' ? next(hook.value) : next;
      if (Object.is(value, hook.value)) return;
      hook.value = value;
      if (!isDue) Promise.resolve().then(draw);
      isDue = true;
    });
  return [hook.value, hook.set];
}

/**
 * Runs `start` after the component is first drawn, and again when one of `inputs` has changed;
 * without `inputs`, after every drawing. If `start` returns a function, that is called before the
 * next run and when the component is removed.
 * @param {() => unknown} start
 * @param {unknown[]} [inputs]
 */
export function useEffect(start, inputs) {
  const hook = nextHook(() => ({}));
  if (inputs && hook.inputs && hook.inputs.every((old, i) => old === inputs[i])) return;
  hook.inputs = inputs;
  afterDrawing.push(() => {
    stop(hook);
    hook.stop = start();
  });
}

/** @param {Hook} hook */
function stop(hook) {
  if (typeof hook.stop === 'function') hook.stop();
}

/** @type {Props} what the components around the current one provide */
let context = {};

/**
 * Makes values available to all components inside the current one.
 * @param {Props} values
 */
export function provide(values) {
  context = { ...context, ...values };
}

/** Returns what the components around the current one provide. */
export const useContext = () => context;

// ---- the county's term ----

const USUAL_TERM = '监测对象';
let term = USUAL_TERM;
let isVerbatim = false; // an element with translate="no" is being drawn

/**
 * Sets the words that all text shows in place of the usual term; see rules/term.h.
 * @param {string} words
 */
export function setTerm(words) {
  term = words;
}

/** @param {string} text */
const reword = text =>
  isVerbatim || term === USUAL_TERM ? text : text.replace(/(防止返贫)?监测对象/g, term);

// ---- patching the document ----

const TEXT = Symbol('text');
const LIST = Symbol('list');
const SVG = 'http://www.w3.org/2000/svg';
/** @param {unknown} value */
const isAbsent = value => value === undefined || value === null;
/** @param {Content} description */
const typeOf = description =>
  description instanceof Element ? description.type : Array.isArray(description) ? LIST : TEXT;
/** @param {Content} description */
const keyOf = description => (description instanceof Element ? description.props.key : undefined);
/** @type {(instance: Instance) => Node[]} */
const nodesOf = instance => (instance.node ? [instance.node] : instance.children.flatMap(nodesOf));
/** @type {(type: Instance['type'], key?: unknown) => Instance} */
const newInstance = (type, key) => ({ type, key, props: {}, hooks: [], children: [] });

/** @param {Instance} instance */
function remove(instance) {
  instance.hooks.forEach(stop);
  instance.children.forEach(remove);
}

/**
 * Matches descriptions with the instances drawn last time: by key if they have one, and otherwise
 * by position.
 * @param {Instance} parent
 * @param {Content[]} descriptions
 */
function patchChildren(parent, descriptions) {
  /** @type {(key: unknown, position: number) => unknown} */
  const identity = (key, position) => (isAbsent(key) ? position : `key ${key}`);
  const unused = new Set(parent.children);
  const previous = new Map(parent.children.map((child, i) => [identity(child.key, i), child]));
  parent.children = descriptions.map((description, i) => {
    const key = keyOf(description);
    const type = typeOf(description);
    const old = previous.get(identity(key, i));
    const instance = old && old.type === type && unused.delete(old) ? old : newInstance(type, key);
    patch(instance, description);
    return instance;
  });
  unused.forEach(remove);
}

/**
 * @param {Instance} instance
 * @param {any} description of the instance's type
 */
function patch(instance, description) {
  if (instance.type === LIST) {
    patchChildren(instance, description);
  } else if (instance.type === TEXT) {
    const text =
      isAbsent(description) || typeof description === 'boolean' ? '' : reword(String(description));
    if (text === '') instance.node = null;
    else if (!instance.node) instance.node = document.createTextNode(text);
    else if (instance.node.data !== text) instance.node.data = text;
  } else if (typeof instance.type === 'function') {
    const outer = context;
    current = { hooks: instance.hooks, used: 0 };
    patchChildren(instance, [instance.type(description.props)]);
    context = outer;
  } else {
    patchElement(instance, description);
  }
}

/**
 * Children come before properties, because a <select> can only take the value of an option that it
 * has.
 * @param {Instance} instance
 * @param {{type: string, props: Props}} description
 */
function patchElement(instance, { type, props }) {
  const old = instance.props;
  if (!instance.node) {
    instance.node = ['svg', 'path'].includes(type)
      ? document.createElementNS(SVG, type)
      : document.createElement(type);
    if (props.ref) afterDrawing.push(() => props.ref(instance.node));
  }
  const wasVerbatim = isVerbatim;
  isVerbatim = wasVerbatim || props.translate === 'no';
  patchChildren(instance, [props.children]);
  isVerbatim = wasVerbatim;
  // An element that never has children is left alone, so that a library can fill it.
  if ('children' in props || 'children' in old)
    arrange(instance.node, instance.children.flatMap(nodesOf));
  instance.props = props;
  for (const name of Object.keys({ ...old, ...props })) {
    if (!['children', 'key', 'ref'].includes(name))
      setProperty(instance.node, name, props[name], old[name]);
  }
}

/**
 * @param {HTMLElement & Props} node
 * @param {string} name
 * @param {any} value
 * @param {unknown} old
 */
function setProperty(node, name, value, old) {
  if (name === 'value' || name === 'checked') {
    // the user changes these, so they are compared with the document
    const isBeingTyped = name === 'value' && value === old && node === document.activeElement;
    if (!isAbsent(value) && !isBeingTyped && String(node[name]) !== String(value))
      node[name] = value;
  } else if (name === 'style') {
    // a style attribute would violate the content security policy
    Object.assign(node.style, value);
  } else if (value === old) {
    // nothing has changed
  } else if (/^(on[A-Z]|default)/.test(name)) {
    node[name.startsWith('on') ? name.toLowerCase() : name] = isAbsent(value) ? '' : value;
  } else if (isAbsent(value) || (value === false && !name.startsWith('aria-'))) {
    node.removeAttribute(name);
  } else {
    node.setAttribute(name, value === true && !name.startsWith('aria-') ? '' : value);
  }
}

/**
 * Makes `nodes` the children of `parent`. Nodes that are in place are not moved, so that they keep
 * the focus.
 * @param {Node} parent
 * @param {Node[]} nodes
 */
function arrange(parent, nodes) {
  const wanted = new Set(nodes);
  [...parent.childNodes].filter(node => !wanted.has(node)).forEach(node => node.remove());
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
}

// Removing a focused field fires its change event, whose handler may set state. `isDue` is cleared
// first, so that such a change is drawn too.
function draw() {
  isDue = false;
  patchChildren(root.instance, [root.description]);
  arrange(root.container, nodesOf(root.instance));
  afterDrawing.splice(0).forEach(task => task());
}

/**
 * Replaces the contents of `container` by the page that `description` describes, and keeps it up to
 * date.
 * @param {Content} description
 * @param {Node} container
 */
export function render(description, container) {
  root = { description, container, instance: newInstance(LIST) };
  draw();
}
