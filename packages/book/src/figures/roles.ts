/** Draws the three roles of a server, and the transitions between them (§5.1, after the paper's Figure 4). */
import type { Language } from '../languages.ts';
import { type Figure, svg, text } from './chart.ts';
import { drawRole, type Role } from './cluster-symbols.ts';
import { translations as roleNames } from './puzzle-runs.ts';

const translations = {
  en: {
    boots: 'start',
    silence: ['election timer', 'fires'],
    nobody: 'timer fires again: next election',
    wins: ['votes from', 'a majority'],
    hears: 'leader of the same term, or a newer term',
    newer: 'a newer term',
  },
  ja: {
    boots: '起動',
    silence: ['選挙タイマーが', '切れる'],
    nobody: 'タイマーが再び切れる：次の選挙',
    wins: ['過半数の票を', '得る'],
    hears: '同じタームのリーダー、または新しいターム',
    newer: '新しいターム',
  },
} satisfies Record<Language, unknown>;

export const roles: Figure = {
  name: 'roles',
  draw(language) {
    const labels = translations[language];
    return svg(720, 310, [
      '<defs><marker id="role-arrow" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 1 L10 5 L0 9 Z" fill="var(--diagram-accent)"/></marker></defs>',
      arrow('M20 140 L56 140'),
      text(20, 126, labels.boots),
      arrow('M196 140 L288 140'),
      ...labels.silence.map((each, index) => text(242, 76 + index * 17, each, 'text-anchor="middle"')),
      arrow('M432 140 L524 140'),
      ...labels.wins.map((each, index) => text(478, 76 + index * 17, each, 'text-anchor="middle"')),
      arrow('M330 112 C310 30 410 30 390 112'),
      text(360, 34, labels.nobody, 'text-anchor="middle"'),
      arrow('M350 168 C330 222 170 222 146 170'),
      text(308, 224, labels.hears, 'text-anchor="middle"'),
      arrow('M600 168 C560 320 120 320 98 170'),
      text(360, 300, labels.newer, 'text-anchor="middle"'),
      ...role(58, 'follower', language),
      ...role(292, 'candidate', language),
      ...role(526, 'leader', language),
    ]);
  },
};

const role = (x: number, kind: Role, language: Language): string[] => [
  `<rect x="${x}" y="112" width="138" height="56" rx="28" fill="var(--diagram-background)" stroke="var(--diagram-accent)" stroke-width="2"/>`,
  drawRole(x + 28, 140, kind, 1, 0.45),
  text(x + 86, 145, roleNames[language][kind], 'text-anchor="middle" font-weight="600"'),
];

const arrow = (path: string): string =>
  `<path d="${path}" fill="none" stroke="var(--diagram-muted)" stroke-width="1.5" marker-end="url(#role-arrow)"/>`;
