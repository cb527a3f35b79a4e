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

// ---- templates ----

const SLOT = '\0'; // stands for an inserted value while a template is parsed
const TAG = /<(\/?)([^\s/>]*)((?:"[^"]*"|[^">])*?)(\/?)>/g;
const ATTRIBUTE = /([^\s=]+)(?:=(?:"([^"]*)"|(\S+)))?/g;
const templates = new WeakMap();

// Parses a template into a tree in which each inserted value is represented by its index.
function parse(strings) {
  const source = strings.join(SLOT),
    open = [{ children: [] }];
  let slots = 0,
    at = 0;
  const pieces = text =>
    text
      .split(/(\0)/)
      .filter(Boolean)
      .map(piece => (piece === SLOT ? slots++ : piece));
  const addText = text =>
    open[0].children.push(...pieces(text.replace(/[ \n]+/g, ' ').replace(/^ | $/g, '')));

  source.replace(TAG, (tag, closes, name, attributes, isEmpty, offset) => {
    addText(source.slice(at, offset));
    at = offset + tag.length;
    if (closes) return open.shift();
    const node = { type: pieces(name)[0], attributes: [], children: [] };
    attributes.replace(ATTRIBUTE, (all, key, quoted, bare) =>
      node.attributes.push(
        key === `...${SLOT}`
          ? [null, [slots++]]
          : [key, all === key ? [true] : pieces(quoted || bare || '')]
      )
    );
    open[0].children.push(node);
    return isEmpty || open.unshift(node);
  });
  addText(source.slice(at));
  return open[0].children;
}

// Returns the description that a parsed node stands for, given the template's values.
function describe(node, values) {
  if (typeof node !== 'object') return typeof node === 'number' ? values[node] : node;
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
class Element {
  constructor(type, props) {
    Object.assign(this, { type, props });
  }
}

export function html(strings, ...values) {
  if (!templates.has(strings)) templates.set(strings, parse(strings));
  const roots = templates.get(strings).map(node => describe(node, values));
  return roots.length === 1 ? roots[0] : roots;
}

// ---- the state of components ----

let root; // {description, container, instance}
let current; // the instance whose component is being called
let isDue = false;
const afterDrawing = [];

// Returns the current component's next piece of state. A component must ask for them in the same
// order every time.
function nextHook(create) {
  const index = current.used++;
  return current.hooks[index] || (current.hooks[index] = create());
}

// Returns a value that lasts as long as the component is shown, and a function that replaces it and
// redraws the page. That function takes the new value, or a function from the old value to the new
// one.
export function useState(initial) {
  const hook = nextHook(() => ({ value: typeof initial === 'function' ? initial() : initial }));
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

// Runs `start` after the component is first drawn, and again when one of `inputs` has changed;
// without `inputs`, after every drawing. If `start` returns a function, that is called before the
// next run and when the component is removed.
export function useEffect(start, inputs) {
  const hook = nextHook(() => ({}));
  if (hook.inputs && inputs.every((input, i) => input === hook.inputs[i])) return;
  hook.inputs = inputs;
  afterDrawing.push(() => {
    stop(hook);
    hook.stop = start();
  });
}

function stop(hook) {
  if (typeof hook.stop === 'function') hook.stop();
}

// ---- patching the document ----

const TEXT = Symbol('text'),
  LIST = Symbol('list');
const SVG = 'http://www.w3.org/2000/svg';
const isAbsent = value => value === undefined || value === null;
const typeOf = description =>
  description instanceof Element ? description.type : Array.isArray(description) ? LIST : TEXT;
const keyOf = description => (description instanceof Element ? description.props.key : undefined);
const nodesOf = instance => (instance.node ? [instance.node] : instance.children.flatMap(nodesOf));

function remove(instance) {
  instance.hooks.forEach(stop);
  instance.children.forEach(remove);
}

// Matches descriptions with the instances drawn last time: by key if they have one, and otherwise
// by position.
function patchChildren(parent, descriptions) {
  const identity = (key, position) => (isAbsent(key) ? position : `key ${key}`);
  const unused = new Set(parent.children);
  const previous = new Map(parent.children.map((child, i) => [identity(child.key, i), child]));
  parent.children = descriptions.map((description, i) => {
    const key = keyOf(description),
      type = typeOf(description),
      old = previous.get(identity(key, i));
    const instance =
      old && old.type === type && unused.delete(old)
        ? old
        : { type, key, props: {}, hooks: [], children: [] };
    patch(instance, description);
    return instance;
  });
  unused.forEach(remove);
}

function patch(instance, description) {
  if (instance.type === LIST) {
    patchChildren(instance, description);
  } else if (instance.type === TEXT) {
    const text =
      isAbsent(description) || typeof description === 'boolean' ? '' : String(description);
    if (text === '') instance.node = null;
    else if (!instance.node) instance.node = document.createTextNode(text);
    else if (instance.node.data !== text) instance.node.data = text;
  } else if (typeof instance.type === 'function') {
    current = Object.assign(instance, { used: 0 });
    patchChildren(instance, [instance.type(description.props)]);
  } else {
    patchElement(instance, description.props);
  }
}

// Children come before properties, because a <select> can only take the value of an option that it
// has.
function patchElement(instance, props) {
  const old = instance.props;
  if (!instance.node) {
    instance.node = ['svg', 'path'].includes(instance.type)
      ? document.createElementNS(SVG, instance.type)
      : document.createElement(instance.type);
    if (props.ref) afterDrawing.push(() => props.ref(instance.node));
  }
  patchChildren(instance, [props.children]);
  arrange(instance.node, instance.children.flatMap(nodesOf));
  instance.props = props;
  for (const name of Object.keys({ ...old, ...props })) {
    if (!['children', 'key', 'ref'].includes(name))
      setProperty(instance.node, name, props[name], old[name]);
  }
}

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

// Makes `nodes` the children of `parent`. Nodes that are in place are not moved, so that they keep
// the focus.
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

// Replaces the contents of `container` by the page that `description` describes, and keeps it up to
// date.
export function render(description, container) {
  root = { description, container, instance: { children: [] } };
  draw();
}
