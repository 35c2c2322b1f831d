// Finds the properties of types, for their comments. It takes any part of a type for the whole: a list has the
// properties of its items, a union those of all members, and `Omit<T, …>` those of `T`.
import { commentOf, nameOf } from './source-files.mjs';

/** @typedef {import('@babel/types').Node} Node */
/** @typedef {import('./source-files.mjs').SourceFiles} SourceFiles */
/** @typedef {{ readonly file: string, readonly node: Node }} TypeInFile */
/** @typedef {{ readonly name: string, readonly comment: string, readonly type: TypeInFile }} Property */

/** @param {SourceFiles} sources @param {readonly TypeInFile[]} types @param {string} name */
export function propertiesNamed(sources, types, name) {
  return types.flatMap((type) => propertiesOf(sources, type)).filter((property) => property.name === name);
}

/** @param {SourceFiles} sources @param {TypeInFile} type @returns {Property[]} */
function propertiesOf(sources, { file, node }) {
  const ofAll = (/** @type {readonly (Node | null | undefined)[]} */ nodes) =>
    nodes.flatMap((each) => (each ? propertiesOf(sources, { file, node: each }) : []));
  const ofName = (/** @type {Node} */ name, /** @type {readonly Node[]} */ typeArguments = []) => {
    const declared = sources.find(file, nameOf(name));
    return [...(declared === null ? [] : propertiesOf(sources, declared)), ...ofAll(typeArguments.slice(0, 1))];
  };
  switch (node.type) {
    case 'TSPropertySignature':
      return [{ name: nameOf(node.key), comment: commentOf(node), type: { file, node: node.typeAnnotation ?? node } }];
    case 'TSInterfaceDeclaration':
      return ofAll([...node.body.body, ...(node.extends ?? [])]);
    case 'TSTypeLiteral':
      return ofAll(node.members);
    case 'TSUnionType':
    case 'TSIntersectionType':
      return ofAll(node.types);
    case 'TSArrayType':
      return ofAll([node.elementType]);
    case 'TSTypeReference':
      return ofName(node.typeName, node.typeArguments?.params);
    case 'TSInterfaceHeritage':
      return ofName(node.expression, node.typeArguments?.params);
    default:
      return 'typeAnnotation' in node ? ofAll([node.typeAnnotation]) : [];
  }
}

/**
 * The name and the comment of a type that is written as a plain name.
 * @param {SourceFiles} sources
 * @param {TypeInFile} type
 */
export function declarationOf(sources, { file, node }) {
  const isPlain = node.type === 'TSTypeReference' && !node.typeArguments;
  return isPlain ? sources.find(file, nameOf(node.typeName)) : null;
}
