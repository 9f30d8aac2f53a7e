/** The syntax of Python and Java, for a line that does not parse. All rules that fit rewrite the line, in this order. */

type Replacement = string | ((match: string, ...groups: string[]) => string);

/** Matches a pair of brackets, with up to two levels of brackets inside. */
const group = [1, 2].reduce(
  (inner) => String.raw`[(\[{](?:[^()\[\]{}]|${inner})*[)\]}]`,
  String.raw`[(\[{][^()\[\]{}]*[)\]}]`,
);

const parts: Readonly<Record<string, string>> = {
  /** Code in which each bracket has its partner. */
  CODE: String.raw`(?:[^()\[\]{};]|${group})+?`,
  /** The same, within one argument or field. */
  ITEM: String.raw`(?:[^()\[\]{};,:]|${group})+?`,
  OPERAND: String.raw`(?:[\w.'"\ue000-\ue07f]|\?\.|${group})+`,
  NAMES: String.raw`\(?(\w+(?:, ?\w+)?)\)?`,
  TYPE: String.raw`(?:int|long|double|float|bool|boolean|char|auto|size_t|number|string|[A-Z]\w*)(?:<[\w<>, ]*>)?(?:\[\])?`,
};

/** Replaces the names of `parts` in a regular expression. */
export const expand = ({ source, flags }: RegExp): RegExp =>
  new RegExp(
    source.replaceAll(/CODE|ITEM|OPERAND|NAMES|TYPE/g, (name) => parts[name] ?? name),
    flags,
  );

const binding = (names: string): string => (names.includes(',') ? `[${names}]` : names);

function comprehension(_match: string, call = '', item = '', names = '', list = '', test = ''): string {
  const callback = (result: string): string =>
    `((${binding(names)}) => ${result.startsWith('{') ? `(${result})` : result})`;
  const kept = test ? `${list}.filter${callback(test)}` : list;
  const items = item === names ? kept : `${kept}.map${callback(item)}`;
  if (call === 'any' || call === 'all') return `${kept}.${call === 'any' ? 'some' : 'every'}${callback(item)}`;
  if (call === 'sum' && item === '1') return `${kept}.length`;
  return call ? `${call}(${items})` : items;
}

