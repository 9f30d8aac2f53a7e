/** The syntax of Python, Java, C and Go, for a line that does not parse. All rules that fit rewrite the line, in this order. */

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

const parameters = (list: string): string =>
  list.replaceAll(expand(/\b(TYPE) [*&]?(\w+)/g), '$2: $1').replaceAll(expand(/(\w+) \*?(TYPE)/g), '$1: $2');

/** Each rule has the syntax as the message names it, its pattern, and its TypeScript. */
export const foreignSyntax: readonly (readonly [string, RegExp, Replacement])[] = [
  ['#', /(?<=^|\s)#(?=[\ue000-\ue07f]|$)/, '//'],
  ['"""', /^"""(.*?)(?:""")?$/, '// $1'],
  ['f"…"', /\bf(['"])([\ue000-\uffff]*)\1/g, (_, _quote, text) => `\`${text.replaceAll('\ue07b', '${')}\``],

  // Functions
  ['def', /^(async )?def (\w+\(.*\))(?: -> [^:{]+)?/, '$1function $2'],
  ['func', /^func (\w+)\((.*?)\).*\{$/, (_, name, list) => `function ${name}(${parameters(list)}) {`],
  ['func', /\bfunc ?\(([^()]*)\)[\w ]*\{/, (_, list) => `(${parameters(list)}) => {`],
  [
    'Type name(…)',
    /^(?:(?:private|public|static) )*(?:void|TYPE) (\w+)\(([^()]*)\) ?\{$/,
    (_, name, list) => `function ${name}(${parameters(list)}) {`,
  ],
  ['Type name', /(?<=^function \w+\()[^():]+(?=\))/, parameters],
  ['->', /(?<=^function .*\)) ?->/, ':'],
  ['lambda', /\blambda(?: ([\w, ]+)|(?<=\(lambda)): ?/g, '($1) => '],
  ['->', /(?<=[\w\]])->(?=\w)/g, '.'],
  ['->', /(?<!-)->/g, '=>'],

  // Lists and objects
  ['{… for … in …}', /\{ ?(ITEM): (CODE) for NAMES in (CODE) ?\}/, 'Object.fromEntries([[$1, $2] for $3 in $4])'],
  ['next(… for … in …)', /\bnext\(\((\w+) for \1 in (CODE) if (CODE)\), \w+\)/, '$2.find(($1) => $3)'],
  [
    '[… for … in …]',
    /^(.*)\[(await CODE) for (\w+) (?:in|of) (CODE)\]/,
    'const items = []; for (const $3 of $4) items.push($2); $1items',
  ],
  ['[… for … in …]', /()\[(CODE) for NAMES (?:in|of) (CODE)(?: if (CODE))?\]/, comprehension],
  ['… for … in …', /(\w*)\((CODE) for NAMES (?:in|of) (CODE)(?: if (CODE))?\)/, comprehension],
  ['[::-1]', /\[::-1\]/, '.toReversed()'],
  ['del', /^del (OPERAND)\[(ITEM):\]/, '$1.splice($2)'],
  ['del', /^del (?=\w)/, 'delete '],
  [
    '[from:to]',
    /(?<=[\w)\]])\[(?![^\]]*\?)(ITEM)?: ?(ITEM)?\]/g,
    (_, from = '0', to = '') => `.slice(${from.trim()}${to && `, ${to}`})`,
  ],
  ['*', /(?:Promise\.all|asyncio\.gather)\(\*/, 'Promise.all('],
  ['*', /(?<=[([{,] ?)\*\*?(?=[\w[])/g, '...'],
  ['list...', /([\w.]*\w)\.\.\.(?=\))/, '...$1'],
  ['make', /\bmake\((map)?\[\w*\][^()]*\)/, (_, map) => (map ? '{}' : '[]')],
  ['map[…]', /\bmap\[\w+\]\w+(?=\{)/g, ''],
  ['[]Type{…}', /(?:\[\]\w+|new \w+\[\] ?)\{(CODE)?\}/g, '[$1]'],
  ['Type{…}', /(?<=(?:[=(,[]|return) ?)&?[A-Z]\w*(?=\{)/g, ''],
  ['new ArrayList<>', /\bnew (?:ArrayList|LinkedList|HashSet)<>\(\)/g, '[]'],
  ['new HashMap<>', /\bnew HashMap<>\(\)/g, '{}'],
  ['{a.b}', /(?<=[:=] )\{ ?(state\.me) ?\}/, '[$1]'],
  [
    '{ name = value }',
    /(?<=(?:[\w\]] = |\w\(|\w, |return )\{(?:CODE,)? ?)\.?(\w+) ?=(?![=>]) ?(?!.*\}(?::|\) ?[{:=]))/g,
    '$1: ',
  ],
  ['{ a.b }', /(?<=(?:\(|, )\{(?:CODE,)? ?)\w+\.(\w+)(?= ?[,}])/g, '$1: $&'],
  ['=> { name: value }', /=> (\{ ?\w+: ITEM,CODE\})(?=\))/, '=> ($1)'],

  // Loops and conditions
  ['range', /^for \(?_, (\w+) := range (CODE)\)? ?\{/, 'for (const $1 of $2) {'],
  ['range', /^for \(?(\w+, \w+) := range (CODE)\)? ?\{/, 'for (const [$1] of $2.entries()) {'],
  ['range', /^for \(?(\w+) := range (CODE)\)? ?\{/, 'for (const $1 of $2.keys()) {'],
  [
    'Map.Entry',
    /^for ?\(Map\.Entry<.*> \w+ ?: ?(OPERAND)\.entrySet\(\)\)/,
    'for (const [key, value] of Object.entries($1))',
  ],
  ['for (… : …)', /^for ?\((?:final |const )?(?:(?:let|var|TYPE)&? )?(\w+) ?: ?(OPERAND)\)/, 'for (const $1 of $2)'],
  [
    'for … in …',
    /^for (?:const |let )?NAMES (?:in|of) (OPERAND)(?=[: ]|$)/,
    (_, names, list) => `for (const ${binding(names)} of ${list})`,
  ],
  ['for (a, b …)', /^for ?\((?:const |let )?\(?(\w+, ?\w+)\)? (?:in|of) /, 'for (const [$1] of '],
  ['for … {', /^for (?!\(|await)(.*;.*?) ?\{$/, 'for ($1) {'],
  ['for … {', /^for (?!\(|await)(.*?) ?\{$/, (_, test) => `while (${test || 'true'}) {`],
  ['match', /^match (OPERAND):$/, 'switch ($1):'],
  ['elif', /\b(?:elif|elsif|elseif)\b/, 'else if'],
  ['… if … else …', /(?<=(?:[^=!<>]= |return |[,:] |=> |\())(?!.* = )(ITEM) if (ITEM) else /, '$2 ? $1 : '],
  ['value, ok :=', /(\w+), (ok|found|exists) := (OPERAND)/, '$1 := $3, $2 = $1 !== undefined'],
  ['if …; … {', /^if (\w+ := CODE); (CODE) ?\{$/, '$1; if ($2) {'],
  [
    'if …',
    /^((?:\} )?(?:else )?(?:if|while|switch)) (?!\(CODE\)(?! ?(?:and\b|or\b|[&|<>=*/]|[-+] |!=)))(ITEM)(?= ?\{$| \{ |:| return\b|(?<![&|])$)/,
    '$1 ($2)',
  ],
  ['with', /^(?:(?:async )?with|synchronized) \(?(\w+)\)?(?::| ?\{)$/, 'await $1.run(async () => { … });'],
  [
    'except',
    /^(\} )?except\b[\w ]*?(?: as (\w+))?(?=:| ?\{)/,
    (_, brace = '', name = 'error') => `${brace}catch (${name})`,
  ],
  ['Type name', /\bcatch ?\(TYPE (\w+)\)/, 'catch ($1)'],
  [
    ':',
    /^((?:\} )?(?:(?:else )?(?:if|while|for|switch|catch|(?:async )?function \w+) ?\((?:CODE)?\)|else|try|finally)):$/,
    '$1 {',
  ],
  [':', /^((?:\} )?(?:(?:else )?(?:if|while|for) ?\(CODE\)|else)):/, '$1'],

  // Declarations
  [':=', /(?<=^|\()(?:const |let |var )?(\w+(?:, \w+)?) ?:=/, 'let $1 ='],
  [':=', /:=/, '='],
  ['a, b = …', /^(const|let) \(?(\w+, \w+)\)? = (ITEM), ((?!\w+ = )ITEM)(?=;|$)/, '$1 [$2] = [$3, $4]'],
  ['a, b = …', /^const \(?(\w+, \w+)\)? =/, 'const [$1] ='],
  ['Type name', /^(?:static )?(?:(?:final|const) (?:TYPE|var)|final) (\w+)(?= ?=)/, 'const $1'],
  ['Type name', /(?<=^|^for ?\()(?:unsigned |let )?TYPE[*&]? [*&]?(\w+)(?= ?[=;])/, 'let $1'],
  ['var name type', /^(?:var|let) (\w+) \[\]\w+;?$/, 'let $1 = [];'],
  ['var name type', /^(var|let|const) (\w+) (?:\[\])?TYPE(?= ?=|;|$)/, '$1 $2'],
  ['(int)', /\((?:int|long)\) ?(OPERAND(?: \/ \d+)?)/, 'Math.floor($1)'],
  ['(Type) value', /\(([A-Z]\w+)\) ?(?!return)([a-z][\w.]*)(?=[;)])/, '($2 as $1)'],

  // Words
  ['not in', /(?<= not in )\((CODE)\)/g, '[$1]'],
  [
    'not in',
    /(OPERAND) not in (OPERAND)/g,
    (_, item, list) => (/(entries|values|Index)$/.test(list) ? `!(${item} in ${list})` : `!${list}.includes(${item})`),
  ],
  ['is not None', / is not (?:None|null)\b/g, ' != null'],
  ['is None', /(?<!\): \w+) is (?:None|null)\b/g, ' == null'],
  ['is not', / is not /g, ' !== '],
  ['is', /(?<=[\w)\]])(?<!\): (?:asserts )?\w+) is (?=[\w'"])/g, ' === '],
  ['not', /\bnot (OPERAND (?:[<>]=?|[!=]==?|in) OPERAND)/g, '!($1)'],
  ['not', /\bnot (?=[\w(])/g, '!'],
  ['and', /(?<=^|[\w)\]'"] )and(?= [^=]|$)/g, '&&'],
  ['or', /(?<=^|[\w)\]'"] )or(?= [^=]|$)/g, '||'],
  ['=>', /(?<=(?:\(|&& |\|\| )\w+\.[\w.]+ )=>/g, '>='],
  ['=<', / =< /g, ' <= '],
  ['<>', / <> /g, ' !== '],
  ['raise', /\braise \w+(?=\()/, 'throw new Error'],
  ['assert', /^assert (ITEM)(?:, (ITEM))?;?$/, 'if (!($1)) throw new Error($2);'],
  ['defer', /^defer (OPERAND);?/, 'try { … } finally { $1; }'],
  ['go', /\bgo (?=[\w.]+\()/, ''],
];
