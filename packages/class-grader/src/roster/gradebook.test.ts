/** Tests that rosters, as people save them, get the grades of the right students. */

import { election } from '@weekend/workshop/testing/submissions';
import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { gradeWithPoints } from '../../testing/grades.ts';
import { classReport } from '../class-report.ts';
import { type HandInName, parseHandInName } from '../collect/hand-in-name.ts';
import { createMarker } from '../marking/marker.ts';
import { formatFinding } from '../overview/findings.ts';
import type { StageResult } from '../report/document.ts';
import { fillGradebook } from './gradebook.ts';
import { parseRoster } from './roster.ts';

type Filled = { lines: string[]; warnings: string[]; aboutColumn: readonly string[] };

const fill = (file: string | Buffer, ...submissions: string[]): Filled => fillColumn(file, undefined, ...submissions);

/** Fills the roster. Each submission has 90 of 100 points. */
function fillColumn(file: string | Buffer, column: string | undefined, ...submissions: string[]): Filled {
  const roster = parseRoster(Buffer.from(file), { stated: column });
  const students = submissions.map((name) => {
    const parsed = parseHandInName(name, false) as HandInName;
    return { ...parsed, name, labels: [parsed.student], handIns: [] };
  });
  const stages: StageResult[] = [{ stage: 'election', kind: 'graded', seed: 1, grade: gradeWithPoints('', 90) }];
  const report = classReport(
    [election],
    submissions.map((student) => ({ student, stages })),
    [],
  );
  const marker = createMarker(students, undefined, roster);
  const { text, findings } = fillGradebook(report, roster, marker.people, []);
  return {
    lines: text.trim().split('\r\n'),
    aboutColumn: findings.flatMap(({ kind, text }) => (kind === 'warning' ? text : [])),
    warnings: marker.findings.map(formatFinding),
  };
}