/** Each rule has the syntax as the message names it, its pattern, and its TypeScript. */
export const foreignSyntax: readonly (readonly [string, RegExp, Replacement])[] = [
  ['#', /(?<=^|\s)#(?=[\ue000-\ue07f]|$)/, '//'],

  // Functions
  ['def', /^(async )?def (\w+\(.*\))(?: -> [^:{]+)?/, '$1function $2'],
  ['lambda', /\blambda(?: ([\w, ]+)|(?<=\(lambda)): ?/g, '($1) => '],
  ['->', /(?<!-)->/g, '=>'],

  // Lists and objects
  ['{… for … in …}', /\{ ?(ITEM): (CODE) for NAMES in (CODE) ?\}/, 'Object.fromEntries([[$1, $2] for $3 in $4])'],
  ['[… for … in …]', /()\[(CODE) for NAMES (?:in|of) (CODE)(?: if (CODE))?\]/, comprehension],
  ['… for … in …', /(\w*)\((CODE) for NAMES (?:in|of) (CODE)(?: if (CODE))?\)/, comprehension],
  ['del', /^del (OPERAND)\[(ITEM):\]/, '$1.splice($2)'],
  ['del', /^del (?=\w)/, 'delete '],
  [
    '[from:to]',
    /(?<=[\w)\]])\[(?![^\]]*\?)(ITEM)?: ?(ITEM)?\]/g,
    (_, from = '0', to = '') => `.slice(${from.trim()}${to && `, ${to}`})`,
  ],
  ['*', /(?<=[([{,] ?)\*\*?(?=[\w[])/g, '...'],
  [
    '{ name = value }',
    /(?<=(?:[\w\]] = |\w\(|\w, |return )\{(?:CODE,)? ?)\.?(\w+) ?=(?![=>]) ?(?!.*\}(?::|(?:, \w+)*\) ?[{:=]))/g,
    '$1: ',
  ],
  ['=> { name: value }', /=> (\{ ?\w+: ITEM,CODE\})(?=\))/, '=> ($1)'],

  // Loops and conditions
  ['for (… : …)', /^for ?\((?:final |const )?(?:(?:let|var|TYPE)&? )?(\w+) ?: ?(OPERAND)\)/, 'for (const $1 of $2)'],
  [
    'for … in …',
    /^for (?:const |let )?NAMES (?:in|of) (OPERAND)(?=[: ]|$)/,
    (_, names, list) => `for (const ${binding(names)} of ${list})`,
  ],
  ['for (a, b …)', /^for ?\((?:const |let )?\(?(\w+, ?\w+)\)? (?:in|of) /, 'for (const [$1] of '],
  ['elif', /\b(?:elif|elsif|elseif)\b/, 'else if'],
  ['except', /(?<=^|\} )except (?:OPERAND as |\()(\w+)\)?(?=:$| ?\{)/, 'catch ($1)'],
  ['except', /(?<=^|\} )except(?: OPERAND)??(?=:$| ?\{)/, 'catch (error)'],
  ['… if … else …', /(?<=(?:[^=!<>]= |return |[,:] |=> |\())(?!.* = )(ITEM) if (ITEM) else /, '$2 ? $1 : '],
  [
    'if …',
    /^((?:\} )?(?:else )?(?:if|while|switch)) (?!\(CODE\)(?! ?(?:and\b|or\b|[&|<>=*/]|[-+] |!=)))(ITEM)(?= ?\{$| \{ |:| return\b|(?<![&|])$)/,
    '$1 ($2)',
  ],
  [
    ':',
    /^((?:\} )?(?:(?:else )?(?:if|while|for|switch|catch|(?:async )?function \w+) ?\((?:CODE)?\)|else|try|finally)):$/,
    '$1 {',
  ],
  [':', /^((?:\} )?(?:(?:else )?(?:if|while|for) ?\(CODE\)|else)):/, '$1'],

  // Declarations
  [':=', /(?<=^|\()(?:const |let |var )?(\w+(?:, \w+)?) ?:=/, 'let $1 ='],
  ['a, b = …', /^(const|let) \(?(\w+, \w+)\)? = (ITEM), ((?!\w+ = )ITEM)(?=;|$)/, '$1 [$2] = [$3, $4]'],
  ['a, b = …', /^const \(?(\w+, \w+)\)? =/, 'const [$1] ='],
  ['Type name', /(?<=^|^for ?\()(?:unsigned |let )?TYPE[*&]? [*&]?(\w+)(?= ?[=;])/, 'let $1'],

  // Words
  ['raise', /\braise (?:new )?[A-Z]\w*(?=\()/, 'throw new Error'],
  ['raise', /\braise (?:[A-Z]\w*)?(?:Error|Exception)(?=;|$)/, 'throw new Error()'],
  ['raise', /(?<=^|[){;] |else )raise (?=[\w'"])/, 'throw '],
  ['not in', /(?<= not in )\((CODE)\)/g, '[$1]'],
  ['not in', /(OPERAND) not in (OPERAND)/g, '!($1 in $2)'],
  ['is not None', / is not (?:None|null)\b/g, ' != null'],
  ['is None', /(?<!\): \w+) is (?:None|null)\b/g, ' == null'],
  ['is not', / is not /g, ' !== '],
  ['is', /(?<=[\w)\]])(?<!\): (?:asserts )?\w+) is (?=[\w'"])/g, ' === '],
  ['not', /\bnot (OPERAND (?:[<>]=?|[!=]==?|in) OPERAND)/g, '!($1)'],
  ['not', /\bnot (?=[\w(])/g, '!'],
  ['and', /(?<=^|[\w)\]'"] )and(?= [^=]|$)/g, '&&'],
  ['or', /(?<=^|[\w)\]'"] )or(?= [^=]|$)/g, '||'],
  ['=>', /(?<=(?:\(|&& |\|\| )\w+\.[\w.]+ )=>/g, '>='],
];
