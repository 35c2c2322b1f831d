// Evaluates the declarations of src/schema from their source. Running them would lose their comments and type names.
import { entriesOf, literalOf, NOTATION } from './notation.mjs';
import { commentOf, nameOf } from './source-files.mjs';

/** @typedef {import('@babel/types').Node} Node */
/** @typedef {import('./notation.mjs').Value} Value */
/** @typedef {import('./source-files.mjs').SourceFiles} SourceFiles */
/** @typedef {{ sources: SourceFiles, file: string, locals: ReadonlyMap<string, (() => Value) | undefined> }} Scope */

/** A declaration that cannot be evaluated. The message says where it is. */
class DeclarationError extends Error {}

/**
 * @param {SourceFiles} sources
 * @param {string} from A file that declares or imports it.
 * @param {string} name
 * @returns {Value}
 */
export function valueOfName(sources, from, name) {
  if (name === 'undefined') return { kind: 'literal', value: undefined };
  const declaration = sources.find(from, name);
  if (declaration === null) throw new Error(`${name} is not a constant or function at the top of a file`);
  const { file, node } = declaration;
  const scope = { sources, file, locals: new Map() };
  if (node.type === 'FunctionDeclaration')
    return { kind: 'function', call: NOTATION[declaration.name] ?? callOf(node, scope) };
  if (node.type !== 'VariableDeclarator' || !node.init) throw new Error(`${name} has no value`);
  return heldBy(declaration, evaluate(node.init, scope));
}

/** @param {Node} node @param {Scope} scope @returns {Value} */
function evaluate(node, scope) {
  try {
    return valueOfNode(node, scope);
  } catch (cause) {
    if (cause instanceof DeclarationError || !(cause instanceof Error)) throw cause;
    throw new DeclarationError(`${scope.file}:${node.loc?.start.line}: ${cause.message}`, { cause });
  }
}

/** @param {Node} node @param {Scope} scope @returns {Value} */
function valueOfNode(node, scope) {
  const later = (/** @type {Node | null} */ part) => () => evaluate(part ?? node, scope);
  switch (node.type) {
    case 'NumericLiteral':
    case 'StringLiteral':
    case 'BooleanLiteral':
      return { kind: 'literal', value: node.value };
    case 'NullLiteral':
      return { kind: 'literal', value: null };
    case 'UnaryExpression':
      return { kind: 'literal', value: -Number(literalOf(later(node.argument))) };
    case 'TSAsExpression':
    case 'TSSatisfiesExpression':
      return evaluate(node.expression, scope);
    case 'Identifier':
      return scope.locals.get(node.name)?.() ?? valueOfName(scope.sources, scope.file, node.name);
    case 'ArrayExpression':
      return { kind: 'list', items: node.elements.map(later) };
    case 'ObjectExpression':
      return { kind: 'object', entries: new Map(node.properties.flatMap((each) => entriesIn(each, later))) };
    case 'MemberExpression':
      return entriesOf(later(node.object)).get(nameOf(node.property))?.value() ?? unknown('this property');
    case 'CallExpression': {
      const callee = evaluate(node.callee, scope);
      const types = (node.typeArguments?.params ?? []).map((type) => ({ file: scope.file, node: type }));
      return callee.kind === 'function' ? callee.call(node.arguments.map(later), types) : unknown('this call');
    }
    default:
      return unknown(`this ${node.type}`);
  }
}

/** @param {Node} property @param {(node: Node) => () => Value} later */
function entriesIn(property, later) {
  if (property.type === 'SpreadElement') return [...entriesOf(later(property.argument))];
  if (property.type !== 'ObjectProperty') return [];
  return [
    /** @type {const} */ ([nameOf(property.key), { value: later(property.value), comment: commentOf(property) }]),
  ];
}

/**
 * The value of a function is that of its last statement.
 * @param {import('@babel/types').FunctionDeclaration} node
 * @param {Scope} scope
 */
function callOf({ params, body }, scope) {
  const last = body.body.at(-1);
  /** @type {import('./notation.mjs').Call} */
  return (values) => {
    const locals = new Map(params.map((each, index) => [nameOf(each), values[index]]));
    if (last?.type !== 'ReturnStatement' || !last.argument) return unknown('a function that does not end with return');
    return evaluate(last.argument, { ...scope, locals });
  };
}

/**
 * Notes the first constant that holds a message or an enum.
 * @param {{ name: string, comment: string }} constant
 * @param {Value} value
 * @returns {Value}
 */
function heldBy(constant, value) {
  return value.kind === 'message' || value.kind === 'enum' ? { constant, ...value } : value;
}

/** @param {string} what @returns {never} */
function unknown(what) {
  throw new Error(`the generator of .proto files cannot evaluate ${what}: use the notation of src/schema/message.ts`);
}