const canvas = [
  ['LastName', 'FirstName', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Old (1)'],
  ['', '', '', '', '', '', 'Manual Posting'],
  ['    Points Possible', '', '', '', '', '', '10'],
  ['Lee', 'Lisa', '1', 's11', 'lisa@example.org', 'A', '7'],
  ['Lee', 'Lisa', '2', 's12', 'lee2', 'A', ''],
  ['Müller', 'Jörg', '3', 's13', 'jm', 'A', ''],
];

test.for<[string[], string[]]>([
  [['leelisa_2_9_a'], ['', '90', '']],
  [['müllerjörg_7_9_a'], ['', '', '']],
  [['Lisa Lee'], ['', '', '']],
  [
    ['lisa', 'S12', 'Jörg Müller'],
    ['90', '90', '90'],
  ],
  [['s12_Lisa_Lee'], ['', '90', '']],
  [
    ['jm', 'jörgmüller'],
    ['', '', ''],
  ],
  [['Jörg Müller_1_assignsubmission_file'], ['', '', '90']],
])('Canvas: %j get %j', ([submissions, grades]) => {
  const [head, possible, ...rows] = fill(stringify(canvas), ...submissions).lines;
  expect([head, possible]).toEqual([
    'Student,ID,SIS User ID,SIS Login ID,Section,Raft Weekend',
    '    Points Possible,,,,,100',
  ]);
  // A student without a grade has no row.
  const expected = grades.flatMap((grade, i) => (grade ? `${i + 1}: ${grade}` : []));
  expect(parse(rows.join('\n')).map((row) => `${row[1]}: ${row.at(-1)}`)).toEqual(expected);
});

test.for([
  ['Hao_Yang_73101_raft', 'Hao Yang'],
  ['Yang_Yang_73100_raft', 'Yang Yang'],
  ['Diego_García_López_73103_raft', 'Diego García López'],
  ['Diego_García_López_73102_raft', undefined],
  ['Diego_García_73103_raft', undefined],
  ['Hao_Yang_73100_raft', undefined],
  ['Hao_Yang_73101_Diego_García', undefined],
] as const)('a number decides only beside its owner’s name: %s is %s', ([folder, owner]) => {
  const names = ['Yang Yang', 'Hao Yang', 'Diego García', 'Diego García López'];
  const { lines } = fill(stringify([['Name', 'Student number'], ...names.map((name, i) => [name, 73100 + i])]), folder);
  expect(lines.find((line) => line.endsWith(',90'))?.split(',')[0]).toBe(owner);
});

test('ambiguous, unknown and missing students are listed', () => {
  expect(fill(stringify(canvas), 'Lisa Lee', 'stranger').warnings.join('\n')).toMatch(
    /Lisa \(1\); Lee, Lisa \(2\).*\nstranger: Not in the roster.*\nMüller, Jörg: .*without a submission.*$/,
  );
});

test('the way in which a roster was saved does not change the result', async () => {
  const forms = fc.record({
    delimiter: fc.constantFrom(',', ';', '\t'),
    record_delimiter: fc.constantFrom('\n', '\r\n', '\r'),
    quoted: fc.boolean(),
    eof: fc.boolean(),
  });
  const encodings = fc.constantFrom<BufferEncoding>('utf8', 'utf16le');
  const clean = fill(stringify(canvas), 'Jörg Müller');
  const property = fc.property(
    forms,
    encodings,
    fc.constantFrom('', 'sep=;\n', 'Grades, 2026\n\n'),
    (form, encoding, title) => {
      const mark = encoding === 'utf16le' ? '\ufeff' : '';
      expect(fill(Buffer.from(mark + title + stringify(canvas, form), encoding), 'Jörg Müller')).toEqual(clean);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 50 });
});

test.for([
  'identifier;full name;grade;maximum grade;last modified (grade);feedback comments',
  'Identifiant;Nom complet;Note;Note maximale;Dernière modification (note);Feedback par commentaires',
])('Moodle gets a scaled grade, and no column for comments: %s', (head) => {
  const { lines } = fill(
    `${head}\nParticipant 9;Jo;5;20;-;\nParticipant 1;Jo;;20,00;-;Good. [Raft Weekend: election: 5 of 100.]`,
    'Jo_1_assignsubmission_file',
  );
  expect(parse(lines.join('\n'))).toEqual([
    [...Array(4).fill(expect.any(String)), expect.stringMatching(/\((grade|note)\)$/)],
    ['Participant 1', 'Jo', '18', '20,00', '-'],
  ]);
});

test.for<[string, string[]]>([
  ['Raft Weekend [Total Pts: 20 Score] |12', ['Raft Weekend [Total Pts: 20 Score] |12', '18']],
  ['Raft Weekend [Total Pts: 0 Text] |12', ['Raft Weekend [Total Pts: 0 Text] |12', '90']],
  ['Quiz [Total Pts: 20 Score] |12', ['Raft Weekend', '90']],
])('Blackboard gets one grade column from a file with %s', ([column, expected]) => {
  const table = [
    ['Last Name', 'First Name', 'Username', 'Student ID', 'Total [Total Pts: up to 20 Score] |11', column],
    ['Lee', 'Lisa', 'lee1', '', '', 'Needs Grading'],
    ['Lee', 'Lisa', 'lee2', '7', '5.00', '5.00'],
  ];
  // Blackboard's .xls file is text in UTF-16, separated by tabs.
  const file = Buffer.from(stringify(table, { delimiter: '\t', quoted_string: true, bom: true }), 'utf16le');
  expect(fill(file, 'lee1').lines).toEqual(expected.map((cell, i) => `${table[i]?.slice(0, 4)},${cell}`));
});

test.for(['Name,NetID', 'Name,Student No.', '氏名,学生番号', 'Student,ID', 'Nom,Matricule'])(
  'a list with the header %s gets a new column',
  (head) => {
    const { lines } = fill(`${head}\nAda Example,s0044\nBen Sample,s0045\nJo Lee,s0046`, 'hw_3_s0044', 'Jo Lee');
    expect(lines).toEqual([`${head},Raft Weekend`, 'Ada Example,s0044,90', 'Ben Sample,s0045,', 'Jo Lee,s0046,90']);
  },
);

test('neither a row number, a partner nor a date identifies a student', () => {
  const list = 'No.,Name,SID,Partner\n3,Ada Example,20261201,s0045\n4,Ben Sample,s0045,20261201';
  expect(fill(list, '3', 'kim_20261201', 's0045').lines.map((line) => line.split(',')[4])).toEqual([
    'Raft Weekend',
    '',
    '90',
  ]);
});

test('the number of a Moodle group is not taken for a participant', () => {
  const { lines, warnings } = fill('Identifier,Full name,Grade\nParticipant 31,Ben,', 'Red_31_assignsubmission_file');
  expect([lines[1], warnings[0]]).toEqual([undefined, expect.stringContaining('Red')]);
});

test.for<[string, RegExp]>([
  ['name,points\na,1', /Student and ID/],
  ['PK\u0003\u0004', /xlsx/],
  ['Student,ID\nLee, Lisa,1', /line 2: .*more cells/],
  ['Title\n\nName;Email\n"A\nB";a@x\n\n"C\nD";E;c@x', /line 7: .*contains ";"/],
  ['Name,Email\n"A",a@x\n\n"B,b@x\nC,c@x\n', /line 4: .*quote/],
  ['Name,Email\n"B,b@x\n"C",c@x\n', /line 2: .*quote/],
  ['Name;Email\n"A";a@x\n"B;b@x\n"C, D";c@x\n', /line 3: .*quote/],
  ['Identifier,Grade,Maximum grade\nParticipant 1,,20\nParticipant 2,,x', /line 3: "x"/],
  ['\n', /no students/],
  ['Student,ID\nLee,1.2E+11', /line 2: "1.2E\+11/],
  ['Last Name,Username,Raft Weekend [Total Pts: 20 Letter] |12\nLee,lee,', /Score/],
  ['Student,ID,Section,Raft Weekend (8)\nLee,1,A,', /Points Possible/],
  ['Identifier,Grade,Scale\nParticipant 1,,good', /scale/],
])('%j is refused with its cause', ([text, cause]) => {
  expect(() => fill(text)).toThrow(cause);
});

test('a cell with several lines may begin with a quotation', () => {
  expect(parseRoster(Buffer.from('Name,Email,Note\nA,a@x,"""Good""\nwork"')).people[0]?.row[2]).toBe('"Good"\nwork');
});

test.for<[string, string, RegExp]>([
  ['12345', 'hw_0012345', /removed the leading zeros/],
  ['0012345', '12345', /add the leading zeros/],
  ['2.02612E+11', '202612345678', /rounded/],
  ['12345', '1012345', /without a submission/],
])('the number %s does not fit the submission %s, and a warning says why', ([number, submission, cause]) => {
  const { lines, warnings } = fill(`Name,Student number\nAda Test,${number}`, submission);
  expect(lines[1]).toBe(`Ada Test,${number},`);
  expect(warnings.at(-1)).toMatch(cause);
});

test('folders named ASSIGNMENT-LOGIN fit short logins, and logins that begin with another one', () => {
  const roster = 'Name,Login\nAda Lovelace,al\nBen Okri,bokri\nBea Okri,bokri-2\nCy Young,cy';
  const grades = (...folders: string[]) =>
    fill(roster, ...folders)
      .lines.slice(1)
      .map((line) => line.split(',')[2]);
  expect(grades('hw-3-al', 'hw-3-bokri-2', 'hw-3-bokri')).toEqual(['90', '90', '90', '']);
  expect(grades('raft-weekend-cy')).toEqual(['', '', '', '90']);
  // No other folder shows that `notes` is an assignment.
  expect(grades('notes-al', 'cy')).toEqual(['', '', '', '90']);
});

test.each([
  [',Total,,170', false],
  ['Average:,,,85', false],
  ['-,合　計,,170', false],
  ['平均点,,,85', false],
  ['合計,2名,,', false],
  ['計 ２人,,,', false],
  ['Total,2 students,,', false],
  ['2,Sum,,70', true],
  ['s0045,Total,,70', true],
  [',Average,average@example.org,70', true],
  [',Jo Total,,70', true],
])('the row "%s" is a student: %s', (row, isStudent) => {
  const { people } = parseRoster(Buffer.from(`Student ID,Name,Email,Lab\ns0044,Ada,ada@example.org,90\n${row}`));
  expect(people).toHaveLength(isStudent ? 2 : 1);
});

test.for([
  ['Name;Login;Lab\nAda Lee;ada1;7,5', 'Ada Lee;ada1;7,5;6,3'],
  ['Name;Login;Lab\nAda Lee;ada1;7', 'Ada Lee;ada1;7;6,3'],
  ['Name;Login;Lab\nAda Lee;ada1;-7,5', 'Ada Lee;ada1;-7,5;6,3'],
  ['Name;Login;Lab\nAda Lee;ada1;7.5', 'Ada Lee;ada1;7.5;6.3'],
  ['Name\tLogin\tLab\nAda Lee\tada1\t7,5', 'Ada Lee\tada1\t7,5\t6,3'],
  ['Name,Login,Lab\nAda Lee,ada1,"7,5"', 'Ada Lee,ada1,"7,5","6,3"'],
  ['Name,Login,Lab\nAda Lee,ada1,"1,200"', 'Ada Lee,ada1,"1,200",6.3'],
] as const)('the list %j keeps its separator and its decimal mark', ([list, row]) => {
  const file = list.replace(/(.)Lab/, '$1Lab$1Raft (max. 7)');
  expect(fillColumn(file, 'Raft (max. 7)', 'ada1').lines[1]).toBe(row);
});

test.for<[string, number | undefined]>([
  ['Raft Weekend 2 Points Grade <Numeric MaxPoints:20 Weight:10>', 20],
  ['Raft (20 points)', 20],
  ['Raft [10 Pkt.]', 10],
  ['Raft /20', 20],
  ['Raft (out of 50)', 50],
  ['課題2（２０点満点）', 20],
  ['Raft 2 points', undefined],
  ['Raft 2026/27', undefined],
  ['Raft (20)', undefined],
  ['Raft (max 20%)', undefined],
])('the column %s has the maximum %s, or a warning names the scale', ([column, maximum]) => {
  const { lines, aboutColumn } = fillColumn(`Name,Login,${column}\nAda Lee,ada1,`, column, 'ada1');
  expect(lines[1]).toBe(`Ada Lee,ada1,${0.9 * (maximum ?? 100)}`);
  expect(aboutColumn).toEqual(maximum ? [] : [expect.stringContaining('out of 100')]);
});

test('Brightspace matches a number after #, and gets only the new grades', () => {
  const column = 'Raft Points Grade <Numeric MaxPoints:20>';
  const file = `OrgDefinedId,Username,Quiz Points Grade,${column},End-of-Line Indicator\n#0141,#ada,3,,#\n#0142,#ben,4,,#`;
  expect(fillColumn(file, column, '0142').lines).toEqual([
    `OrgDefinedId,Username,${column},End-of-Line Indicator`,
    '#0142,#ben,18,#',
  ]);
});

test.for([
  ['FAMILY_NAME_OF_STUDENT,FIRST_NAME_OF_STUDENT', 'Ortiz,Ben'],
  ['Last Name,Preferred/First Name', 'Ortiz,Ben'],
  ['Surname,Forename', 'Ortiz,Ben'],
  ['Surname,Name', 'Ortiz,Ben'],
  ['Name,Vorname', 'Ortiz,Ben'],
  ['Nom,Prénom', 'Ortiz,Ben'],
  ['Apellidos,Nombre', 'Ortiz,Ben'],
  ['Name,Preferred first name', 'Ben Ortiz,Ben'],
  ['Last name,Name', 'Ortiz,Ben Ortiz'],
  ['Nombre,Lab', 'Ben Ortiz,3'],
])('the columns %s give the whole name', ([head, cells]) => {
  expect(fill(`${head},Email\n${cells},b@example.org`, 'Ben Ortiz').lines[1]).toBe(`${cells},b@example.org,90`);
});

test.for([
  ['J?rg Wei?', 'Jörg Weiß', true],
  ['Lukasz Zólc', 'Łukasz Żółć', true],
  ['?? ??', '山田 太郎', true],
  ['J?rg Wei?', 'Grün', false],
  ['山田', '赤組', false],
  ['?? ??', 'Team', false],
] as const)('in Moodle, the number of %s fits the folder of %s: %s', ([name, folder, fits]) => {
  const { lines } = fill(`Identifier,Full name,Grade\nParticipant 21,${name},`, `${folder}_21_assignsubmission_file`);
  expect(lines.slice(1)).toEqual(fits ? [`Participant 21,${name},90`] : []);
});

test.for<[string, Buffer]>([
  ['UTF-8', Buffer.from('Name,Login\nJörg \ufffd,jw1')],
  ['UTF-8 with a byte-order mark', Buffer.from('\ufeffName,Login\nJörg \ufffd,jw1')],
  ['UTF-16', Buffer.from('\ufeffName,Login\nJörg,jw1', 'utf16le')],
])('a roster in %s is read', ([, bytes]) => {
  expect(parseRoster(bytes).people[0]?.name).toMatch(/^Jörg/);
});

test.for<[string, Buffer, number]>([
  ['Windows-1252', Buffer.from('Name,Login\r\nAda,ada1\r\nMagaña,am1\r\nJörg,jw1', 'latin1'), 3],
  ['Shift_JIS', Buffer.from('Name,Login\n\x8d\xb2\x93\xa1 \x89\xd4\x8e\x71,hs1', 'latin1'), 2],
  ['UTF-16 without a byte-order mark', Buffer.from('Name,Login\nAda,ada1', 'utf16le'), 1],
])('a roster in %s is refused with its first such line', ([, bytes, line]) => {
  expect(() => parseRoster(bytes)).toThrow(new RegExp(`line ${line}: .*"CSV UTF-8"`));
});

test('Brightspace’s column Raft Weekend gets the grades, with the maximum in its suffix', () => {
  const column = 'Raft Weekend Points Grade <Numeric MaxPoints:20>';
  const { lines } = fill(`Username,Essay draft,${column},End-of-Line Indicator\n#ada1,3,,#`, 'ada1');
  expect(lines).toEqual([`Username,${column},End-of-Line Indicator`, '#ada1,18,#']);
});

test.for(['Essay draft', 'Aircraft'])('the column %s is neither used nor suggested', (column) => {
  const { lines, aboutColumn } = fill(`Name,Login,${column}\nAda Lee,ada1,3`, 'ada1');
  expect(lines[1]).toBe('Ada Lee,ada1,3,90');
  expect(aboutColumn.join()).not.toContain(column);
});
