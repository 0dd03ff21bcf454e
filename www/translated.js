// Keeps the page working while a browser translates it.
//
// A translator replaces or merges text nodes, but Yew goes on using those that it has made: a new text would not show, and an
// insertion before one would panic. So an element gets its own children back just before Yew changes any of them. The translator
// then sees new text, and translates that element again.

/** The text nodes that the page has made, and has not removed itself. */
const own = new WeakSet();
/** The elements whose children are those of a translator. */
const translated = new WeakSet();
/** The methods by which Yew changes the children of an element. */
const EDITS = ["insertBefore", "removeChild"];

/** Begins to watch an element. Call it before the page draws anything. @param {Element} root */
export function surviveTranslation(root) {
  const { createTextNode } = Document.prototype;
  const { removeChild } = Node.prototype;
  Document.prototype.createTextNode = function (/** @type {string} */ data) {
    const text = createTextNode.call(this, data);
    own.add(text);
    return text;
  };
  Node.prototype.removeChild = function (child) {
    own.delete(child);
    removeChild.call(this, child);
    return child;
  };
  new MutationObserver(notice).observe(root, { subtree: true, childList: true, characterDataOldValue: true });
}

/** Finds the elements from which a translator has taken text. @param {MutationRecord[]} records */
function notice(records) {
  const isTaken = (/** @type {Node} */ node) => own.has(node) && !node.parentNode;
  const takings = records.filter((record) => [...record.removedNodes].some(isTaken));
  if (takings.length === 0) return;
  /** @type {Map<Node, MutationRecord[]>} */
  const byTarget = new Map(records.map(({ target }) => [target, []]));
  for (const record of records) byTarget.get(record.target)?.push(record);
  for (const { target } of takings) {
    if (!(target instanceof HTMLElement) || !target.translate || translated.has(target)) continue;
    const children = childrenBefore(target, byTarget.get(target) ?? []);
    const texts = children.filter((child) => own.has(child));
    guard(target, children, new Map(texts.map((text) => [text, byTarget.get(text)?.[0].oldValue ?? text.nodeValue])));
  }
}

/**
 * Returns the children that an element had before some changes.
 * @param {Element} parent
 * @param {MutationRecord[]} changes
 */
function childrenBefore(parent, changes) {
  /** @type {Node[]} */
  const children = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of changes.toReversed()) {
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, addedNodes.length, ...removedNodes);
  }
  return children;
}

/**
 * Puts the children of an element back, with their texts, as soon as the page changes one.
 * @param {Element} parent
 * @param {Node[]} children
 * @param {Map<Node, string | null>} texts
 */
function guard(parent, children, texts) {
  const restore = () => {
    translated.delete(parent);
    for (const name of EDITS) Reflect.deleteProperty(parent, name);
    for (const [text, value] of texts) {
      Reflect.deleteProperty(text, "nodeValue");
      text.nodeValue = value;
    }
    setChildren(parent, children);
  };
  translated.add(parent);
  for (const name of EDITS) {
    const edit = (/** @type {unknown[]} */ ...nodes) => {
      restore();
      return Reflect.get(parent, name).apply(parent, nodes);
    };
    Object.defineProperty(parent, name, { configurable: true, value: edit });
  }
  for (const [text, value] of texts) {
    const set = (/** @type {string} */ next) => {
      restore();
      text.nodeValue = next;
    };
    Object.defineProperty(text, "nodeValue", { configurable: true, get: () => value, set });
  }
}

/**
 * Like `replaceChildren`, but an element that is in its place stays there, and so keeps the focus.
 * @param {Element} parent
 * @param {Node[]} children
 */
function setChildren(parent, children) {
  for (const child of [...parent.childNodes]) {
    if (!children.includes(child)) child.remove();
  }
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = next.nextSibling;
    else parent.insertBefore(child, next);
  }
}
